package io.synod.server.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Value;
import io.synod.api.plugin.ForwardingPlugin;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugin;
import io.synod.api.register.ForwardingRegister;
import io.synod.api.register.RoundBasedRegister;
import io.synod.commands.cost.CostMeter;
import io.synod.commands.cost.Costs;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.commands.node.OptionValues;
import io.synod.register.StableRegisterPlugin;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.ReplacedPlugins;
import io.synod.runtime.config.cost.CommandCosts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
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

  @ParameterizedTest
  @CsvSource({"multi-paxos, 3, 4, 1", "vertical-paxos, 5, 6, 1", "cheap-paxos, 3, 4, 1",
      "'multi-paxos+flexible:read=4,write=2', 2, 4, 1", "paxos, 4, 5, 4"})
  void aChainTakesADelayForEachAcceptorThatTheQuorumNeeds(
      String variant, int decided, int learned, int copies) throws Exception {
    Costs costs = Costs.of(config(variant, "synod.phase2=chain"));
    CommandCosts direct = CommandCosts.of(config(variant, null));
    assertThat(costs.command())
        .contains(new CommandCosts(decided, learned, direct.messages(), 0, direct.forcedLogs()));
    assertThat(costs.note().orElseThrow()).endsWith("the leader sends: " + copies);
  }

  @Test
  void onlyAReadUnderALeaseNeedsNoMessage() throws Exception {
    CostMeter meter = new CostMeter(config("multi-paxos", null));
    assertThat(meter.read(TotalOrderBroadcast::readIndex)).startsWith("2 message delays and 0");
    assertThat(meter.read(TotalOrderBroadcast::readIndexUnderLease)).startsWith("0 message delays");
  }

  /** It keeps the name of the built-in register. */
  private static Costs ofDecorator(UnaryOperator<RoundBasedRegister> wrap) throws Exception {
    Plugin decorator = new ForwardingPlugin.Register(new StableRegisterPlugin()) {
      @Override
      public RoundBasedRegister register(
          NodeContext context, Function<Configuration, QuorumSystem> quorums) {
        return wrap.apply(inner.register(context, quorums));
      }
    };
    return Costs.of(new ReplacedPlugins(List.of(decorator)).in(config("multi-paxos", null)));
  }

  @Test
  void anUnknownModuleIsMeasured() throws Exception {
    Costs costs = ofDecorator(register -> new ForwardingRegister(register) {
      @Override
      public void write(InstanceId instance, Value value) {
        super.write(instance, value);
        confirm(-instance.number());
      }
    });
    assertThat(costs.source()).isEqualTo("measured");
    assertThat(costs.command().orElseThrow().messages()).as("a round trip more").isEqualTo(12 + 8);
  }

  @Test
  void aModuleThatDecidesNothingHasUnknownCosts() throws Exception {
    Costs costs = ofDecorator(register -> new ForwardingRegister(register) {
      @Override
      public void write(InstanceId instance, Value value) {}
    });
    assertThat(costs.command()).isEmpty();
    assertThat(costs.reads()).containsEntry("LINEARIZABLE", "unknown");
    assertThat(costs.note().orElseThrow()).contains("a command is not delivered");
  }
}
