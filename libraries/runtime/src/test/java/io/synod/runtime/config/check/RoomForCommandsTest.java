package io.synod.runtime.config.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.plugin.Settings;
import io.synod.broadcast.BroadcastSettings;
import io.synod.election.omega.OmegaPlugin;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.runtime.Synod;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoomForCommandsTest {
  private static NodeConfig with(String... keys) throws InvalidConfigurationException {
    Map<String, String> all = new HashMap<>(Map.of(
        "synod.node", "n1", "synod.members", "n1@127.0.0.1:1", "synod.data", "unused"));
    for (int i = 0; i < keys.length; i += 2) {
      all.put(keys[i], keys[i + 1]);
    }
    return NodeConfig.resolve(
        Synod.catalog(List.of()), new ConfigurationInputs(Optional.empty(), all, Map.of()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"4M", "8M", "10M", "32M", "64M"})
  void oneKeyIsEnoughForAWholeWindowToFitIntoAFrame(String size) throws Exception {
    NodeConfig config = with("synod.replication.max-command", size);

    assertThat(FrameLimit.of(config.modules(), config.settings())).isGreaterThan(
        config.get(BroadcastSettings.WINDOW) * config.get(ReplicationSettings.MAX_COMMAND));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"omega", "quorum-connected", "lease", "unstable-processes", "plain", "round-trip"})
  void oneKeyIsEnoughWithEachElection(String election) throws Exception {
    NodeConfig config = with("synod.replication.max-command", "64M", "synod.election", election);

    assertThat(config.get(OmegaPlugin.TIMEOUT)).hasSeconds(2);
  }

  @Test
  void aGivenKeyIsNotOverruled() {
    assertThatThrownBy(
        () -> with("synod.replication.max-command", "64M", "synod.transport.max-frame", "64M"))
        .hasMessageContaining("synod.transport.max-frame");
  }

  @Test
  void usualCommandsChangeNoDefault() throws Exception {
    NodeConfig config = with();

    assertThat(RoomForCommands.fitting(config.modules(), Settings.DEFAULTS))
        .isSameAs(Settings.DEFAULTS);
  }
}
