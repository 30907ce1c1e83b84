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
import io.synod.api.passive.PassiveAcceptorStore;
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
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.Transport;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The factory interfaces of the slots. */
public final class Plugins {
  /**
   * The name under which a decorator gets the plugin that the configuration names, as in {@code
   * @Inject Counting(@Named(Plugins.CONFIGURED) Plugins.Election inner)}. The name of a plugin,
   * such as {@code @Named("omega")}, gives that one.
   */
  public static final String CONFIGURED = "synod.configured";

  private Plugins() {}

  /** Makes quorum systems. */
  public interface Quorum extends Plugin {
    @Override
    default Slot slot() {
      return Slot.QUORUM;
    }

    /**
     * The name of the quorum system with these settings in a configuration; see {@link Quorums}.
     * Synod adds the {@link #settings} that it leaves out, so override this and {@link #with} only
     * for shorter names of parameters.
     */
    default String spec(Settings settings) {
      return name();
    }

    /** Adds the parameters of such a name to the settings; refuses unknown parameters. */
    default Settings with(Settings settings, Map<String, String> parameters) {
      if (parameters.isEmpty()) {
        return settings;
      }
      throw new IllegalArgumentException(
          "quorums '" + name() + "' take " + (settings().isEmpty() ? "no parameters"
              : "the parameters " + settings().stream().map(Setting::key).toList())
              + ", but there are " + parameters.keySet());
    }

    /**
     * Creates the system for these acceptors, in the order of ids. The settings have only the
     * plugin's own keys, with the values of the era. Synod refuses quorums that do not intersect.
     */
    QuorumSystem create(List<NodeId> acceptors, Settings settings);

    /** Creates the system for a configuration, if the roles of the members matter too. */
    default QuorumSystem create(Configuration configuration, Settings settings) {
      return create(configuration.acceptors(), settings);
    }
  }

  /** Makes the node's acceptor and the register over all acceptors. */
  public interface Register extends Plugin {
    @Override
    default Slot slot() {
      return Slot.REGISTER;
    }

    /** Whether votes survive a restart. */
    boolean stable();

    /**
     * Names the records and messages of the acceptor, with their meaning. Registers of one kind
     * use each other's stores and run in one cluster, so each must recover in phase 1 whatever the
     * others may have chosen. Return {@link io.synod.api.register.ShippedAcceptor#kind} if only the
     * proposer's side is yours. Keep the default if you add to the meaning of a promise or a vote.
     * Stores record the kind: a later version may replace the default, but no other value.
     */
    default String acceptorKind() {
      return name();
    }

    /** The acceptor of this node. */
    LocalAcceptor acceptor(NodeContext context, ConfigurationSource configurations);

    /** The proposer's side; {@code quorums} returns the quorum system of each era. */
    RoundBasedRegister register(
        NodeContext context, Function<Configuration, QuorumSystem> quorums);
  }

  /** Makes the proposer. */
  public interface Consensus extends Plugin {
    @Override
    default Slot slot() {
      return Slot.CONSENSUS;
    }

    /** The mode of era 0; empty if the proposer has only one mode and ignores the modes of eras. */
    default Optional<ConsensusMode> mode() {
      return Optional.empty();
    }

    /** Creates the proposer. It uses {@link #mode} in an era that names no mode. */
    RoundBasedConsensus create(
        NodeContext context, RoundBasedRegister register, ConfigurationSource configurations);
  }

  /** Makes the source of configurations. */
  public interface Reconfig extends Plugin {
    @Override
    default Slot slot() {
      return Slot.RECONFIG;
    }

    /**
     * Who decides the era after era 0. Empty if the sources can neither use a configuration master
     * nor hand over to one; checks then assume the log.
     */
    default Optional<Authority> authority() {
      return Optional.empty();
    }

    /** Creates a source that knows only era 0. */
    ConfigurationSource create(NodeContext context);

