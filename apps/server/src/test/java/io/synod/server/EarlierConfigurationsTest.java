package io.synod.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.plugin.RenamedKeys;
import io.synod.api.plugin.Slot;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.runtime.Synod;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.NodeConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Configurations that were written for release a82f4a2. */
@Tag("slow")
class EarlierConfigurationsTest {
  private static final String NODE = """
      synod.node = n1
      synod.members = n1@127.0.0.1:7371,n2@127.0.0.1:7372,n3@127.0.0.1:7373
      synod.data = data/n1
      """;

  @TempDir Path directory;

  private final Map<String, String> environment = new HashMap<>();
  private final Map<String, String> overrides = new HashMap<>();

  @Test
  void everyKeyOfTheReleaseIsAccepted() throws Exception {
    NodeConfig config = resolve(Path.of("src/test/resources/all-keys-a82f4a2.properties"));

    assertThat(config.variant().name()).isEqualTo("multi-paxos");
    assertThat(withoutUnusedKeys(config)).hasSize(18);
  }

  @ParameterizedTest
  @CsvSource(delimiter = ' ', textBlock = """
      synod.broadcast.progress synod.broadcast.progress-interval 250ms
      synod.cheap.silence synod.cheap.failure-timeout 3s
      synod.election.calm synod.election.timeout-decay 90s
      synod.election.cap synod.election.timeout-max 7s
      synod.learn synod.votes.to all
      synod.lease.drift synod.clock.drift-percent 8
      synod.link.resend synod.retransmission.interval 200ms
      synod.link.resend-most synod.retransmission.interval-max 9s
      synod.link.stream-bytes synod.register.stream-bytes 48M
      synod.master.silence synod.master.failure-timeout 4s
      synod.memory.checkpoint-bytes synod.abd.checkpoint-bytes 24M
      synod.memory.completion synod.abd.completion agreed
      synod.memory.max-value synod.abd.max-value 2M
      synod.memory.writer synod.abd.writer n1
      synod.runtime.queue-bytes synod.loop.queue-bytes 24M
      synod.runtime.spin synod.loop.spin 2ms
      synod.winter.crashes synod.diskless.max-crashes 1
      synod.winter.readmit synod.diskless.auto-rejoin false
      """)
  void anOldKeySetsTheNewOneFromEverySourceWithOneWarning(String old, String key, String value)
      throws Exception {
    NodeConfig file = resolve(old + " = " + value);
    environment.put(old.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_"), value);
    NodeConfig variable = resolve("");
    environment.clear();
    overrides.put(old, value);
    NodeConfig override = resolve("");

    assertThat(new NodeConfig[] {file, variable, override}).allSatisfy(config -> {
      assertThat(text(config, key)).isEqualTo(value);
      assertThat(withoutUnusedKeys(config)).singleElement().asString().contains(old + " ", key);
    });
  }

  @Test
  void anOldKeyHasThePrecedenceOfItsSource() throws Exception {
    environment.put("SYNOD_LEASE_DRIFT", "7");
    assertThat(text(resolve("synod.clock.drift-percent = 6"), "synod.clock.drift-percent"))
        .isEqualTo("7");

    overrides.put("synod.clock.drift-percent", "9");
    assertThat(text(resolve("synod.lease.drift = 6"), "synod.clock.drift-percent")).isEqualTo("9");
  }

  @ParameterizedTest
  @CsvSource({"synod.votes.to = leader, synod.learn = all",
      "synod.learn = all, synod.votes.to = leader"})
  void withinOneSourceTheNewKeyWins(String first, String second) throws Exception {
    NodeConfig config = resolve(first + "\n" + second);

    assertThat(text(config, "synod.votes.to")).isEqualTo("leader");
    assertThat(config.warnings()).singleElement().asString()
        .contains("synod.votes.to, whose value from", "remove the old key");
  }

  @Test
  void aWrongValueIsReportedUnderBothNames() {
    assertThatThrownBy(() -> resolve("synod.lease.drift = 99")).hasMessageContaining(
        ":4: synod.lease.drift, now synod.clock.drift-percent: '99' is out of range");
  }

  @Test
  void referencesMayNameOldKeysAndYieldOldNamesOfPlugins() throws Exception {
    environment.put("ELECTION", "sloppy");
    NodeConfig config = resolve("""
        synod.election = ${env:ELECTION}
        synod.link.resend = 700ms
        synod.election.round-trip = ${synod.link.resend}
        """);

    assertThat(config.modules().get(Slot.ELECTION).name()).isEqualTo("round-trip");
    assertThat(text(config, "synod.election.round-trip")).isEqualTo("700ms");
  }

  @Test
  void smallFramesLowerTheLimitForResultsUnlessItIsGiven() throws Exception {
    String small = "synod.transport.max-frame = 8M\nsynod.broadcast.window = 4\n";

    assertThat(resolve(small).get(ReplicationSettings.MAX_RESULT)).isBetween(7L << 20, 8L << 20);
    assertThatThrownBy(() -> resolve(small + "synod.replication.max-result = 16M"))
        .hasMessageContaining("synod.transport.max-frame = 8388608 is too small");
  }

  @Test
  void theUpgradePageListsEveryRenamedKey() throws Exception {
    String page = Files.readString(Path.of("../../docs/upgrading-oldest.md"));

    RenamedKeys.all().forEach((old, key) ->
        assertThat(page).contains("| `" + old + "` | `" + key + "` |"));
  }

  private NodeConfig resolve(String lines) throws Exception {
    return resolve(Files.writeString(directory.resolve("n1.properties"), NODE + lines));
  }

  private NodeConfig resolve(Path file) throws Exception {
    return NodeConfig.resolve(Synod.catalog(ServerSettings.all()),
        new ConfigurationInputs(Optional.of(file), overrides, environment));
  }

  /** Keys of other variants cause a warning of their own, under either name. */
  private static List<String> withoutUnusedKeys(NodeConfig config) {
    return config.warnings().stream().filter(text -> !text.contains(" has no effect: ")).toList();
  }

  private static String text(NodeConfig config, String key) {
    return config.values().stream().filter(value -> value.setting().key().equals(key))
        .findFirst().orElseThrow().text();
  }
}
