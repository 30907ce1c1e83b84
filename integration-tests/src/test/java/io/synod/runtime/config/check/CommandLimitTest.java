package io.synod.runtime.config.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.replication.limits.ReplicationSettings;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** All undecided commands must fit into a ConfigMap of 1 MiB. */
class CommandLimitTest {
  private static NodeConfig config(String witness, Map<String, String> more)
      throws InvalidConfigurationException {
    Map<String, String> keys = new TreeMap<>(Map.of(
        "synod.node", "n1", "synod.data", "/tmp/n1", "synod.variant", "cheap-paxos",
        "synod.members", "n1@h1:7371,n2@h2:7371,w@" + witness));
    keys.putAll(more);
    return NodeConfig.resolve(
        Catalog.discover(CommandLimitTest.class.getClassLoader(), List.of()),
        ConfigurationInputs.of(keys));
  }

  @Test
  void theLimitOfCommandsIsLowerIfTheWitnessHasLittleSpace() throws Exception {
    assertThat(config("kubernetes://orders/w=auxiliary", Map.of())
        .get(ReplicationSettings.MAX_COMMAND)).isEqualTo((896 - 64) << 10);
    assertThat(config("s3://orders/w=auxiliary", Map.of())
        .get(ReplicationSettings.MAX_COMMAND)).isEqualTo(1 << 20);
  }

  @Test
  void aHigherLimitInTheConfigurationIsRefused() {
    assertThatThrownBy(() -> config("kubernetes://orders/w=auxiliary",
        Map.of("synod.replication.max-command", "1M")))
        .isInstanceOf(InvalidConfigurationException.class)
        .hasMessageContaining("w at kubernetes://orders/w can store only 917504 bytes")
        .hasMessageContaining("set synod.replication.max-command = 851968 or less");
  }

  @Test
  void anAcceptorThatAlwaysVotesNeedsMoreSpace() {
    assertThatThrownBy(() -> config("etcd://orders/w", Map.of()))
        .isInstanceOf(InvalidConfigurationException.class)
        .hasMessageContaining("append =auxiliary");
  }
}