    /** Creates a source for which a separate group, the master, decides the eras. */
    default ConfigurationSource create(NodeContext context, CompareAndSetRegister master) {
      return create(context);
    }
  }

  /** Makes the election. */
  public interface Election extends Plugin {
    @Override
    default Slot slot() {
      return Slot.ELECTION;
    }

    /** The member that must be the leader, if there is one; the settings are valid. */
    default Optional<NodeId> fixedLeader(Settings settings) {
      return indispensable(settings);
    }

    /**
     * Whether a node leads only with the grants that {@link LeaderSupport#leases} asks for. Synod
     * then refuses configurations that must go on with fewer processes, and counts these grants in
     * the failures that a cluster tolerates.
     */
    default boolean needsLease() {
      return false;
    }

    /**
     * Creates the election; its members are those of era 0 until {@link WeakLeaderElection#members}
     * is called. Implement it: the default serves plugins of earlier releases.
     *
     * @param support returns what a leader needs under a configuration; refuses an invalid
     *     configuration
     */
    @SuppressWarnings("deprecation") // Only the default uses the old context.
    default WeakLeaderElection create(
        NodeContext context, Function<Configuration, LeaderSupport> support) {
      return create(LayerContext.of(context));
    }

    /** @deprecated Implement {@link #create(NodeContext, Function)}. */
    @Deprecated
    default WeakLeaderElection create(LayerContext context) {
      throw new UnsupportedOperationException(
          getClass().getName() + " must implement create(NodeContext, Function)");
    }

    /** @deprecated Implement {@link #fixedLeader}. */
    @Deprecated
    default Optional<NodeId> indispensable(Settings settings) {
      return Optional.empty();
    }
  }

  /** Makes total order broadcast. */
  public interface Broadcast extends Plugin {
    @Override
    default Slot slot() {
      return Slot.BROADCAST;
    }

    /** Creates the broadcast from the layers that it uses. */
    TotalOrderBroadcast create(
        NodeContext context, RoundBasedConsensus consensus, LocalAcceptor acceptor,
        ConfigurationSource configurations, Snapshots snapshots);
  }

  /** Opens passive acceptors. The name of the plugin is the scheme of their addresses. */
  public interface Passive extends Plugin {
    @Override
    default Slot slot() {
      return Slot.PASSIVE;
    }

    /** The error in an address; empty if there is none. Does not connect to it. */
    Optional<String> validationError(URI address);

    /**
     * The place that a valid address leads to: {@code host:port}, or the absolute path of a
     * directory or file. A node uses only places that its own configuration file allows.
     */
    String place(URI address);

    /**
     * How many bytes of votes such an acceptor can hold. All undecided commands must always fit. An
     * acceptor with less than 32 MiB can only be an auxiliary.
     */
    default long voteBytes() {
      return Long.MAX_VALUE;
    }

    /**
     * How many bytes of votes such an acceptor should hold as an auxiliary; at most
     * {@link #voteBytes}. The leader proposes no more, unless a single command needs more.
     */
    default long preferredVoteBytes() {
      return voteBytes();
    }

    /**
     * Whether its stores have a {@link PassiveAcceptorStore#note}. Only descriptions of a
     * configuration use this.
     */
    default boolean keepsNotes() {
      return false;
    }

    /**
     * What must hold for its stores beyond durability, each as "assumption: what depends on it".
     * Only descriptions of a configuration use this.
     */
    default List<String> assumptions() {
      return List.of();
    }

    /**
     * Opens the store; if it is empty, initializes it under {@code newIncarnation}. Refuses a store
     * that belongs to another cluster or member or has another format, and names it. May block, but
     * not without a time limit.
     *
     * @param codec for the calling thread, which is the only one to use the store
     */
    PassiveAcceptorStore open(URI address, PassiveClient use, MessageCodec codec, Settings settings)
        throws StorageException;

