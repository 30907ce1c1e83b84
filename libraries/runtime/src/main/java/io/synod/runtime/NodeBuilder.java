package io.synod.runtime;

import com.google.inject.Binder;
import com.google.inject.Injector;
import com.google.inject.Module;
import com.google.inject.Provider;
import com.google.inject.ProvisionException;
import com.google.inject.Scopes;
import io.synod.api.abd.AbdNode;
import io.synod.api.memory.MemoryNode;
import io.synod.api.node.Health;
import io.synod.api.node.Node;
import io.synod.api.node.NodeObserver;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.TransportException;
import io.synod.replication.apply.UserCode;
import io.synod.replication.limits.SkippedCommand;
import io.synod.runtime.config.ApplicationTls;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.injection.ApplicationBindings;
import io.synod.runtime.node.BackupHeader;
import io.synod.runtime.node.BackupRestorer;
import io.synod.runtime.node.NodeStarter;
import io.synod.runtime.node.Starting;
import io.synod.runtime.node.StoppedNode;
import io.synod.runtime.wiring.HostAssembly;
import io.synod.runtime.wiring.NodeAssembly;
import io.synod.runtime.wiring.Overrides;
import io.synod.security.TlsManagers;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;

/**
 * Configures and starts nodes. Not for use by several threads at once. One builder can start
 * several nodes, one after the other.
 */
public final class NodeBuilder {
  private final Map<String, String> overrides = new LinkedHashMap<>();
  private final List<Setting<?>> more = new ArrayList<>();
  private ApplicationBindings bindings = ApplicationBindings.NONE;
  private Optional<Path> file = Optional.empty();
  private Optional<NodeConfig> resolved = Optional.empty();
  private Optional<Executor> executor = Optional.empty();
  private final List<NodeObserver> observers = new ArrayList<>();
  private ApplicationTls tls = new ApplicationTls(Optional.empty());
  private Supplier<Health> application = () -> Health.GOOD;
  private StateMachine machine;
  private Optional<Callable<? extends StateMachine>> imported = Optional.empty();

  NodeBuilder() {}

  private NodeBuilder(NodeBuilder other) {
    overrides.putAll(other.overrides);
    more.addAll(other.more);
    bindings = other.bindings;
    file = other.file;
    tls = other.tls;
    resolved = other.resolved;
    executor = other.executor;
    observers.addAll(other.observers);
    application = other.application;
    machine = other.machine;
    imported = other.imported;
  }

  /**
   * The configuration file; its name ends in .properties, .yaml, .yml or .json. Without a file, all
   * values come from the environment, from {@link #set} and from the defaults.
   */
  public NodeBuilder configuration(Path path) {
    file = Optional.of(path);
    return this;
  }

  /**
   * A configuration that was resolved before. The builder then ignores
   * {@link #configuration(Path)}, {@link #set} and {@link #settings}.
   */
  public NodeBuilder configuration(NodeConfig config) {
    resolved = Optional.of(config);
    return this;
  }

  /** Sets one key. This value has precedence over the file and the environment. */
  public NodeBuilder set(String key, String value) {
    overrides.put(key, value);
    return this;
  }

  /** Adds keys of the program that embeds the node, so that they may stand in the same file. */
  public NodeBuilder settings(List<Setting<?>> keys) {
    more.addAll(keys);
    return this;
  }

  /**
   * The state machine to replicate; required by {@link #start}. From then on only the node
   * may use it.
   */
  public NodeBuilder stateMachine(StateMachine replicated) {
    machine = Objects.requireNonNull(replicated, "stateMachine");
    return this;
  }

