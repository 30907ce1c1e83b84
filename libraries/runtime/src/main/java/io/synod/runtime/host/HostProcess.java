package io.synod.runtime.host;

import io.synod.api.effect.Clock;
import io.synod.api.effect.MessageHandler;
import io.synod.api.host.Host;
import io.synod.api.host.HostInfo;
import io.synod.api.message.HostMessage;
import io.synod.api.message.Message;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.model.Release;
import io.synod.api.node.Node;
import io.synod.api.node.NodeResources;
import io.synod.api.node.ProcessCounts;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Slot;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.NameClash;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.Transport;
import io.synod.api.transport.TransportException;
import io.synod.codec.ClusterLabel;
import io.synod.files.OsDisk;
import io.synod.host.HostContext;
import io.synod.host.HostCore;
import io.synod.host.HostSettings;
import io.synod.host.HostStoppedException;
import io.synod.host.ReplicaPlan;
import io.synod.host.Request;
import io.synod.host.ShapeRules;
import io.synod.host.StateRoom;
import io.synod.host.directory.Copy;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.HostEntry;
import io.synod.host.directory.Shape;
import io.synod.host.replica.Liveness;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.runtime.config.HeapShare;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.config.check.MemoryNeeds;
import io.synod.runtime.host.backup.Blocking;
import io.synod.runtime.host.store.HostStore;
import io.synod.runtime.node.HostedNode;
import io.synod.runtime.node.NodeStarter;
import io.synod.runtime.node.ReplicaProxy;
import io.synod.runtime.node.io.ListenAddress;
import io.synod.runtime.node.io.TransportNetwork;
import io.synod.runtime.node.loop.EventLoop;
import io.synod.runtime.node.loop.LoopTimers;
import io.synod.runtime.node.loop.SystemClock;
import io.synod.runtime.node.monitor.MachineSpace;
import io.synod.runtime.node.monitor.ProcessResources;
import io.synod.runtime.wiring.NodeLog;
import io.synod.security.SafeLog;
import io.synod.security.SecuredTransports;
import io.synod.serving.host.GroupFinder;
import io.synod.serving.host.HostClients;
import io.synod.serving.host.KnownGroups;
import io.synod.serving.space.QueueSpace;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Puts a {@link HostCore} into this process, and ends it. */
public final class HostProcess implements HostContext.Environment, EventLoop.Turn, MessageHandler {
  private static final SafeLog LOG = SafeLog.of("io.synod.host");
  private static final long HEAP_PER_COPY = 128 << 10;
  private static final long DRAIN_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final long CLOSE_SECONDS = 20;

  private final NodeConfig config;
  private final HostInputs inputs;
  private final Optional<String> lackOfMemory;
  private final Clock clock = new SystemClock();
  private final LoopTimers timers = new LoopTimers(clock);
  private final EventLoop loop;
  private final HostStore store;
  private final ReplicaParts parts;
  private final ClusterLabel label = new ClusterLabel();
  private final Transport transport;
  private final HostCore core;
  private final HostClients clients;
  private final HostClient client;
  private final AllGroups groups;
  private final ReplicaProxies proxies;
  private final KnownGroups known = new KnownGroups();
  /** Each replica that runs, with the stage of its end. */
  private final Map<HostedNode, CompletableFuture<Void>> replicas = new ConcurrentHashMap<>();
  private final OpenRequests requests = new OpenRequests();
  private final CompletableFuture<Void> booted = new CompletableFuture<>();
  private final CompletableFuture<Optional<Throwable>> done = new CompletableFuture<>();
  private volatile Liveness liveness = Liveness.UNKNOWN;
  private volatile Supplier<Optional<String>> port = Optional::empty;

