package io.synod.testkit.simulator.host;

import io.synod.api.host.HostInfo;
import io.synod.api.message.HostMessage;
import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.FixedLimit;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.NameClash;
import io.synod.api.transport.PeerAddress;
import io.synod.host.HostContext;
import io.synod.host.HostCore;
import io.synod.host.HostStoppedException;
import io.synod.host.ReplicaPlan;
import io.synod.host.ShapeRules;
import io.synod.host.StateRoom;
import io.synod.host.directory.Copy;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.HostEntry;
import io.synod.host.directory.Shape;
import io.synod.host.replica.Liveness;
import io.synod.node.store.StoreRefusedException;
import io.synod.replication.limits.SkippedCommand;
import io.synod.replication.verify.ComparisonBudget;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.network.SimulatedTransport;
import io.synod.testkit.simulator.node.Failures;
import io.synod.testkit.simulator.world.CrashSignal;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SimulatedClock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** One start of a host: what {@code HostProcess} is in the runtime. */
final class RunningHost implements HostContext.Environment {
  private static final int CAPACITY = 10_000;

  /** A host that has found an old copy stops within this time, also with a slow disk. */
  private static final long STOPPING = 15 * EventSimulator.SECOND;

  /** Long enough for the metadata to change meanwhile. */
  private static final long SURVEY = 20 * EventSimulator.MILLI;

  private final HostWorld world;
  private final SimulatedHost host;
  private final SimulatedLoop loop;
  private final ComparisonBudget comparisons;
  private final HostGateway clients;
  private final ReplicaHandles handles;
  private final StateRoom room;
  private final OneMachine machines;
  private final SortedMap<Long, RunningReplica> replicas = new TreeMap<>();
  private final SimulatedTransport transport;
  private Optional<Arrived> arriving = Optional.empty();
  private Liveness liveness = Liveness.UNKNOWN;
  private int stepsToCrash = -1;
  private FaultKind crashKind = FaultKind.CRASH_AT_EFFECT;
  private int stepsInHousekeeping = -1;
  private long afterCreation = -1;

  /** Both are null before {@link #boot}. */
  private HostStorage storage;

  private HostCore core;

  /** A message of a replica at that host. */
  record Arrived(NodeId host, HostMessage.Envelope envelope) {}

  /** Code of the host. */
  interface Task {
    void run() throws StorageException;
  }

  RunningHost(HostWorld world, SimulatedHost host) {
    this.world = world;
    this.host = host;
    this.comparisons = new ComparisonBudget(host.clock()::nanos);
    this.transport = host.listen();
    this.loop = host.newLoop(tasks -> guarded(tasks::run));
    this.machines = new OneMachine(world);
    this.clients = new HostGateway(world, this);
    this.handles = new ReplicaHandles(world, this);
    this.room = world.settings.get(FixedLimit.TIMES_LEAST) == 0 ? StateRoom.UNLIMITED
        : new CrampedHeap(world.simulator.stream("heap " + name() + " " + world.simulator.now()));
  }

  ComparisonBudget comparisons() {
    return comparisons;
  }

  void boot(RandomGenerator random) {
    guarded(() -> {
      long store = disk().store();
      storage = new HostStorage(world, this, disk());
      HostEntry.Profile profile = new HostEntry.Profile(
          name(), store, host.address(), host.zone(), CAPACITY, new TreeMap<>());
      core = new HostCore(
          new HostContext(profile, host.founders(), storage.own(), clock(), loop.timers(clock()),
              random, line -> world.log(() -> name() + ": " + line), world.settings,
              world.alteration.environment(this, store)),
          world.master::watched);
      core.recover();
      core.start();
    });
  }

  void guarded(Task task) {
    guarded(name(), task);
  }

  /** Runs code of this start, unless it is over. The host stops if that fails. */
  void guarded(Object who, Task task) {
    if (!loop.runs()) {
      return;
    }
    try {
      task.run();
      machines.check();
    } catch (CrashSignal planned) {
      host.crashAsPlanned(planned.kind());
    } catch (StorageException | HostStoppedException refusal) {
      host.refusesToRun(refusal.getMessage());
    } catch (RuntimeException | Error broken) {
      if (!(broken.getCause() instanceof StorageException && disk().main().isLimited())) {
        Failures.report(world.simulator, world.findings, who, broken);
      }
      host.crash();
    }
  }

  void forceFailed() {
    if (loop.runs()) {
      host.crash();
    }
  }

  /** A replica has stopped by itself, which only an old copy permits. */
  void refused(RunningReplica replica, StoreRefusedException why) {
    world.log(() -> replica + " stops: " + why.getMessage());
    if (!why.isOldCopy() || !host.isSpoiled()) {
      world.findings.violated("StopsOnlyForCause", "the directory of " + name() + " is not rolled"
          + " back",
          replica + " has stopped: " + why.getMessage());
    }
    world.simulator.after(STOPPING, () -> {
      if (loop.runs()) {
        world.findings.violated("OldHostStops", replica + " has found that it is rolled back",
            name() + ", whose replicas share one journal, still runs");
      }
    });
  }

