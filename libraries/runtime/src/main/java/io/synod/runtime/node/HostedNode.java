package io.synod.runtime.node;

import io.synod.api.effect.Clock;
import io.synod.api.effect.EventLog;
import io.synod.api.effect.Timers;
import io.synod.api.host.GroupId;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.node.ClusterAccess;
import io.synod.api.node.Node;
import io.synod.api.plugin.Slot;
import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.ForwardingJournal;
import io.synod.api.storage.ForwardingStorage;
import io.synod.api.storage.Journal;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.Transport;
import io.synod.callbacks.CallbackExecutor;
import io.synod.host.HostContext;
import io.synod.host.ReplicaPlan;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.ResolvedVariant;
import io.synod.host.replica.HostedReplica;
import io.synod.node.InHost;
import io.synod.replication.apply.ApplyFailedException;
import io.synod.replication.limits.SkippedCommand;
import io.synod.replication.machine.MachineCalls;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.node.io.Commons;
import io.synod.runtime.node.io.HostBudget;
import io.synod.runtime.node.io.NodeBudget;
import io.synod.runtime.node.loop.EventLoop;
import io.synod.runtime.node.loop.LoopPool;
import io.synod.runtime.node.loop.LoopTimers;
import io.synod.runtime.node.loop.MachineThread;
import io.synod.runtime.node.loop.SystemClock;
import io.synod.runtime.node.monitor.CertificateWatch;
import io.synod.runtime.node.monitor.Measurements;
import io.synod.runtime.node.monitor.ReplicaShare;
import io.synod.runtime.node.monitor.StateHeap;
import io.synod.runtime.node.request.CallerFutures;
import io.synod.runtime.wiring.AssembledNode;
import io.synod.runtime.wiring.NodeEnvironment;
import io.synod.runtime.wiring.ReplicaFactory;
import io.synod.security.PlainText;
import io.synod.security.SafeLog;
import io.synod.serving.LoopTask;
import io.synod.serving.host.ServingReplica;
import io.synod.serving.space.QueueSpace;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A node that is a replica in a host. It has the same parts as a single node, but the threads, the
 * journal and the connections of the host. All its code runs on its loop, also its creation.
 */
public final class HostedNode implements HostContext.Running, EventLoop.Turn {
  private static final SafeLog LOG = SafeLog.of("io.synod.node");
  /** Other replicas take over from one whose turn has lasted longer. */
  private static final long STUCK_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final ReplicaPlan plan;
  private final Parts parts;
  private final ReplicaProxy proxy;
  private final NodeThreads threads;
  private final HostedReplica replica;
  private final HostBudget.Part budget;
  private final Executor outlet;
  private final CompletableFuture<Started> started = new CompletableFuture<>();
  private final CompletableFuture<Void> served = new CompletableFuture<>();
  /** The turn, handle, node, shutdown and share are null until the node is created. */
  private volatile EventLoop.Turn turn;
  private volatile NodeHandle handle;
  private volatile boolean awaitsApplication;
  private LogNode node;
  private Shutdown shutdown;
  private ReplicaShare share;
  /** Null until the state is restored. */
  private volatile StateSizeTracker stateSize;
  private Measurements measurements = Measurements.NONE;
  private boolean isUnloaded;

  /** The node for the application, and its end for clients. */
  public record Started(GroupId group, Node node, ClientReceiver clients,
      BiFunction<Long, Duration, CompletionStage<Optional<byte[]>>> holdForBackup) {
    public ServingReplica serving() {
      return new ServingReplica(group, clients);
    }
  }

  /**
   * The configuration of a replica, and the factory that all replicas of its variant share.
   *
   * @param running what it runs in an era with that configuration
   */
  public record Composition(NodeConfig config, ReplicaFactory factory,
      Function<Configuration, ResolvedVariant> running) {}

  /** What the host provides. The methods that may block are called on the replica's loop. */
  public interface Parts {
    LoopPool pool();

    ClusterAccess client();

    CallbackExecutor callbacks();

    CertificateWatch certificate();

    HostBudget budget();

    StateHeap.OfHost states();

    Commons commons(ReplicaPlan plan, NodeBudget budget);

    /** The bytes that the replica has in the journal; may block. */
    long journalBytes(ReplicaPlan plan);

    /** The limit of the messages that wait for one replica. */
    long queueBytes();