  /**
   * Founds the cluster with existing data. If this node would bootstrap a cluster, {@link #start}
   * first calls {@code filled} on the same thread, and stores the snapshot of the result durably as
   * the cluster's first one. The node's own state machine restores it. The other members start
   * empty, are added, and copy it.
   *
   * <p>Nothing is called or written if the data directory is not empty, if {@code synod.bootstrap}
   * is false, or if {@code synod.members} does not name this node. So every node may make this call
   * at every start. An import that fails leaves nothing. One that is killed is finished or repeated
   * by the next start, even if {@code synod.bootstrap} is false by then. Write false into the file,
   * and set {@code SYNOD_BOOTSTRAP=true} for the first start only: otherwise a founder that has
   * lost its disk imports again, unless a member calls it in time.
   *
   * <p>{@code start} refuses to import unless this node is the only one in {@code synod.members},
   * and keeps its log on disk. It also refuses if members of an existing cluster call this node.
   *
   * @param filled creates another state machine than that of the node, of the same kind, which has
   *     the data. A {@link io.synod.api.replication.DiskStateMachine} is opened in an empty
   *     directory, where it can load the data, and is closed after the snapshot
   */
  public NodeBuilder importState(Callable<? extends StateMachine> filled) {
    imported = Optional.of(filled);
    return this;
  }

  /**
   * The executor on which the node completes the stages that it returns, and so runs the callbacks
   * that are chained to them. All stages of one turn of the loop are one task. The node's loop
   * calls {@code execute}, which must not block. If nothing is chained to a stage, a thread that
   * blocks for it may get its answer without the executor.
   *
   * <p>Without this setting, one thread of the node completes the stages in order. If a callback
   * has not returned after 5 seconds, the node logs its stack trace, and another thread continues
   * with the others.
   */
  public NodeBuilder executor(Executor callers) {
    executor = Optional.of(callers);
    return this;
  }

  /**
   * Uses TLS with the application's managers instead of the files in {@code synod.keys}, which must
   * not be set. Of each array, the first manager for X.509 counts. The key manager must have a
   * certificate that names this node by a URI such as {@code synod:node:n1}. The node asks it about
   * every second, without a connection, so it may renew the certificate. The trust manager is asked
   * in each handshake. Both are called on several threads.
   *
   * @throws IllegalArgumentException if an array is null, or has no manager for X.509
   */
  public NodeBuilder tls(KeyManager[] keyManagers, TrustManager[] trustManagers) {
    tls = new ApplicationTls(Optional.of(TlsManagers.of(keyManagers, trustManagers)));
    return this;
  }

  /** Adds a receiver of the node's measurements, such as {@code io.synod.metrics.NodeMetrics}. */
  public NodeBuilder observer(NodeObserver receiver) {
    observers.add(receiver);
    return this;
  }

  /**
   * Adds Guice bindings. They serve two purposes:
   *
   * <ul>
   *   <li>A binding of a slot's interface in {@link Plugins} replaces the configured plugin, as in
   *       {@code bind(Plugins.Election.class).toInstance(mine)}. It counts as if the configuration
   *       named it: its keys are known, and it is checked and shown under its name. A decorator
   *       gets the replaced plugin with {@link Plugins#CONFIGURED}.
   *   <li>A plugin asks for objects with {@code @Inject} at a field or method, and gets them before
   *       the node opens its store. It needs no binding for a class whose constructor has {@code
   *       @Inject}. A binding that an installed plugin asks for is only that: it replaces nothing.
   * </ul>
   *
   * <p>The start refuses a binding that tries to replace another part of the node, such as its
   * clock or its {@code Storage}, and says what to do instead.
   */
  public NodeBuilder bindings(Module module) {
    bindings = bindings.module(module);
    return this;
  }

  /**
   * Uses this object in its slot, in the place of the configured plugin. It needs no file in
   * {@code META-INF/services}, and the configuration may name it but need not. It gets what it asks
   * for with {@code @Inject} before the node calls it. A plugin for passive acceptors serves the
   * addresses with its scheme. The start refuses plugins of two classes for another slot.
   */
  public NodeBuilder plugin(Plugin plugin) {
    bindings = bindings.plugin(plugin);
    return this;
  }

  /**
   * Makes the node's injector a child of the application's, so that plugins get the singletons of
   * the application. Its bindings count like those of {@link #bindings}.
   */
  public NodeBuilder parentInjector(Injector parent) {
    bindings = bindings.parent(parent);
    return this;
  }

