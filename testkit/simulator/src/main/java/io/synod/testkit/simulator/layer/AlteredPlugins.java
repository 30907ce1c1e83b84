package io.synod.testkit.simulator.layer;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.effect.Snapshots;
import io.synod.api.election.LeaderSupport;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.ForwardingPlugin;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.register.RoundBasedRegister;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Plugins that create the objects of another plugin and then replace them. */
public final class AlteredPlugins {
  private AlteredPlugins() {}

  /** Replaces the quorum system. */
  public static Plugins.Quorum quorum(
      Plugins.Quorum plugin, UnaryOperator<QuorumSystem> change) {
    return new ForwardingPlugin.Quorum(plugin) {
      @Override
      public QuorumSystem create(List<NodeId> acceptors, Settings settings) {
        return change.apply(inner.create(acceptors, settings));
      }

      @Override
      public QuorumSystem create(Configuration configuration, Settings settings) {
        return change.apply(inner.create(configuration, settings));
      }
    };
  }

  /** Replaces the acceptor, and the proposer's side of the register. */
  public static Plugins.Register register(
      Plugins.Register plugin, BiFunction<NodeContext, LocalAcceptor, LocalAcceptor> ofAcceptor,
      BiFunction<NodeContext, RoundBasedRegister, RoundBasedRegister> ofRegister) {
    return new ForwardingPlugin.Register(plugin) {
      @Override
      public LocalAcceptor acceptor(NodeContext context, ConfigurationSource configurations) {
        return ofAcceptor.apply(context, inner.acceptor(context, configurations));
      }

      @Override
      public RoundBasedRegister register(
          NodeContext context, Function<Configuration, QuorumSystem> quorums) {
        return ofRegister.apply(context, inner.register(context, quorums));
      }
    };
  }

  /** A register whose proposer gets a changed context. */
  public static Plugins.Register proposing(
      Plugins.Register plugin, UnaryOperator<NodeContext> change) {
    return new ForwardingPlugin.Register(plugin) {
      @Override
      public RoundBasedRegister register(
          NodeContext context, Function<Configuration, QuorumSystem> quorums) {
        return inner.register(change.apply(context), quorums);
      }
    };
  }

  /** Replaces the proposer. */
  public static Plugins.Consensus consensus(
      Plugins.Consensus plugin, UnaryOperator<RoundBasedConsensus> change) {
    return new ForwardingPlugin.Consensus(plugin) {
      @Override
      public RoundBasedConsensus create(
          NodeContext context, RoundBasedRegister register, ConfigurationSource configurations) {
        return change.apply(inner.create(context, register, configurations));
      }
    };
  }

  /** Replaces the election. */
  public static Plugins.Election election(
      Plugins.Election plugin,
      BiFunction<NodeContext, WeakLeaderElection, WeakLeaderElection> change) {
    return new ForwardingPlugin.Election(plugin) {
      @Override
      public WeakLeaderElection create(
          NodeContext context, Function<Configuration, LeaderSupport> usual) {
        return change.apply(context, inner.create(context, usual));
      }
    };
  }

  /** An election that requires other members to support a leader. */
  public static Plugins.Election supported(
      Plugins.Election plugin, Function<Configuration, LeaderSupport> support) {
    return new ForwardingPlugin.Election(plugin) {
      @Override
      public WeakLeaderElection create(
          NodeContext context, Function<Configuration, LeaderSupport> usual) {
        return inner.create(context, support);
      }
    };
  }

  /** Replaces the configuration source. */
  public static Plugins.Reconfig reconfig(
      Plugins.Reconfig plugin, UnaryOperator<ConfigurationSource> change) {
    return new ForwardingPlugin.Reconfig(plugin) {
      @Override
      public ConfigurationSource create(NodeContext context) {
        return change.apply(inner.create(context));
      }

      @Override
      public ConfigurationSource create(NodeContext context, CompareAndSetRegister master) {
        return change.apply(inner.create(context, master));
      }
    };
  }

  /** Replaces the total order broadcast. */
  public static Plugins.Broadcast broadcast(
      Plugins.Broadcast plugin, UnaryOperator<TotalOrderBroadcast> change) {
    return new ForwardingPlugin.Broadcast(plugin) {
      @Override
      public TotalOrderBroadcast create(
          NodeContext context, RoundBasedConsensus consensus, LocalAcceptor acceptor,
          ConfigurationSource configurations, Snapshots snapshots) {
        return change.apply(inner.create(context, consensus, acceptor, configurations, snapshots));
      }
    };
  }
}
