package io.synod.testkit.simulator;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.effect.Effects;
import io.synod.api.effect.Snapshots;
import io.synod.api.election.LeaderSupport;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.Configuration;
import io.synod.api.model.QuorumSystem;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.register.RoundBasedRegister;
import io.synod.api.replication.StateMachine;
import io.synod.passive.sharedstorage.LockTimings;
import io.synod.testkit.simulator.layer.AlteredPlugins;
import io.synod.testkit.simulator.passive.PassiveAcceptorMutation;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The parts from which one run of a node is composed: the layers of a variant and their
 * environment. Immutable: each method returns a copy in which the function has replaced one part.
 * Oracles observe from outside all replaced parts.
 */
public final class NodeParts {
  private final Variant variant;
  private final NodeInputs world;
  private final UnaryOperator<NodeProcess> around;

  private NodeParts(Variant variant, NodeInputs world, UnaryOperator<NodeProcess> around) {
    this.variant = variant;
    this.world = world;
    this.around = around;
  }

  static NodeParts of(Variant variant, NodeInputs world) {
    return new NodeParts(variant, world, UnaryOperator.identity());
  }

  Variant variant() {
    return variant;
  }

  NodeInputs world() {
    return world;
  }

  NodeProcess finished(NodeProcess process) {
    return around.apply(process);
  }

  /** The environment that all layers may use, with the changes made so far. */
  public NodeContext context() {
    return world.context();
  }

  /** Changes the effects of all layers. */
  public NodeParts effects(UnaryOperator<Effects> change) {
    NodeContext c = context();
    return with(new NodeContext(
        c.self(), c.incarnation(), c.initialConfiguration(), change.apply(c.effects()), c.clock(),
        c.timers(), c.random(), c.log(), c.settings()));
  }

  /** Changes the settings of all layers. */
  public NodeParts settings(UnaryOperator<Settings> change) {
    NodeContext c = context();
    return with(new NodeContext(
        c.self(), c.incarnation(), c.initialConfiguration(), c.effects(), c.clock(), c.timers(),
        c.random(), c.log(), change.apply(c.settings())));
  }

  private NodeParts with(NodeContext context) {
    return with(new NodeInputs(
        world.run(), context, world.snapshots(), world.machine(), world.observer(),
        world.master(), world.passives()));
  }

  private NodeParts with(NodeInputs other) {
    return new NodeParts(variant, other, around);
  }

  private NodeParts with(Variant other) {
    return new NodeParts(other, world, around);
  }

  /** Changes the snapshots. */
  public NodeParts snapshots(UnaryOperator<Snapshots> change) {
    return with(new NodeInputs(
        world.run(), context(), change.apply(world.snapshots()), world.machine(),
        world.observer(), world.master(), world.passives()));
  }

  /** Changes the state machine below the sessions. */
  public NodeParts machine(UnaryOperator<StateMachine> change) {
    return with(new NodeInputs(
        world.run(), context(), world.snapshots(), change.apply(world.machine()),
        world.observer(), world.master(), world.passives()));
  }

  /** Changes the quorum system; the oracles do not know the change. */
  public NodeParts quorum(UnaryOperator<QuorumSystem> change) {
    return with(variant.with(AlteredPlugins.quorum(variant.quorum(), change)));
  }

  /** Changes the acceptor. */
  public NodeParts acceptor(BiFunction<NodeContext, LocalAcceptor, LocalAcceptor> change) {
    return with(variant.with(
        AlteredPlugins.register(variant.register(), change, (context, inner) -> inner)));
  }

  /** Changes the proposer's side of the register. */
  public NodeParts register(UnaryOperator<RoundBasedRegister> change) {
    return with(variant.with(AlteredPlugins.register(
        variant.register(), (context, inner) -> inner,
        (context, inner) -> change.apply(inner))));
  }

  /** Changes the environment of the proposer's side of the register only. */
  public NodeParts registerContext(UnaryOperator<NodeContext> change) {
    return with(variant.with(AlteredPlugins.proposing(variant.register(), change)));
  }

  /** The quorums of a configuration according to these parts. */
  public QuorumSystem quorums(Configuration configuration) {
    return variant.quorums(configuration);
  }

  /** Changes the proposer. */
  public NodeParts consensus(UnaryOperator<RoundBasedConsensus> change) {
    return with(variant.with(AlteredPlugins.consensus(variant.consensus(), change)));
  }

  /** Changes the election. */
  public NodeParts election(BiFunction<NodeContext, WeakLeaderElection, WeakLeaderElection> how) {
    return with(variant.with(AlteredPlugins.election(variant.election(), how)));
  }

  /** Changes which members must support a leader. */
  public NodeParts leaderSupport(Function<Configuration, LeaderSupport> support) {
    return with(variant.with(AlteredPlugins.supported(variant.election(), support)));
  }

  /** Changes the configuration source. */
  public NodeParts reconfig(UnaryOperator<ConfigurationSource> change) {
    return with(variant.with(AlteredPlugins.reconfig(variant.reconfig(), change)));
  }

  /** Changes the access to the configuration master. */
  public NodeParts master(UnaryOperator<CompareAndSetRegister> change) {
    return with(new NodeInputs(
        world.run(), context(), world.snapshots(), world.machine(), world.observer(),
        change.apply(world.master()), world.passives()));
  }

  /** Changes what the node reads from passive acceptors. */
  public NodeParts passiveViews(UnaryOperator<MergedBlocks> change) {
    world.passives().tamper(t -> new PassiveAcceptorMutation(change, t.readsFirst(), t.times()));
    return this;
  }

  /** Reads passive acceptors before writing to them. */
  public NodeParts passivesReadFirst() {
    world.passives().tamper(t -> new PassiveAcceptorMutation(t.views(), true, t.times()));
    return this;
  }

  /** Changes the timings of the lease for writing to shared storage. */
  public NodeParts passiveTimes(UnaryOperator<LockTimings> change) {
    world.passives().tamper(t -> new PassiveAcceptorMutation(t.views(), t.readsFirst(), change));
    return this;
  }

  /** Changes the total order broadcast. */
  public NodeParts broadcast(UnaryOperator<TotalOrderBroadcast> change) {
    return with(variant.with(AlteredPlugins.broadcast(variant.broadcast(), change)));
  }

  /** Wraps the complete node, usually in a {@link ForwardingProcess}. */
  public NodeParts process(UnaryOperator<NodeProcess> change) {
    Function<NodeProcess, NodeProcess> both = around.andThen(change);
    return new NodeParts(variant, world, both::apply);
  }
}
