package io.synod.testkit.simulator.layer;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.effect.Snapshots;
import io.synod.api.election.LeaderSupport;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.register.RoundBasedRegister;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Plugins that create the objects of another plugin and then replace them. */
public final class AlteredPlugins {
  private AlteredPlugins() {}

  /** Takes name and settings from the other plugin. */
  private interface Altered<P extends Plugin> extends Plugin {
    P inner();

    @Override
    default String name() {
      return inner().name();
    }

    @Override
    default String description() {
      return inner().description();
    }

    @Override
    default List<Setting<?>> settings() {
      return inner().settings();
    }
  }

  /** Replaces the quorum system. */
  public record Quorum(Plugins.Quorum inner, UnaryOperator<QuorumSystem> change)
      implements Altered<Plugins.Quorum>, Plugins.Quorum {
    @Override
    public QuorumSystem create(List<NodeId> acceptors, Settings settings) {
      return change.apply(inner.create(acceptors, settings));
    }

    @Override
    public QuorumSystem create(Configuration configuration, Settings settings) {
      return change.apply(inner.create(configuration, settings));
    }

    @Override
    public Settings with(Settings settings, Map<String, String> parameters) {
      return inner.with(settings, parameters);
    }
  }

  /** Replaces the acceptor, and the proposer's side of the register. */
  public record Register(
      Plugins.Register inner,
      BiFunction<NodeContext, LocalAcceptor, LocalAcceptor> ofAcceptor,
      BiFunction<NodeContext, RoundBasedRegister, RoundBasedRegister> ofRegister)
      implements Altered<Plugins.Register>, Plugins.Register {
    @Override
    public boolean stable() {
      return inner.stable();
    }

    @Override
    public LocalAcceptor acceptor(NodeContext context, ConfigurationSource configurations) {
      return ofAcceptor.apply(context, inner.acceptor(context, configurations));
    }

    @Override
    public RoundBasedRegister register(
        NodeContext context, Function<Configuration, QuorumSystem> quorums) {
      return ofRegister.apply(context, inner.register(context, quorums));
    }
  }

  /** A register whose proposer gets a changed context. */
  public record Proposing(Plugins.Register inner, UnaryOperator<NodeContext> change)
      implements Altered<Plugins.Register>, Plugins.Register {
    @Override
    public boolean stable() {
      return inner.stable();
    }

    @Override
    public LocalAcceptor acceptor(NodeContext context, ConfigurationSource configurations) {
      return inner.acceptor(context, configurations);
    }

    @Override
    public RoundBasedRegister register(
        NodeContext context, Function<Configuration, QuorumSystem> quorums) {
      return inner.register(change.apply(context), quorums);
    }
  }

  /** Replaces the proposer. */
  public record Consensus(Plugins.Consensus inner, UnaryOperator<RoundBasedConsensus> change)
      implements Altered<Plugins.Consensus>, Plugins.Consensus {
    @Override
    public Optional<ConsensusMode> mode() {
      return inner.mode();
    }

    @Override
    public RoundBasedConsensus create(
        NodeContext context, RoundBasedRegister register, ConfigurationSource configurations) {
      return change.apply(inner.create(context, register, configurations));
    }
  }

  /** Replaces the election. */
  public record Election(
      Plugins.Election inner,
      BiFunction<NodeContext, WeakLeaderElection, WeakLeaderElection> change)
      implements Altered<Plugins.Election>, Plugins.Election {
    @Override
    public Optional<NodeId> fixedLeader(Settings settings) {
      return inner.fixedLeader(settings);
    }

    @Override
    public WeakLeaderElection create(
        NodeContext context, Function<Configuration, LeaderSupport> support) {
      return change.apply(context, inner.create(context, support));
    }
  }

  /** An election that requires other members to support a leader. */
  public record Supported(
      Plugins.Election inner, Function<Configuration, LeaderSupport> support)
      implements Altered<Plugins.Election>, Plugins.Election {
    @Override
    public Optional<NodeId> fixedLeader(Settings settings) {
      return inner.fixedLeader(settings);
    }

    @Override
    public WeakLeaderElection create(
        NodeContext context, Function<Configuration, LeaderSupport> usual) {
      return inner.create(context, support);
    }
  }

  /** Replaces the configuration source. */
  public record Reconfig(Plugins.Reconfig inner, UnaryOperator<ConfigurationSource> change)
      implements Altered<Plugins.Reconfig>, Plugins.Reconfig {
    @Override
    public ConfigurationSource create(NodeContext context) {
      return change.apply(inner.create(context));
    }

    @Override
    public ConfigurationSource create(NodeContext context, CompareAndSetRegister master) {
      return change.apply(inner.create(context, master));
    }
  }

  /** Replaces the total order broadcast. */
  public record Broadcast(Plugins.Broadcast inner, UnaryOperator<TotalOrderBroadcast> change)
      implements Altered<Plugins.Broadcast>, Plugins.Broadcast {
    @Override
    public TotalOrderBroadcast create(
        NodeContext context, RoundBasedConsensus consensus, LocalAcceptor acceptor,
        ConfigurationSource configurations, Snapshots snapshots) {
      return change.apply(inner.create(context, consensus, acceptor, configurations, snapshots));
    }
  }
}