  private HostProcess(NodeConfig config, HostInputs inputs, PeerAddress address, PeerAddress listen)
      throws StorageException {
    this.config = config;
    this.inputs = inputs;
    this.lackOfMemory = MemoryNeeds.ofThisProcess().warnings(config).stream().findFirst();
    this.client = new HostClient(config, address, inputs.executor());
    this.loop = new EventLoop("synod-" + config.node(), timers, 0);
    this.store =
        HostStore.open(config, new OsDisk(), config.get(HostSettings.JOURNAL_BYTES), this::fail);
    try {
      NodeLog log = new NodeLog(LOG, config.node());
      Incarnation incarnation = store.identity().incarnation();
      this.transport = SecuredTransports.node(
          config.module(Slot.TRANSPORT, Plugins.TransportPlugin.class),
          new Plugins.LocalEndpoint(config.cluster(), config.node(), incarnation, listen),
          label::codec, HeapShare.limited(config), log);
      int capacity = (int) Math.min(
          config.get(HostSettings.MAX_COPIES), Runtime.getRuntime().maxMemory() / HEAP_PER_COPY);
      this.core = new HostCore(new HostContext(
          new HostEntry.Profile(config.node(), incarnation.number(), address,
              config.get(HostSettings.ZONE), capacity, inputs.labels()).relaying()
              .running(Release.current())
              .having(Stream.of(Slot.values())
                  .flatMap(slot -> inputs.assembly().catalog().options(slot).values().stream())
                  .toList()),
          config.members(), store.own(), clock, timers, new SecureRandom(), log, config.settings(),
          this));
      this.parts = new ReplicaParts(config, inputs, store, client.access(), loop);
      parts.certificate().offeredTo(transport);
      this.proxies = newProxies();
      this.clients = newClients();
      this.groups = new AllGroups(this);
    } catch (RuntimeException | Error e) {
      store.close();
      throw e;
    }
  }

  /** Blocks until the host has read its journal and listens. Its replicas start afterwards. */
  public static Host start(HostInputs inputs)
      throws InvalidConfigurationException, StorageException, TransportException {
    NodeConfig config = inputs.assembly().config();
    PeerAddress address = HostChecks.address(config);
    config.warnings().forEach(LOG::warn);
    new InheritedKeys(config).warnings().forEach(LOG::warn);
    MemoryNeeds.ofThisProcess().warnings(config).forEach(LOG::warn);
    HostStore.refuseIfRetired(config); // its successor may have its port
    NodeStarter.warmUp();
    HostProcess host = new HostProcess(config, inputs, address, ListenAddress.free(config));
    host.run();
    return new HostHandle(host);
  }

  private void run() throws StorageException, TransportException {
    CompletableFuture<TransportException> notListening = new CompletableFuture<>();
    new Thread(done::join, "synod-" + config.node() + "-alive").start(); // the others are daemons
    loop.start(this, transport, () -> {
      core.recover();
      try {
        transport.start(loop.receiver(this, parts.queueBytes()), clients);
      } catch (TransportException e) {
        notListening.complete(e);
        loop.stop();
        return;
      }
      transport.listenToAll(true); // a new host introduces itself
      core.start();
      LOG.info("[{}] this host listens on {}, store {}{}", config.node(), transport.listening(),
          store.identity().incarnation(), store.fresh() ? " (new)" : "");
      booted.complete(null);
    }, this::ended);
    CompletableFuture.anyOf(booted, done).join();
    if (notListening.isDone()) {
      throw notListening.join();
    } else if (booted.isDone()) {
      parts.certificate().followUntil(done);
    } else if (done.join().orElseThrow() instanceof StorageException storage) {
      throw storage;
    } else {
      throw new IllegalStateException("the host could not start", done.join().orElseThrow());
    }
  }

  private void fail(StorageException cause) {
    loop.post(() -> {
      throw cause;
    });
  }

  /** Refuses new requests of the application, and blocks while its open ones end. */
  void drain() {
    client.close(DRAIN_NANOS);
    HostedNode.drain(replicas.keySet());
  }

