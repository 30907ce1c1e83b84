package io.synod.testkit.simulator.fault;

import io.synod.api.model.Authority;
import io.synod.api.plugin.Plugins;
import io.synod.election.fixed.FixedPlugin;
import io.synod.election.lease.LeaseElectionPlugin;
import io.synod.election.omega.LowestIdPlugin;
import io.synod.election.omega.OmegaPlugin;
import io.synod.election.omega.RoundTripPlugin;
import io.synod.reconfig.log.LogReconfigPlugin;
import io.synod.reconfig.master.MasterReconfigPlugin;
import io.synod.register.VolatileRegisterPlugin;
import io.synod.register.readlease.LeaseSettings;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.NodeProcess;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.node.OtherFile;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Restarts nodes with other settings, as an operator does by mistake or during a swap. */
public final class SettingsFaults implements FaultInjector {
  private final FaultContext context;
  private final SeededRandom random;
  private final List<SimulatedNode> nodes;
  private final Variant variant;
  private final Function<Variant, NodeProcess.Factory> processes;

  public SettingsFaults(FaultContext context, List<SimulatedNode> nodes, Variant variant,
      Function<Variant, NodeProcess.Factory> processes) {
    this.nodes = nodes;
    this.context = context;
    this.random = context.random();
    this.variant = variant;
    this.processes = processes;
  }

  @Override
  public void start(FaultKind kind) {
    if (kind == FaultKind.OTHER_SETTINGS) {
      context.every(2 * EventSimulator.SECOND, this::restart);
    }
  }

  /** Only a store with a vote: a new one compares its settings with its peers instead. */
  private void restart() {
    SimulatedNode node = nodes.get(context.anyIndex());
    if (node.votes() && context.budget().mayCrash(node.id())) {
      context.count(FaultKind.OTHER_SETTINGS);
      boolean named = node.eras().configurations().values().stream()
          .anyMatch(configuration -> configuration.authority().isPresent());
      node.crash();
      node.start(otherFile(named));
    }
  }

  /** Once an era has {@code named} an authority, the other source need not be a mistake. */
  private OtherFile otherFile(boolean named) {
    int drawn = random.nextInt(6);
    return switch (named && drawn == 1 ? 0 : drawn) {
      case 0 -> file(variant.with(new VolatileRegisterPlugin()), true);
      case 1 -> file(variant.with(VariantTraits.of(variant).authority() == Authority.MASTER
          ? new LogReconfigPlugin() : new MasterReconfigPlugin()), true);
      case 2 -> file(variant.with(LeaseSettings.DURATION,
          variant.settings().get(LeaseSettings.DURATION).dividedBy(10)), false);
      case 3 -> new OtherFile(processes.apply(variant), variant.settings(),
          Optional.of(variant.quorum().name().equals("all") ? "majority" : "all"), false);
      default -> file(withOtherElection(), false);
    };
  }

  private Variant withOtherElection() {
    List<Plugins.Election> all = new ArrayList<>(List.of(new OmegaPlugin(), new LowestIdPlugin(),
        new RoundTripPlugin(), new FixedPlugin()));
    if (!VariantTraits.of(variant).mayHaveOneLeft()) {
      all.add(new LeaseElectionPlugin());
    }
    return variant.with(all.get(random.nextInt(all.size())))
        .with(FixedPlugin.LEADER, context.any().id().name());
  }

  private OtherFile file(Variant other, boolean refused) {
    return new OtherFile(processes.apply(other), other.settings(), Optional.empty(), refused);
  }
}