  /**
   * A Guice module for the application's injector that binds {@link Node} as a singleton. The node
   * starts when Guice first needs it, with that injector as its {@linkplain #parentInjector
   * parent}; what {@link #start} throws is the cause of Guice's exception. The application closes
   * the node. Without {@link #stateMachine} it takes the binding of {@link StateMachine}. Later
   * calls of this builder do not change the module.
   */
  public Module nodeModule() {
    NodeBuilder fixed = new NodeBuilder(this);
    return binder -> {
      Provider<StateMachine> replicated =
          fixed.machine == null ? binder.getProvider(StateMachine.class) : () -> fixed.machine;
      fixed.bind(binder, Node.class, builder -> builder.stateMachine(replicated.get()).start());
    };
  }

  /** Like {@link #nodeModule}, for the {@link AbdNode} of {@link #startRegisters}. */
  public Module registersModule() {
    NodeBuilder fixed = new NodeBuilder(this);
    return binder -> fixed.bind(binder, AbdNode.class, NodeBuilder::startRegisters);
  }

  /**
   * Adds the health of the application to {@code /ready}, the status and the metrics of the admin
   * port, so that a process is not ready before its application is. The node itself ignores it.
   *
   * @param health asked on any thread, already during {@link #start}; must not block. If it throws,
   *     the process is not ready
   */
  public NodeBuilder applicationHealth(Supplier<Health> health) {
    Objects.requireNonNull(health, "health");
    application = () -> {
      try {
        return Objects.requireNonNull(health.get(), "the result is null");
      } catch (RuntimeException e) {
        return Health.failing(UserCode.threw("applicationHealth()", e));
      }
    };
    return this;
  }

  Optional<AdminLibrary.Port> adminPort(NodeConfig config) throws InvalidConfigurationException {
    return InstalledAdmin.portOf(config, application);
  }

  /**
   * Starts the node. Blocks until the node has replayed its journal and listens for connections. It
   * may not know a leader at that time: commands then wait, or are rejected as unavailable. With
   * {@code synod-admin} and {@code synod.admin.listen}, it has an admin port until it is closed.
   *
   * <p>If Spring or Guice is creating the node, and the replay waits for an object that they can
   * provide only afterwards, this returns before the end of the replay. Requests then wait for it.
   *
   * @throws InvalidConfigurationException with every error found
   * @throws StorageException when the store cannot be opened or read, also because the calling
   *     thread is interrupted, which it stays
   * @throws TransportException when the address is in use or cannot be bound
   */
  public Node start() throws InvalidConfigurationException, StorageException, TransportException {
    return StartFailures.explained(() -> begin(Runnable::run).awaitReplayIfPossible());
  }

  /** As {@link TwoStepStart#begin}. */
  Starting<Node> begin(Executor handOver)
      throws InvalidConfigurationException, StorageException, TransportException {
    Objects.requireNonNull(machine, "call stateMachine(…) before start()");
    NodeAssembly assembly = startable();
    NodeConfig config = assembly.config();
    if (config.variant().keepsRegisters()) {
      throw new InvalidConfigurationException(List.of(
          "synod.variant = abd keeps atomic registers and replicates no state machine: choose"
              + " another variant, or start the registers with startRegisters()"));
    }
    Optional<String> skip = SkippedCommand.errorAtNode(config.settings());
    if (skip.isPresent()) {
      throw new InvalidConfigurationException(List.of(skip.get()));
    }
    Optional<AdminLibrary.Port> admin = adminPort(config);
    List<NodeObserver> all = new ArrayList<>(observers);
    admin.ifPresent(port -> all.addAll(port.observersOfNode()));
    Starting<Node> starting =
        NodeStarter.start(assembly, machine, imported, executor, all, handOver);
    if (admin.isPresent()) {
      admin.get().serve(starting.node());
    }
    return starting;
  }

  /**
   * Starts a node of atomic registers ({@code synod.variant = abd}), which needs no state machine.
   * Blocks until the node has replayed its journal and listens for connections. Reads and writes
   * wait until quorums answer.
   *
   * @throws InvalidConfigurationException with every error found
   * @throws StorageException when the store cannot be opened or read
   * @throws TransportException when the address is in use or cannot be bound
   */
  public AbdNode startRegisters()
      throws InvalidConfigurationException, StorageException, TransportException {
    return StartFailures.explained(this::startAbd);
  }