  /** On the loop, after its last turn. */
  private void ended(Optional<Throwable> failure) {
    failure.filter(cause -> booted.isDone()).ifPresent(this::report);
    requests.failAll("the host " + config.node() + " has stopped");
    try {
      client.close();
      transport.close();
      groups.close();
      replicas.keySet().forEach(HostedNode::stop);
      CompletableFuture.allOf(replicas.values().toArray(CompletableFuture<?>[]::new))
          .get(CLOSE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException | RuntimeException e) {
      LOG.warn("[{}] closes without waiting for {} replicas, such as {}. Nothing that was"
          + " acknowledged is lost", config.node(), replicas.size(),
          replicas.keySet().stream().limit(3).toList(), e);
    } finally {
      try {
        proxies.close();
        store.close();
      } finally {
        done.complete(failure);
        parts.close();
      }
    }
  }

  private void report(Throwable cause) {
    if (cause instanceof HostStoppedException || cause instanceof StorageException) {
      LOG.error("[{}] stopped: {}", config.node(), cause.getMessage());
    } else {
      LOG.error("[{}] stopped: {}", config.node(),
          MemoryNeeds.advice(cause).orElseGet(cause::toString), cause);
    }
  }

  @Override
  public void send(NodeId host, HostMessage message) {
    transport.send(host, message);
  }

  @Override
  public void reach(Map<NodeId, PeerAddress> hosts) {
    transport.peers(hosts);
  }

  @Override
  public Optional<NameClash> nameClash(NodeId peer) {
    return transport.nameClash(peer);
  }

  @Override
  public void publish(Liveness hosts) {
    liveness = hosts;
    known.changed(hosts);
  }

  @Override
  public Liveness liveness() {
    return liveness;
  }

  @Override
  public void post(Runnable task) {
    loop.post(task::run);
  }

  @Override
  public <T> void survey(Supplier<T> work, Consumer<T> then) {
    CompletableFuture<T> result = CompletableFuture.supplyAsync(work, parts.surveys());
    result.whenComplete((value, failure) -> post(() -> then.accept(result.join())));
  }

  @Override
  public Duration longestPause() {
    return TransportNetwork.longestPause(config);
  }

  @Override
  public Duration idleTimeout() {
    return TransportNetwork.idleTimeout(config);
  }

  @Override
  public void reachesQuorum(String group, boolean reaches) {
    known.reachesQuorum(group, reaches);
  }

  @Override
  public void joined(ClusterId cluster) {
    label.set(cluster);
    client.joined(cluster);
    parts.counts().joined(cluster);
  }

  @Override
  public boolean isBusy() {
    return parts.pool().isCrowded();
  }

  @Override
  public Optional<String> shortage() {
    return MachineSpace
        .capacity(config.node(), parts.budget().disk(), parts.heap(), QueueSpace.ALL).shortage();
  }

  @Override
  public Optional<String> lostFiles() {
    return store.warning();
  }

  @Override
  public Optional<String> lackOfMemory() {
    return lackOfMemory;
  }

  @Override
  public boolean isDamaged() {
    return store.isDamaged();
  }

  @Override
  public Optional<String> shortageOfPort() {
    return port.get();
  }

  void watchPort(Supplier<Optional<String>> shortage) {
    port = shortage;
  }

  NodeResources resources() {
    return new ProcessResources(
        config.data(), parts.budget().disk().reserve(), parts.certificate()::end, parts.counts());
  }

  @Override
  public HostContext.Running start(ReplicaPlan plan) {
    Optional<ReplicaProxy> earlier = proxies.unloaded(plan.copy());
    ReplicaProxy proxy = earlier.orElseGet(() -> proxies.open(plan.group(), plan.copy()));
    HostedNode node = new HostedNode(plan, parts, proxy);
    replicas.put(node, new CompletableFuture<>());
    if (earlier.isEmpty()) {
      node.started().thenRun(() -> proxies.announce(plan.group(), proxy));
    }
    node.started().thenAcceptBoth(node.served(), (its, end) -> clients.ended(its.serving()));
    node.start(() -> replicas.remove(node).complete(null));
    return node;
  }

  @Override
  public StateRoom room() {
    return parts.states();
  }

  @Override
  public void staysUnloaded(GroupEntry group, Copy copy) {
    proxies.openUnloaded(group, copy);
  }

  @Override
  public void erase(long number, Runnable then) {
    parts.background().execute(() -> {
      proxies.end(number); // may run callbacks
      try {
        store.erase(number);
        parts.states().erased(number);
        then.run();
      } catch (StorageException e) {
        fail(e);
      }
    });
  }

  @Override
  public void changed(GroupEntry group) {
    known.changed(group);
    if (!group.isDeleted()) {
      rules(group.shape()); // so that they are loaded when a status needs them
    }
  }

  @Override
  public Optional<ShapeRules> rules(Shape shape) {
    return parts.configs().rules(shape, parts.background());
  }

  @Override
  public void changed(List<HostInfo> hosts) {
    known.changed(hosts);
    client.changed(hosts);
  }

  @Override
  public void defined(Map<String, String> constants) {
    known.defined(constants);
  }

  @Override
  public void relayed(NodeId from, byte[] call, Request<byte[]> answer) {
    groups.relay().answer(from, call).whenComplete((bytes, failure) -> {
      if (failure == null) {
        answer.done(bytes);
      } else {
        answer.failed(new IllegalStateException(Blocking.reason(failure)));
      }
    });
  }

  @Override
  public void onMessage(NodeId from, Message message) {
    core.onMessage(from, message);
  }

  @Override
  public void onDown(NodeId peer) {
    core.onDown(peer);
  }

  @Override
  public void endOfTurn() {
    transport.flush();
    parts.reviewBudget();
  }

  @Override
  public boolean pending() {
    return false;
  }

  @Override
  public void end() {
    if (booted.isDone()) {
      endOfTurn();
    }
  }

  NodeConfig config() {
    return config;
  }

  EventLoop loop() {
    return loop;
  }

  /** Only for the loop. */
  HostCore core() {
    return core;
  }

  ReplicaParts parts() {
    return parts;
  }

  private ReplicaProxies newProxies() {
    return new ReplicaProxies(new ReplicaProxy.Host(parts.callbacks(), client.access(), resources(),
        new AtomicLong(parts.queueBytes() / 2),
        config.settings().nanos(ReplicationSettings.REQUEST_TIMEOUT)),
        number -> post(() -> core.load(number)), inputs.onReplica(), parts.background());
  }

  private HostClients newClients() {
    GroupFinder finder = new GroupFinder(config.node(), known,
        group -> replica(group).thenApply(found -> found.map(HostedNode.Started::serving)),
        () -> ask(request -> core.administration().catchUp(request)),
        config.get(RuntimeSettings.ADVERTISE_MEMBERS),
        millis -> CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run));
    return new HostClients(config.node(), finder,
        HostClients.Limits.of(parts.queueBytes() / 2, Runtime.getRuntime().maxMemory()),
        System::nanoTime, new NodeLog(SafeLog.of("io.synod.host"), config.node()),
        parts.counts().via(ProcessCounts.Via.CLIENT));
  }

