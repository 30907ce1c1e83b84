package io.synod.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.plugin.Settings;
import io.synod.broadcast.BroadcastSettings;
import io.synod.replication.limits.ReplicationSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HeapShareTest {
  private static final long MB = 1 << 20;

  private static NodeConfig config() throws Exception {
    return NodeConfig.resolve(Catalog.discover(HeapShareTest.class.getClassLoader(), List.of()),
        new ConfigurationInputs(Optional.empty(), Map.of("synod.node", "n1",
            "synod.members", "n1@localhost:7371", "synod.transport", "local",
            "synod.data", "unused", BroadcastSettings.RETAIN_BYTES.key(), "1M"), Map.of()));
  }

  @Test
  void aLargeHeapChangesNothing() throws Exception {
    NodeConfig config = config();
    Settings limited = HeapShare.limited(config, 1024 * MB);
    assertThat(config.values()).isNotEmpty().allSatisfy(value ->
        assertThat((Object) limited.get(value.setting())).isEqualTo(config.get(value.setting())));
  }

  @Test
  void aSmallHeapRaisesNoBudget() throws Exception {
    assertThat(HeapShare.limited(config(), 64 * MB).get(BroadcastSettings.RETAIN_BYTES))
        .isEqualTo(MB);
  }

  /** Fails for a new budget that has no share. */
  @Test
  void noBudgetOfANodeExceedsAnEighthOfASmallHeap() throws Exception {
    NodeConfig config = config();
    Settings limited = HeapShare.limited(config, 64 * MB);
    assertThat(config.values().stream().map(value -> value.setting())
        .filter(setting -> !setting.key().matches("synod.(storage|transport).*") || config.modules()
            .values().stream().anyMatch(used -> used.settings().contains(setting)))
        .filter(setting -> limited.get(setting) instanceof Long bytes && bytes > 8 * MB)
        .map(setting -> setting.key()))
        .as("only limits of the whole cluster, of files and of speed")
        .containsExactlyInAnyOrder(
            ReplicationSettings.MAX_DATA.key(), ReplicationSettings.MAX_RESULT.key(),
            ReplicationSettings.MAX_KEPT_RESULTS.key(), "synod.abd.checkpoint-bytes",
            "synod.storage.file.segment", BroadcastSettings.COPY_RATE.key(),
            "synod.host.journal-bytes");
  }
}