  /** A replica has stopped at that command. The operator notices it, and restarts the host. */
  void cannotApply(SkippedCommand command) {
    world.log(() -> name() + " cannot apply " + command);
    world.simulator.after(world.pace.exponential(EventSimulator.SECOND),
        () -> guarded(() -> host.stopAt(command.toString())));
  }

  /** Plans a crash so many operations on the disk from now. */
  void crashAfter(int steps, FaultKind kind) {
    crashKind = kind;
    stepsToCrash = steps;
    stepsInHousekeeping = -1;
  }

  /** The same, but counts from the next collection or removal on. */
  void crashInHousekeeping(int steps) {
    stepsInHousekeeping = steps;
  }

  /** Plans a crash so long after it next creates a replica, and before that is forced. */
  void crashAfterCreation(long nanos) {
    afterCreation = nanos;
  }

  void heal() {
    crashAfter(-1, crashKind);
    afterCreation = -1;
  }

  void housekeeping() {
    if (stepsInHousekeeping >= 0) {
      crashAfter(stepsInHousekeeping, FaultKind.CRASH_AT_SNAPSHOT);
    }
  }

  void crashPoint() {
    if (stepsToCrash >= 0 && stepsToCrash-- == 0) {
      throw new CrashSignal(crashKind);
    }
  }

  void crash() {
    loop.end();
    clients.port().end();
    transport.close();
    replicas.values().forEach(RunningReplica::crash);
  }

  void arrived(NodeId from, Message message) {
    loop.post(() -> {
      if (message instanceof HostMessage.Envelope envelope) {
        arriving = Optional.of(new Arrived(from, envelope));
      }
      core.onMessage(from, message);
      arriving = Optional.empty();
    });
  }

  Optional<Arrived> arriving() {
    return arriving;
  }

  /** Runs a task on the loop of the host. */
  void ask(Consumer<HostCore> task) {
    loop.post(() -> task.accept(core));
  }

  @Override
  public void send(NodeId to, HostMessage message) {
    if (transport.addressOf(to).isPresent()) {
      world.sent(host, to, message);
      transport.send(to, message, false);
    }
  }

  @Override
  public void reach(Map<NodeId, PeerAddress> hosts) {
    transport.reach(hosts);
  }

  @Override
  public Optional<NameClash> nameClash(NodeId peer) {
    return transport.nameClash(peer);
  }

  @Override
  public Optional<String> shortage() {
    return disk().main().isAlmostFull() ? Optional.of("the disk is almost full") : host.fullHeap();
  }

  @Override
  public StateRoom room() {
    return room;
  }

  @Override
  public void publish(Liveness hosts) {
    liveness = hosts;
    clients.known().changed(hosts);
  }

  @Override
  public Liveness liveness() {
    return liveness;
  }

  @Override
  public void post(Runnable task) {
    loop.post(task);
  }

  @Override
  public <T> void survey(Supplier<T> work, Consumer<T> then) {
    world.simulator.after(SURVEY, () -> post(() -> then.accept(work.get())));
  }

  @Override
  public Optional<ShapeRules> rules(Shape shape) {
    return world.shapes.rulesOf(shape);
  }

  @Override
  public HostContext.Running start(ReplicaPlan plan) {
    host.starts(plan);
    if (disk().damaged().contains(plan.copy().number())) {
      return DamagedReplicas.failedStart(plan);
    }
    machines.starts(plan, replicas());
    if (plan.fresh() && afterCreation >= 0) {
      disk().main().stall(afterCreation + 1);
      world.simulator.after(
          afterCreation, () -> guarded(() -> host.crashAsPlanned(FaultKind.CRASH_AT_START)));
    }
    RunningReplica replica = new RunningReplica(world, this, plan);
    replicas.put(plan.copy().number(), replica);
    host.started(replica);
    return replica;
  }

  @Override
  public void staysUnloaded(GroupEntry group, Copy copy) {
    handles.forStart(copy).replica.unloadIf(() -> true);
  }

  ReplicaHandles handles() {
    return handles;
  }

  @Override
  public void erase(long number, Runnable then) {
    handles.end(number);
    replica(number).ifPresent(running -> world.findings.violated("StoppedBeforeRemoval",
        running + " still runs", name() + " removes its records"));
    Optional.ofNullable(disk().replicas().get(number)).ifPresent(stored -> {
      world.log(() -> name() + " removes " + stored.id());
      stored.group().removes(stored.id());
    });
    storage.erase(number, then);
  }

  @Override
  public void changed(GroupEntry group) {
    clients.known().changed(group);
  }

  @Override
  public void changed(List<HostInfo> hosts) {
    clients.known().changed(hosts);
  }

  HostGateway clients() {
    return clients;
  }

  /** Empty unless it runs. */
  Optional<RunningReplica> replica(long number) {
    return Optional.ofNullable(replicas.get(number)).filter(replica -> replica.loop().runs());
  }

  /** Those that run. */
  List<RunningReplica> replicas() {
    return replicas.values().stream().filter(replica -> replica.loop().runs()).toList();
  }

  SimulatedHost machine() {
    return host;
  }

  SimulatedLoop loop() {
    return loop;
  }

  NodeId name() {
    return host.name();
  }

  HostDisk disk() {
    return host.disk();
  }

  HostStorage storage() {
    return storage;
  }

  SimulatedClock clock() {
    return host.clock();
  }
}