  AllGroups groups() {
    return groups;
  }

  KnownGroups known() {
    return known;
  }

  /** Completed at the very end, with the exception that has ended the host, if there was one. */
  CompletableFuture<Optional<Throwable>> done() {
    return done;
  }

  /** As {@link #replica}, but one that is unloaded stays so until it is used. */
  CompletionStage<Optional<Node>> node(String group) {
    Optional<Node> idle = known.entry(group).stream()
        .flatMap(entry -> entry.layout().copies().stream())
        .flatMap(copy -> proxies.unloaded(copy).stream()).findFirst().map(ReplicaProxy::handle);
    return idle.isPresent() ? CompletableFuture.completedStage(idle)
        : replica(group).thenApply(started -> started.map(HostedNode.Started::node));
  }

  /** The replica of that group, which is started if it waits. Completed on any loop. */
  CompletionStage<Optional<HostedNode.Started>> replica(String group) {
    return this.<Optional<HostContext.Running>>ask(request -> core.replica(group, request))
        .thenCompose(running -> running.isEmpty()
            ? CompletableFuture.completedFuture(Optional.empty())
            : ((HostedNode) running.get()).started().thenApply(Optional::of));
  }

  /** Runs a request on the loop. Completed there, or when the host has stopped. */
  <T> CompletionStage<T> ask(Consumer<Request<T>> body) {
    return requests.add(loop, body);
  }
}