    /** Whether a replica may log another warning now. */
    boolean mayWarn();

    /** May block. */
    Composition composition(ReplicaPlan plan) throws InvalidConfigurationException;

    /** May block. */
    Measurements measurements(ReplicaPlan plan);

    /** Takes the backup that a caller has given for the group of that replica, if one waits. */
    Optional<GroupBackup> backup(ReplicaPlan plan);

    /** The restored groups whose first replica is here, and is known not to have its backup. */
    Set<GroupId> unrestored();

    /** May block. */
    StateMachine machine(ReplicaPlan plan);

    /** Completes when the state machine may be called; may block. */
    CompletableFuture<?> machineMayStart(ReplicaPlan plan);

    /** Opens or creates the store of the replica; may block. */
    Storage storage(ReplicaPlan plan, NodeConfig config) throws StorageException;
  }

  /** Nothing runs before {@link #start}. */
  public HostedNode(ReplicaPlan plan, Parts parts, ReplicaProxy proxy) {
    this.proxy = proxy;
    this.plan = plan;
    this.parts = parts;
    Clock clock = new SystemClock();
    LoopTimers timers = new LoopTimers(clock);
    // Groups that recover wait for the placement service, so it must not queue behind them.
    EventLoop loop = plan.group().isMaster() ? new EventLoop(toString(), timers, 0)
        : new EventLoop(toString(), timers, parts.pool());
    this.outlet = plan.group().isMaster() ? Runnable::run : parts.pool().outlet();
    this.budget = parts.budget().join(plan.group().isMaster(), () -> loop.post(() -> {}));
    this.threads = new NodeThreads(clock, timers, loop, parts.callbacks(),
        new CallerFutures(parts.callbacks(), loop, budget.results()),
        plan.group().isMaster() ? new MachineThread(this + "-machine") : parts.pool().machine(),
        outlet, true);
    this.replica = new HostedReplica(plan.copy().id(), plan.link(), clock, timers,
        plan.group().isMaster() ? timers : parts.pool().rounds(loop, timers));
  }

  /** How {@code synod.replication.skip} names this generation of the group. */
  public static String skipName(GroupEntry group) {
    return SkippedCommand.group(group.id().name(), group.token());
  }

  /** Returns at once. {@code then} runs last, when the replica has closed everything. */
  public void start(Runnable then) {
    Transport network = new ReplicaTransport(replica, plan.link(), outlet);
    threads.loop().start(this, network, () -> boot(network), failure -> {
      ended(failure.map(cause -> cause instanceof ApplyFailedException failed
          ? failed.in(skipName(plan.group())) : cause));
      then.run();
    });
  }

  /** Refuses new commands at these replicas, and blocks for a few seconds while open ones end. */
  public static void drain(Collection<HostedNode> replicas) {
    Farewell.await(CompletableFuture.allOf(replicas.stream()
        .filter(each -> each.handle != null && !each.plan.group().isMaster())
        .map(each -> each.handle.drain(false)).toArray(CompletableFuture<?>[]::new)));
  }

  /** Completed on the replica's loop, or fails with the reason why it cannot start. */
  public CompletionStage<Started> started() {
    return started;
  }

  /**
   * Completed when the replica takes no more requests, because it or its state machine has ended.
   */
  public CompletionStage<Void> served() {
    return served;
  }

  private void boot(Transport network) throws StorageException {
    Composition composition;
    try {
      composition = parts.composition(plan);
    } catch (InvalidConfigurationException e) {
      throw new StorageException("its variant cannot be used at this host: " + e.getMessage());
    }
    NodeConfig config = composition.config();
    Commons commons = parts.commons(plan, budget.ofNode());
    share = new ReplicaShare(commons.counts());
    measurements = parts.measurements(plan).alsoFor(share);
    replica.watch(measurements::received);
    CompletableFuture<?> mayStart = parts.machineMayStart(plan);
    if (plan.beginsWithBackup()) {
      restore(composition, network, mayStart);
    }
    Layers layers = new Layers(plan.beginsWithBackup() ? plan.used() : plan, composition, network,
        replica.timers(), replica.register(plan.group().id()));
    StateMachine machine = parts.machine(plan);
    node = LogNode.open(GroupBackup.naming(machine, config), layers, machine,
        measurements, threads, parts.certificate(), commons);
    shutdown = new Shutdown(toString(), threads, node.resources());
    postponeMachine(mayStart);
    Runnable replayed = budget.replay(parts.journalBytes(plan));
    try {
      NodeStarter.boot(config, node, replay -> {});
    } finally {
      replayed.run();
    }
    replica.started(node.core(), config.modules().get(Slot.ELECTION),
        config.modules().get(Slot.BROADCAST), plan.group(), composition.running());
    share.follow(node.core());
    turn = node.turn(replica);
    handle = node.handle(shutdown,
        () -> GroupBackup.fits(config) ? replica.variant() : "",
        Optional.of(parts.client().group(plan.group().id().name())));
    node.whenRestored(() -> {
      stateSize = new StateSizeTracker(parts.states(), plan.copy().number(), node);
      proxy.loaded(handle);
      started.complete(new Started(plan.group().id(), proxy.handle(),
          proxy.watching(node.clients()),
          (backup, time) -> handle.holdForBackup(machine, backup, time)));
    });
  }

