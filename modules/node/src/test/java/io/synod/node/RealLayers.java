package io.synod.node;

import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.effect.Snapshots;
import io.synod.api.election.LeaderSupport;
import io.synod.api.model.Configuration;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.register.RoundBasedRegister;
import io.synod.api.replication.StateMachine;
import io.synod.broadcast.PipelinedBroadcastPlugin;
import io.synod.consensus.MultiPaxosPlugin;
import io.synod.election.omega.OmegaPlugin;
import io.synod.node.plugin.PluginHost;
import io.synod.quorum.CheapPlugin;
import io.synod.quorum.DisklessPlugin;
import io.synod.reconfig.log.LogReconfigPlugin;
import io.synod.register.StableRegisterPlugin;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.Majorities;
import java.util.function.Function;

/** A node of the real layers that are the default, over a world in memory. */
public final class RealLayers {
  private RealLayers() {}

  static NodeCore core(
      NodeContext context, boolean stable, StateMachine machine, Snapshots snapshots) {
    return new NodeCore(layers(context, stable, machine, snapshots), Surroundings.none());
  }

  public static ProtocolStack layers(
      NodeContext context, boolean stable, StateMachine machine, Snapshots snapshots) {
    if (context.effects() instanceof LayerHarness harness) {
      harness.offer(new PluginHost());
    }
    Function<Configuration, QuorumSystem> quorums = era -> switch (era.quorum()) {
      case CheapPlugin.NAME -> new CheapPlugin().create(era, context.settings());
      case DisklessPlugin.NAME -> new DisklessPlugin().create(era, context.settings());
      default -> Majorities.of(context).apply(era);
    };
    StableRegisterPlugin registers = new StableRegisterPlugin();
    ConfigurationSource configurations = new LogReconfigPlugin().create(context);
    LocalAcceptor acceptor = registers.acceptor(context, configurations);
    RoundBasedRegister register = registers.register(context, quorums);
    RoundBasedConsensus consensus =
        new MultiPaxosPlugin().create(context, register, configurations);
    return new ProtocolStack(
        context, stable, true, quorums, configurations, acceptor, register, consensus,
        new OmegaPlugin().create(context, LeaderSupport.of(quorums, true)),
        new PipelinedBroadcastPlugin().create(
            context, consensus, acceptor, configurations, snapshots),
        machine, snapshots);
  }
}