    /**
     * Like the other {@code open}; a node calls this one. A plugin that wraps another must pass it
     * on.
     *
     * @param threads runs each task at once on a thread of its own, for a test of the store that
     *     needs requests at the same time
     */
    default PassiveAcceptorStore open(
        URI address, PassiveClient use, MessageCodec codec, Settings settings, Executor threads)
        throws StorageException {
      return open(address, use, codec, settings);
    }
  }

  /**
   * The process that opens a passive acceptor, and the acceptor's name.
   *
   * @param process the process whose block is written
   * @param member the name of the acceptor in configurations
   * @param newIncarnation the incarnation of the store if it is created now
   */
  public record PassiveClient(
      String cluster, NodeId process, NodeId member, Incarnation newIncarnation) {}

  /** Opens stores. */
  public interface StoragePlugin extends Plugin {
    @Override
    default Slot slot() {
      return Slot.STORAGE;
    }

    /** Whether forced data survives the end of the process. */
    boolean durable();

    /**
     * Opens the store in {@code directory}; creates it under {@code newIncarnation} if there is
     * none. Refuses a directory that has other content, belongs to another node or cluster, is
     * locked or is not writable, and names it. May block.
     */
    Storage open(
        Path directory, String cluster, NodeId self, Incarnation newIncarnation,
        Settings settings) throws StorageException;

    /**
     * Opens snapshots without a store, for a replica of a host; empty if the plugin cannot, and so
     * cannot serve a host. The caller keeps others out of {@code directory}. A host has thousands
     * of them, so this must be quick, and must create no file or thread: the first snapshot creates
     * the directory, whose parent exists by then.
     */
    default Optional<SnapshotStore> openSnapshots(
        Path directory, StoreIdentity owner, Settings settings) throws StorageException {
      return Optional.empty();
    }

    /**
     * Tells by its name whether a file or directory, directly in the directory of a store, is a
     * part of the store. A conversion to another storage deletes these, and leaves the others where
     * they are. Empty if the plugin cannot tell: a conversion then deletes nothing, and moves
     * everything to a subdirectory.
     */
    default Optional<Predicate<String>> ownFiles() {
      return Optional.empty();
    }

    /**
     * The owner of the store in {@code directory}, if this plugin has made it; empty if not, or if
     * it cannot tell. Changes nothing; may block. With it, {@code synod log verify} needs no
     * configuration file.
     */
    default Optional<StoreIdentity> identify(Path directory) {
      return Optional.empty();
    }
  }

  /** Makes transports. */
  public interface TransportPlugin extends Plugin {
    @Override
    default Slot slot() {
      return Slot.TRANSPORT;
    }

    /**
     * Whether other machines can connect to a node. If so, a node without certificates refuses to
     * start at an address that is not a loopback address, unless {@code synod.security} allows it.
     */
    default boolean remote() {
      return true;
    }

    /**
     * How it keeps strangers out. {@link Transport} lists what TLS demands of it. A decorator
     * inherits this value, so it must secure any connection that it adds.
     */
    default Authentication authentication() {
      return Authentication.NONE;
    }

    /**
     * Creates the transport of a node, not yet started; {@code codecs} makes one codec for each
     * thread.
     */
    Transport node(LocalEndpoint endpoint, Supplier<MessageCodec> codecs, Settings settings,
        Log log);

    /** Creates the transport of a client. */
    ClientTransport client(String cluster, Supplier<MessageCodec> codecs, Settings settings);
  }

  /** The node that a transport belongs to, and its listening address. */
  public record LocalEndpoint(
      String cluster, NodeId self, Incarnation incarnation, PeerAddress listen) {}

  /** Receives the log lines of a transport, on any thread. */
  public interface Log {
    /** Logs something that an operator must act on, such as a refused connection. */
    void warn(String line);

    /** Logs something that explains later problems, such as an interrupted connection. */
    default void info(String line) {
      warn(line);
    }
  }
}
