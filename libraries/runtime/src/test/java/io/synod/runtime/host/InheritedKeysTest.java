package io.synod.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.runtime.Synod;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.NodeConfig;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class InheritedKeysTest {
  @Test
  void onlyKeysOfOneLogAreWithheldFromGroups() throws Exception {
    NodeConfig host = NodeConfig.resolve(Synod.catalog(), new ConfigurationInputs(Optional.empty(),
        Map.of("synod.node", "h1", "synod.members", "h1@localhost:1", "synod.data", "data",
            "synod.election.prefer", "h1", "synod.election.timeout", "1s",
            "synod.quorum", "weighted", "synod.quorum.weights", "h1:1"), Map.of()));
    InheritedKeys keys = new InheritedKeys(host);

    assertThat(keys.withheld(host.modules().values()))
        .containsOnlyKeys("synod.members", "synod.election.prefer", "synod.quorum.weights");
    assertThat(keys.warnings()).hasSize(2).allMatch(line -> line.contains("has no effect"));
  }
}
