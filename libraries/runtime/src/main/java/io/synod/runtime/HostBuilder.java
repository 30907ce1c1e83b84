package io.synod.runtime;

import com.google.inject.Injector;
import com.google.inject.Module;
import io.synod.api.host.GroupId;
import io.synod.api.host.Host;
import io.synod.api.host.HostInfo;
import io.synod.api.node.Health;
import io.synod.api.node.Node;
import io.synod.api.node.NodeObserver;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Setting;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.TransportException;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.host.HostInputs;
import io.synod.runtime.host.HostProcess;
import io.synod.runtime.host.StoppedHosts;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;

/**
 * Configures and starts hosts, each of which runs many groups. Not for use by several threads at
 * once. A host reads the keys of a node: {@code synod.node} is its name, and {@code synod.members}
 * lists the first hosts. The other keys apply to all its groups, except those that concern
 * {@linkplain io.synod.api.plugin.KeyScope#ONE_LOG one particular log}.
 */
public final class HostBuilder {
  private static final int MAX_LABELS = 16;
  private static final int MAX_LABEL_BYTES = 1_024;

  private final NodeBuilder keys = new NodeBuilder();
  private final SortedMap<String, String> labels = new TreeMap<>();
  private final List<Function<GroupId, NodeObserver>> observers = new ArrayList<>();
  private Function<GroupId, StateMachine> machines;
  private Function<GroupId, ? extends CompletionStage<?>> machinesStartAfter =
      group -> CompletableFuture.completedFuture(null);
  private Optional<Executor> executor = Optional.empty();
  private BiConsumer<GroupId, Node> onReplica = (group, node) -> {};

  HostBuilder() {}

  /** As {@link NodeBuilder#configuration(Path)}. */
  public HostBuilder configuration(Path path) {
    keys.configuration(path);
    return this;
  }

  /** As {@link NodeBuilder#set}. */
  public HostBuilder set(String key, String value) {
    keys.set(key, value);
    return this;
  }

  /** As {@link NodeBuilder#settings}. */
  public HostBuilder settings(List<Setting<?>> more) {
    keys.settings(more);
    return this;
  }

  /** As {@link NodeBuilder#applicationHealth}. */
  public HostBuilder applicationHealth(Supplier<Health> health) {
    keys.applicationHealth(health);
    return this;
  }

  /** As {@link NodeBuilder#tls}. The certificate names this host as a node. */
  public HostBuilder tls(KeyManager[] keyManagers, TrustManager[] trustManagers) {
    keys.tls(keyManagers, trustManagers);
    return this;
  }

  /** As {@link NodeBuilder#plugin}. The object serves all groups, from several threads. */
  public HostBuilder plugin(Plugin plugin) {
    keys.plugin(plugin);
    return this;
  }

  /**
   * As {@link NodeBuilder#bindings}. All groups share one injector, so a singleton is built once
   * for the host. A decorator whose class is bound is built for each plugin that it has to wrap.
   */
  public HostBuilder bindings(Module module) {
    keys.bindings(module);
    return this;
  }

  /** As {@link NodeBuilder#parentInjector}. */
  public HostBuilder parentInjector(Injector parent) {
    keys.parentInjector(parent);
    return this;
  }

  /**
   * Adds one receiver for the measurements of all replicas at this host, except that of the master.
   * The calls for different groups overlap; {@link #observers} tells the groups apart.
   */
  public HostBuilder observer(NodeObserver receiver) {
    keys.observer(Objects.requireNonNull(receiver, "receiver"));
    return observers(group -> receiver);
  }

  /**
   * Adds a receiver of measurements for each replica. The factory is called like that of {@link
   * #machines}, and must not return null.
   */
  public HostBuilder observers(Function<GroupId, NodeObserver> factory) {
    observers.add(Objects.requireNonNull(factory, "factory"));
    return this;
  }