  private AbdNode startAbd()
      throws InvalidConfigurationException, StorageException, TransportException {
    NodeAssembly assembly = startable();
    NodeConfig config = assembly.config();
    if (!config.variant().keepsRegisters()) {
      throw new InvalidConfigurationException(List.of("synod.variant = " + config.variant().name()
          + " replicates a state machine and keeps no atomic registers: choose abd"));
    }
    return NodeStarter.startAbd(assembly, executor);
  }

  /**
   * Writes the store of this node from a backup, as {@link BackupRestorer#restore} does, with the
   * plugins and bindings of this builder. Uses up the state machine: give the builder a new one
   * before {@link #start}.
   */
  public BackupHeader restore(InputStream backup)
      throws InvalidConfigurationException, StorageException {
    Objects.requireNonNull(machine, "call stateMachine(…) before restore()");
    return NodeStarter.restore(assembly(), machine, backup);
  }

  /**
   * Reads the whole store of this node, which must not run, to recover from the loss of a majority.
   * Blocks. Uses up the state machine, which must be of the kind that has written the store. A
   * superclass or subclass of the writer, or another subclass of its base, logs a warning.
   *
   * @throws StorageException if the store is missing, in use or damaged, or is an auxiliary's;
   *     if an unrelated class has written it, unless {@code synod.recover.written-by} names that;
   *     or if its state differed from that of a majority, unless {@code synod.recover.outvoted} is
   *     true
   */
  public StoppedNode readStopped() throws InvalidConfigurationException, StorageException {
    Objects.requireNonNull(machine, "call stateMachine(…) before readStopped()");
    return NodeStarter.readStopped(assembly(), machine);
  }

  /** @deprecated Use {@link #startRegisters}. */
  @Deprecated
  public MemoryNode startMemory()
      throws InvalidConfigurationException, StorageException, TransportException {
    return new MemoryNodeAdapter(startRegisters());
  }

  /** The keys and bindings of this builder, for a host. Later calls do not change them. */
  HostAssembly forHost() throws InvalidConfigurationException {
    HostAssembly host = new HostAssembly(new Overrides(bindings, List.copyOf(observers)),
        tls.in(Synod.catalog(more)), new ConfigurationInputs(file, overrides, System.getenv()));
    refuseExposure(host.config());
    return host;
  }

  private NodeAssembly assembly() throws InvalidConfigurationException {
    List<Object> received = new ArrayList<>(observers);
    Optional.ofNullable(machine).ifPresent(received::add);
    resolved.ifPresent(received::add);
    Overrides application = new Overrides(bindings, received);
    return resolved.isPresent() ? application.apply(tls.in(resolved.get())) : application.apply(
        tls.in(Synod.catalog(more)), new ConfigurationInputs(file, overrides, System.getenv()));
  }

  private NodeAssembly startable() throws InvalidConfigurationException {
    NodeAssembly assembly = assembly();
    refuseExposure(assembly.config());
    return assembly;
  }

  private static void refuseExposure(NodeConfig config) throws InvalidConfigurationException {
    Optional<String> exposure = config.exposure();
    if (exposure.isPresent()) {
      throw new InvalidConfigurationException(List.of(exposure.get()));
    }
  }

  private interface Start<N> {
    N of(NodeBuilder builder)
        throws InvalidConfigurationException, StorageException, TransportException;
  }

  private <N> void bind(Binder binder, Class<N> type, Start<N> start) {
    Provider<Injector> application = binder.getProvider(Injector.class);
    Provider<N> node = () -> {
      try {
        return start.of(
            new NodeBuilder(this).parentInjector(bindings.parent().orElseGet(application::get)));
      } catch (InvalidConfigurationException | StorageException | TransportException e) {
        throw new ProvisionException("the node cannot start: " + e.getMessage(), e);
      }
    };
    binder.bind(type).toProvider(node).in(Scopes.SINGLETON);
  }
}
