package io.synod.server.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.cost.CommandCosts;
import io.synod.server.command.ConfigurationLoader;
import io.synod.server.command.OptionValues;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CostMeterTest {
  private static NodeConfig config(String variant, String keys) throws Exception {
    return ConfigurationLoader.ofVariant(OptionValues.variant(variant), 5, Optional.empty(),
        keys == null ? Map.of() : Map.of(keys.split("=")[0], keys.split("=")[1]));
  }

  @ParameterizedTest
  @CsvSource({"multi-paxos,", "multi-paxos, synod.votes.to=all", "paxos,", "cheap-paxos,",
      "vertical-paxos,", "diskless,", "crash-stop,", "disk-paxos,", "sql+classic,"})
  void theBuiltInLayersMeasureAsTheyAreComputed(String variant, String key) throws Exception {
    NodeConfig config = config(variant, key);
    assertThat(new CostMeter(config).command()).isEqualTo(CommandCosts.of(config));
  }

  @Test
  void onlyAReadUnderALeaseNeedsNoMessage() throws Exception {
    CostMeter meter = new CostMeter(config("multi-paxos", null));
    assertThat(meter.read(TotalOrderBroadcast::readIndex)).startsWith("2 message delays and 0");
    assertThat(meter.read(TotalOrderBroadcast::readIndexUnderLease)).startsWith("0 message delays");
  }
}
