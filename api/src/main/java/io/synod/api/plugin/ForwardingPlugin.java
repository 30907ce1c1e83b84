package io.synod.api.plugin;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.effect.Snapshots;
import io.synod.api.election.LeaderSupport;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.register.RoundBasedRegister;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.Transport;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The base of plugins that decorate another plugin: forwards all calls, also those that later
 * releases add. There is one subclass for each slot. A decorator extends it, overrides the factory
 * method, and wraps the result, for example in a {@link io.synod.api.election.ForwardingElection}.
 * It gets the plugin that the configuration names with {@link Plugins#CONFIGURED}.
 *
 * @param <P> the factory interface of the slot
 */
public abstract class ForwardingPlugin<P extends Plugin> implements Plugin {
  /** Receives the calls. */
  protected final P inner;

  private ForwardingPlugin(P inner) {
    this.inner = Objects.requireNonNull(inner, "inner");
  }

  /**
   * The name of the inner plugin. So the checks for that plugin still apply, and a node with the
   * decorator agrees with one without it.
   */
  @Override
  public final String name() {
    return inner.name();
  }

  @Override
  public Slot slot() {
    return inner.slot();
  }

  @Override
  public String description() {
    return inner.description();
  }

  @Override
  public List<Setting<?>> settings() {
    return inner.settings();
  }

  @Override
  public KeyScope scope(Setting<?> setting) {
    return inner.scope(setting);
  }

  @Override
  public List<String> validate(Settings settings) {
    return inner.validate(settings);
  }

  /** @deprecated As in the interface. */
  @Deprecated
  @Override
  public String meaning() {
    return inner.meaning();
  }

  /** @deprecated As in the interface. */
  @Deprecated
  @Override
  public List<String> contradictions(Settings settings) {
    return inner.contradictions(settings);
  }

  /** Decorates the plugin for a register. */
  public abstract static class Register extends ForwardingPlugin<Plugins.Register>
      implements Plugins.Register {
    /** Forwards to {@code inner}. */
    protected Register(Plugins.Register inner) {
      super(inner);
    }

    @Override
    public boolean stable() {
      return inner.stable();
    }

    @Override
    public String acceptorKind() {
      return inner.acceptorKind();
    }

    @Override
    public LocalAcceptor acceptor(NodeContext context, ConfigurationSource configurations) {
      return inner.acceptor(context, configurations);
    }

    @Override
    public RoundBasedRegister register(
        NodeContext context, Function<Configuration, QuorumSystem> quorums) {
      return inner.register(context, quorums);
    }
  }

  /** Decorates the plugin for a consensus. */
  public abstract static class Consensus extends ForwardingPlugin<Plugins.Consensus>
      implements Plugins.Consensus {
    /** Forwards to {@code inner}. */
    protected Consensus(Plugins.Consensus inner) {
      super(inner);
    }

    @Override
    public Optional<ConsensusMode> mode() {
      return inner.mode();
    }

    @Override
    public RoundBasedConsensus create(
        NodeContext context, RoundBasedRegister register, ConfigurationSource configurations) {
      return inner.create(context, register, configurations);
    }
  }

  /** Decorates the plugin for an election. */
  public abstract static class Election extends ForwardingPlugin<Plugins.Election>
      implements Plugins.Election {
    /** Forwards to {@code inner}. */
    protected Election(Plugins.Election inner) {
      super(inner);
    }

    @Override
    public Optional<NodeId> fixedLeader(Settings settings) {
      return inner.fixedLeader(settings);
    }

    @Override
    public boolean needsLease() {
      return inner.needsLease();
    }

    @Override
    public WeakLeaderElection create(
        NodeContext context, Function<Configuration, LeaderSupport> support) {
      return inner.create(context, support);
    }

    /** @deprecated As in the interface. */
    @Deprecated
    @Override
    public WeakLeaderElection create(LayerContext context) {
      return inner.create(context);
    }

    /** @deprecated As in the interface. */
    @Deprecated
    @Override
    public Optional<NodeId> indispensable(Settings settings) {
      return inner.indispensable(settings);
    }
  }

  /** Decorates the plugin for a broadcast. */
  public abstract static class Broadcast extends ForwardingPlugin<Plugins.Broadcast>
      implements Plugins.Broadcast {
    /** Forwards to {@code inner}. */
    protected Broadcast(Plugins.Broadcast inner) {
      super(inner);
    }

    @Override
    public TotalOrderBroadcast create(
        NodeContext context, RoundBasedConsensus consensus, LocalAcceptor acceptor,
        ConfigurationSource configurations, Snapshots snapshots) {
      return inner.create(context, consensus, acceptor, configurations, snapshots);
    }
  }

  /** Decorates the plugin for quorums. A node calls the {@code create} with a configuration. */
  public abstract static class Quorum extends ForwardingPlugin<Plugins.Quorum>
      implements Plugins.Quorum {
    /** Forwards to {@code inner}. */
    protected Quorum(Plugins.Quorum inner) {
      super(inner);
    }

    @Override
    public String spec(Settings settings) {
      return inner.spec(settings);
    }

    @Override
    public Settings with(Settings settings, Map<String, String> parameters) {
      return inner.with(settings, parameters);
    }

    @Override
    public QuorumSystem create(List<NodeId> acceptors, Settings settings) {
      return inner.create(acceptors, settings);
    }

    @Override
    public QuorumSystem create(Configuration configuration, Settings settings) {
      return inner.create(configuration, settings);
    }
  }

  /** Decorates the plugin for eras. A node calls the {@code create} with a master. */
  public abstract static class Reconfig extends ForwardingPlugin<Plugins.Reconfig>
      implements Plugins.Reconfig {
    /** Forwards to {@code inner}. */
    protected Reconfig(Plugins.Reconfig inner) {
      super(inner);
    }

    @Override
    public ConfigurationSource create(NodeContext context) {
      return inner.create(context);
    }

    @Override
    public ConfigurationSource create(NodeContext context, CompareAndSetRegister master) {
      return inner.create(context, master);
    }

    @Override
    public Optional<Authority> authority() {
      return inner.authority();
    }
  }

  /** Decorates the plugin for a storage. */
  public abstract static class StoragePlugin extends ForwardingPlugin<Plugins.StoragePlugin>
      implements Plugins.StoragePlugin {
    /** Forwards to {@code inner}. */
    protected StoragePlugin(Plugins.StoragePlugin inner) {
      super(inner);
    }

    @Override
    public boolean durable() {
      return inner.durable();
    }

    @Override
    public Optional<Predicate<String>> ownFiles() {
      return inner.ownFiles();
    }

    @Override
    public Optional<StoreIdentity> identify(Path directory) {
      return inner.identify(directory);
    }

    @Override
    public Optional<SnapshotStore> openSnapshots(
        Path directory, StoreIdentity owner, Settings settings) throws StorageException {
      return inner.openSnapshots(directory, owner, settings);
    }

    @Override
    public Storage open(
        Path directory, String cluster, NodeId self, Incarnation newIncarnation, Settings settings)
        throws StorageException {
      return inner.open(directory, cluster, self, newIncarnation, settings);
    }
  }

  /** Decorates the plugin for a transport. */
  public abstract static class TransportPlugin extends ForwardingPlugin<Plugins.TransportPlugin>
      implements Plugins.TransportPlugin {
    /** Forwards to {@code inner}. */
    protected TransportPlugin(Plugins.TransportPlugin inner) {
      super(inner);
    }

    @Override
    public boolean remote() {
      return inner.remote();
    }

    @Override
    public Authentication authentication() {
      return inner.authentication();
    }

    @Override
    public Transport node(
        Plugins.LocalEndpoint endpoint, Supplier<MessageCodec> codecs, Settings settings,
        Plugins.Log log) {
      return inner.node(endpoint, codecs, settings, log);
    }

    @Override
    public ClientTransport client(
        String cluster, Supplier<MessageCodec> codecs, Settings settings) {
      return inner.client(cluster, codecs, settings);
    }
  }
}
