package io.synod.node;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.effect.Snapshots;
import io.synod.api.election.LeaderSupport;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.Configuration;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.register.RoundBasedRegister;
import io.synod.api.replication.StateMachine;
import java.util.function.Function;

/**
 * The plugins that create the layers of a node, from the bottom to the top.
 *
 * @param quorums the quorum system of a configuration; a change checks that it intersects
 */
public record LayerPlugins(
    Function<Configuration, QuorumSystem> quorums, Plugins.Reconfig reconfig,
    Plugins.Register register, Plugins.Consensus consensus, Plugins.Election election,
    Plugins.Broadcast broadcast) {

  /**
   * What the layers use besides the {@link NodeContext}.
   *
   * @param durable whether the storage survives the end of the process
   * @param master the configuration master, or {@link CompareAndSetRegister#NONE}
   */
  public record LayerInputs(
      boolean durable, CompareAndSetRegister master, StateMachine machine, Snapshots snapshots) {}

  /**
   * Creates the layers and connects them. Real nodes and simulated ones are assembled here and
   * nowhere else.
   */
  public ProtocolStack create(NodeContext context, LayerInputs inputs) {
    Snapshots snapshots = inputs.snapshots();
    ConfigurationSource configurations = reconfig.create(context, inputs.master());
    LocalAcceptor acceptor = this.register.acceptor(context, configurations);
    RoundBasedRegister register = this.register.register(context, quorums);
    RoundBasedConsensus consensus = this.consensus.create(context, register, configurations);
    WeakLeaderElection election = this.election.create(
        context, era -> LeaderSupport.of(quorums, configurations.decidedByLog(era)).apply(era));
    TotalOrderBroadcast broadcast =
        this.broadcast.create(context, consensus, acceptor, configurations, snapshots);
    return new ProtocolStack(
        context, this.register.stable(), inputs.durable(), quorums, configurations, acceptor,
        register, consensus, election, broadcast, inputs.machine(), snapshots);
  }

  /** The same layers as the parts above them see them. The layers keep what they were made with. */
  public static ProtocolStack seenWith(
      ProtocolStack layers, NodeContext context, WeakLeaderElection election) {
    return new ProtocolStack(context, layers.stable(), layers.durable(), layers.quorums(),
        layers.configurations(), layers.acceptor(), layers.register(), layers.consensus(),
        election, layers.broadcast(), layers.machine(), layers.snapshots());
  }
}
