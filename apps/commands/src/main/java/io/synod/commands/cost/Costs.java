package io.synod.commands.cost;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Slot;
import io.synod.broadcast.PipelinedBroadcastPlugin;
import io.synod.consensus.AbstractConsensusPlugin;
import io.synod.register.AbstractRegisterPlugin;
import io.synod.register.proposer.RegisterSettings;
import io.synod.runtime.config.CompositionProperties;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.cost.CommandCosts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What commands and reads cost under a configuration.
 *
 * @param command empty if the measurement has failed
 * @param reads by mode
 * @param note for a chain and for unknown modules: how they were measured, or why they were not
 */
public record Costs(
    Optional<CommandCosts> command, Map<String, String> reads, Optional<String> note) {
  /** Computes the costs of Synod's own layers, and measures those of others and of a chain. */
  public static Costs of(NodeConfig config) {
    List<String> unknown = Stream.of(Slot.REGISTER, Slot.CONSENSUS, Slot.BROADCAST)
        .map(config.modules()::get).filter(plugin -> !isBuiltIn(plugin))
        .map(plugin -> plugin.slot().key() + " = " + plugin.name()).toList();
    Map<String, String> reads = new LinkedHashMap<>(CompositionProperties.of(config).reads());
    boolean chain = RegisterSettings.usesChain(config.settings());
    if (unknown.isEmpty() && !chain) {
      return new Costs(Optional.of(CommandCosts.of(config)), reads, Optional.empty());
    }
    String modules = unknown.isEmpty() ? "the chain" : String.join(" and ", unknown);
    try {
      CostMeter meter = new CostMeter(config);
      CommandCosts command = meter.command();
      String copies = chain ? "; copies of each value that the leader sends: " + meter.copies()
          : "";
      if (!unknown.isEmpty()) {
        reads.put("LINEARIZABLE", meter.read(TotalOrderBroadcast::readIndex));
        reads.put("LEASE", meter.read(TotalOrderBroadcast::readIndexUnderLease));
      }
      return new Costs(Optional.of(command), reads, Optional.of("the costs are measured, by running"
          + " " + modules + " with small commands, one at a time" + copies));
    } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError e) {
      reads.put("LINEARIZABLE", "unknown");
      reads.put("LEASE", "unknown");
      return new Costs(Optional.empty(), reads, Optional.of("the costs are unknown, because a run"
          + " of " + modules + " has failed; test it with its contract (docs/own-layer.md): " + e));
    }
  }

  /** By its class, because a decorator has the name of the plugin that it wraps. */
  private static boolean isBuiltIn(Plugin plugin) {
    return plugin instanceof AbstractRegisterPlugin || plugin instanceof AbstractConsensusPlugin
        || plugin instanceof PipelinedBroadcastPlugin;
  }

  /** Whether all layers are Synod's own, and send directly. */
  public boolean areComputed() {
    return note.isEmpty();
  }

  /** Where the figures come from, in one word. */
  public String source() {
    return areComputed() ? "computed" : command.isPresent() ? "measured" : "unknown";
  }
}