  private void postponeMachine(CompletableFuture<?> mayStart) {
    if (!mayStart.isDone() || mayStart.isCompletedExceptionally()) {
      MachineCalls calls = node.core().replication().calls();
      calls.postpone();
      awaitsApplication = true;
      EventLoop loop = threads.loop();
      mayStart.whenComplete((any, failure) -> loop.post(() -> {
        if (failure != null) {
          throw new IllegalStateException(
              "the stage of machinesStartAfter(…) has failed: " + failure, failure);
        }
        calls.open();
        awaitsApplication = false;
      }));
    }
  }

  private void restore(Composition composition, Transport network, CompletableFuture<?> mayStart)
      throws StorageException {
    NodeConfig config = composition.config();
    Optional<GroupBackup> backup = plan.needsBackup() ? parts.backup(plan) : Optional.empty();
    if (backup.isPresent()) {
      Timers never = (delayNanos, task) -> () -> {};
      parts.unrestored().add(plan.group().id());
      backup.get().write(plan.group().id(), config,
          new Layers(plan, composition, network, never, CompareAndSetRegister.NONE),
          () -> {
            mayStart.join(); // the group has no other replica yet, so there is nothing to vote on
            return parts.machine(plan);
          });
      parts.unrestored().remove(plan.group().id());
    } else {
      try (Storage storage = parts.storage(plan.used(), config)) {
        if (!GroupBackup.isWritten(plan.group().id(), storage)) {
          parts.unrestored().add(plan.group().id());
          throw new StorageException("the restore of " + plan.group().id().name() + " was"
              + " interrupted, so this replica has no state. Repeat the restore of all groups. Or,"
              + " unless another replica serves, delete the group with force, and restore it"
              + " again");
        }
      }
    }
  }

  private void ended(Optional<Throwable> failure) {
    budget.leave();
    parts.states().stopped(plan.copy().number());
    if (shutdown != null) {
      shutdown.ended(failure);
      share.leave();
    } else {
      failure.ifPresent(cause -> LOG.error("[{}] cannot start: {}", this, cause.toString(), cause));
      threads.close();
    }
    Throwable stop = new IllegalStateException("the replica " + this + " has stopped"
        + failure.map(cause -> ": " + cause).orElse(""), failure.orElse(null));
    started.completeExceptionally(stop);
    if (!isUnloaded || failure.isPresent()) {
      proxy.ended(failure.map(any -> stop));
    }
    served.complete(null);
    // A call that does not return must not run beside the next state machine of the group.
    (node == null ? CompletableFuture.<Void>completedStage(null) : node.machineClosed())
        .whenComplete((done, thrown) -> plan.link().ended(failure));
  }

  @Override
  public void closeMachine(Runnable then) {
    post(running -> running.closeMachine(() -> {
      started.completeExceptionally(
          new IllegalStateException("the replica " + this + " is replaced by a new one"));
      proxy.unloadIf(() -> true);
      proxy.ended(Optional.empty());
      served.complete(null);
      node.closeMachine();
      node.machineClosed().whenComplete((done, thrown) -> then.run());
    }));
  }

  @Override
  public boolean begin() {
    threads.callbacks().watchdog().whileBusy(threads.loop());
    replica.beginTurn();
    return true;
  }

  @Override
  public boolean pending() {
    return turn != null && turn.pending();
  }