  /**
   * Makes a new, empty state machine for a replica of that group; required. It is called on several
   * threads, at each start of a replica, and must give the same kind of machine at all hosts. If it
   * throws, only that replica stops. Calls of a machine never overlap; its thread changes. A host
   * with more than {@code synod.host.max-quiescent} idle replicas, or with a short heap, drops some
   * of their machines. It asks for new ones when they are needed, and once after each start.
   * It asks for another machine of a group only after the last call of the earlier one has
   * returned, also if that was of a deleted group of this name.
   */
  public HostBuilder machines(Function<GroupId, StateMachine> factory) {
    machines = Objects.requireNonNull(factory, "factory");
    return this;
  }

  /**
   * Lets the state machine of a group start later, as when the objects that it needs do not exist
   * yet. The host still {@linkplain #machines makes it} at once, but calls it only when that stage
   * has completed. Meanwhile the replica votes and stores the log, logs no warning, and leaves the
   * leadership to others. It is not ready, and {@link Host#replica}, {@link #onReplica} and a
   * restore into the group wait. If the stage fails, the replica stops.
   *
   * @param stage is called like the factory of the machines, and must not block or return null
   */
  public HostBuilder machinesStartAfter(Function<GroupId, ? extends CompletionStage<?>> stage) {
    machinesStartAfter = Objects.requireNonNull(stage, "stage");
    return this;
  }

  /**
   * Tells the application of each replica here, so that it can add its listeners: when it has
   * started, or if it stays unloaded after a restart, at once. It is not told again when a replica
   * is loaded. Runs as a callback. {@link Node#stopped} completes when the replica has moved away.
   * A replica with a listener is never unloaded.
   */
  public HostBuilder onReplica(BiConsumer<GroupId, Node> listener) {
    onReplica = Objects.requireNonNull(listener, "listener");
    return this;
  }

  /** As {@link NodeBuilder#executor}. Without it, one thread runs the callbacks of all groups. */
  public HostBuilder executor(Executor callers) {
    executor = Optional.of(callers);
    return this;
  }

  /**
   * Tells the other hosts something about this one, such as the address of another port: see
   * {@link HostInfo#labels}. At most 16 labels, each of at most 1,024 bytes with its key.
   */
  public HostBuilder label(String key, String value) {
    if ((key + value).getBytes(StandardCharsets.UTF_8).length > MAX_LABEL_BYTES
        || labels.size() >= MAX_LABELS && !labels.containsKey(key)) {
      throw new IllegalArgumentException(
          "a host has at most " + MAX_LABELS + " labels of " + MAX_LABEL_BYTES + " bytes");
    }
    labels.put(key, Objects.requireNonNull(value, "value"));
    return this;
  }

  /**
   * Starts the host. Blocks until it has read its journal and listens for connections. Its replicas
   * start in the background, first those that get requests.
   *
   * @throws InvalidConfigurationException with every error found
   * @throws StorageException when the store cannot be opened or read
   * @throws TransportException when the address is in use or cannot be bound
   */
  public Host start() throws InvalidConfigurationException, StorageException, TransportException {
    return StartFailures.explained(this::startHost);
  }

  private Host startHost()
      throws InvalidConfigurationException, StorageException, TransportException {
    HostInputs inputs = inputs("start()");
    Optional<AdminLibrary.Port> admin = keys.adminPort(inputs.assembly().config());
    Host host = HostProcess.start(
        admin.map(port -> inputs.observedBy(port.observersOfHost()).labelled(port.labels()))
            .orElse(inputs));
    if (admin.isPresent()) {
      admin.get().serve(host);
    }
    return host;
  }

  /**
   * Opens the data directories of stopped hosts of one cluster, to recover their groups. Starts no
   * host. Give this builder the keys, plugins and state machines of any of those hosts. Blocks.
   *
   * @throws InvalidConfigurationException with every error found
   * @throws StorageException if a directory is in use, has a damaged journal, is not that of a
   *     host, or belongs to another cluster than the others
   */
  public StoppedHosts readStopped(List<Path> directories)
      throws InvalidConfigurationException, StorageException {
    return inputs("readStopped(…)").readStopped(directories);
  }

  private HostInputs inputs(String method) throws InvalidConfigurationException {
    Objects.requireNonNull(machines, "call machines(…) before " + method);
    return new HostInputs(keys.forHost(), machines, List.copyOf(observers), executor,
        new TreeMap<>(labels), onReplica, machinesStartAfter);
  }
}