  @Override
  public void end() throws StorageException {
    turn.end();
    share.update();
  }

  @Override
  public boolean offer(Consumer<HostedReplica> task, long bytes) {
    int weight = (int) Math.min(bytes + LoopTask.BASE_WEIGHT, 1 << 30);
    QueueSpace space = budget.messages();
    if (!space.take(weight)) {
      return false;
    }
    boolean added =
        threads.loop().offer(new Weighed(replica, task, weight, space), parts.queueBytes());
    if (!added) {
      space.release(weight);
    }
    return added;
  }

  private record Weighed(HostedReplica replica, Consumer<HostedReplica> task, int weight,
      QueueSpace space) implements LoopTask {
    @Override
    public void run() {
      space.release(weight);
      task.accept(replica);
    }
  }

  @Override
  public void post(Consumer<HostedReplica> task) {
    threads.loop().post(() -> task.accept(replica));
  }

  @Override
  public boolean awaitsApplication() {
    return awaitsApplication;
  }

  @Override
  public boolean isStuck() {
    return LoopPool.turnNanos(threads.loop()) >= STUCK_NANOS;
  }

  @Override
  public boolean isRestored() {
    return stateSize != null;
  }

  @Override
  public void weigh(Runnable then) {
    if (isRestored() && !node.isInUse()) {
      stateSize.weigh(() -> threads.loop().post(then::run)); // after the end of that call
    } else {
      then.run();
    }
  }

  @Override
  public boolean unload(long idleSinceNanos) {
    isUnloaded = started.isDone() && !proxy.wasUsedAfter(idleSinceNanos)
        && proxy.unloadIf(() -> !threads.loop().hasTasks() && !node.isInUse());
    if (isUnloaded) {
      stop();
    }
    return isUnloaded;
  }

  @Override
  public void stop() {
    threads.loop().stop();
  }

  @Override
  public String toString() {
    return plan.group().id().name() + " " + plan.copy().id();
  }

  /** Opens the store of the replica in the host, and calls the factory of its variant. */
  private final class Layers implements LogNode.Composer {
    private final ReplicaPlan store;
    private final Composition composition;
    private final Transport network;
    private final Timers timers;
    private final CompareAndSetRegister master;

    Layers(ReplicaPlan store, Composition composition, Transport network, Timers timers,
        CompareAndSetRegister master) {
      this.store = store;
      this.composition = composition;
      this.network = network;
      this.timers = timers;
      this.master = master;
    }

    @Override
    public AssembledNode compose(NodeEnvironment environment) throws StorageException {
      Storage storage = budget.counted(parts.storage(store, composition.config()));
      return composition.factory().compose(composition.config(),
          new HostedEnvironment(environment, timers, new Log(), master),
          new ForwardingStorage(storage, new SharedSyncs(storage.journal())), network);
    }

    @Override
    public boolean willAnswer(NodeId id) {
      return replica.willAnswer(id);
    }

    @Override
    public String howToSkip() {
      return "To skip it, write " + skipName(plan.group()) + ": before its position. ";
    }

    @Override
    public Optional<InHost> inHost() {
      return Optional.of(new InHost(plan.level(), parts.budget().comparisons(), replica.forNode()));
    }
  }

  /** A replica that starts or stops blocks for its fsync, which must not wait for other turns. */
  private final class SharedSyncs extends ForwardingJournal {
    SharedSyncs(Journal inner) {
      super(inner);
    }

    @Override
    public void sync(Journal.SyncListener listener) {
      if (turn == null || threads.loop().isStopping()) {
        inner.sync(listener);
      } else {
        outlet.execute(() -> inner.sync(listener));
      }
    }
  }

  /** Logs information only at debug level: the elections of thousands of groups are details. */
  private final class Log implements EventLog {
    @Override
    public void info(String line) {
      LOG.debug("[{}] {}", HostedNode.this, line);
    }

    @Override
    public void warn(String line) {
      warn(line, null);
    }

    @Override
    public void warn(String line, Throwable cause) {
      measurements.tell(observer -> observer.warned(PlainText.line(line)));
      if (!plan.group().isMaster() && !parts.mayWarn()) {
        info(line);
      } else if (cause == null) {
        LOG.warn("[{}] {}", HostedNode.this, line);
      } else {
        LOG.warn("[{}] {}", HostedNode.this, line, cause);
      }
    }
  }
}
