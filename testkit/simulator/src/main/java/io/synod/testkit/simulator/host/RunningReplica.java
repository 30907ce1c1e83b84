package io.synod.testkit.simulator.host;

import io.synod.api.message.Message;
import io.synod.api.message.StoreCheckMessage;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.StateMachine;
import io.synod.host.HostContext;
import io.synod.host.ReplicaPlan;
import io.synod.host.directory.Copy;
import io.synod.host.replica.HostedReplica;
import io.synod.node.InHost;
import io.synod.node.NodeCore;
import io.synod.node.Surroundings;
import io.synod.node.peers.OwnSpace;
import io.synod.node.peers.PeerNetwork;
import io.synod.node.store.StoreRefusedException;
import io.synod.replication.apply.ApplyFailedException;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.limits.SkippedCommand;
import io.synod.replication.log.LogPosition;
import io.synod.replication.machine.MachineRunner;
import io.synod.serving.gateway.ClientGateway;
import io.synod.serving.host.ServingReplica;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.ReplicaState;
import io.synod.testkit.simulator.AlteredParts;
import io.synod.testkit.simulator.NodeInputs;
import io.synod.testkit.simulator.NodeProcess;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.machine.BrokenCommand;
import io.synod.testkit.simulator.machine.CheckedStateMachine;
import io.synod.testkit.simulator.machine.MachineWithFiles;
import io.synod.testkit.simulator.node.Failures;
import io.synod.testkit.simulator.node.ReplicaRun;
import io.synod.testkit.simulator.node.SimulatedEffects;
import io.synod.testkit.simulator.node.SimulatedReplica;
import io.synod.testkit.simulator.node.SnapshotDriver;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SimulatedClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** One start of a replica: what {@code HostedNode} is in the runtime. */
final class RunningReplica implements HostContext.Running, SimulatedEffects.Outlet {
  private static final long STUCK = 2 * EventSimulator.SECOND;

  private final HostWorld world;
  private final RunningHost host;
  private final ReplicaPlan plan;
  private final SimulatedGroup group;
  private final HostDisk.Stored stored;
  private final Variant variant;
  private final NodeRun run;
  private final SimulatedClock clock;
  private final SimulatedLoop loop;
  private final HostedReplica replica;
  private final ReplicaHandles.Handle handle;
  private final Optional<CheckedStateMachine> machine;

  private final Map<Long, NodeId> peers = new HashMap<>();
  private boolean inOneTurn;
  private boolean isUnloaded;
  private Optional<RestartWatch> restart = Optional.empty();

  /** These are null until its first turn. */
  private ReplicaRecords records;

  private ReplicaRun own;
  private SimulatedReplica node;
  private NodeProcess process;
  private ClientGateway gateway;

  RunningReplica(HostWorld world, RunningHost host, ReplicaPlan plan) {
    this.world = world;
    this.host = host;
    this.plan = plan;
    this.group = world.group(plan.group());
    this.variant = host.machine()
        .configured(world.shapes.variant(plan.group().founding(), plan.shape()))
        .with(ReplicationSettings.SKIP, world.alteration.skipped(
            world.settings.with(ReplicationSettings.SKIP, host.machine().skipped()), skipName()));
    this.stored = host.disk().of(group, plan.copy());
    this.run = group.nextRun(plan);
    this.clock = group.clockOf(run, host.clock());
    this.loop = host.machine().newLoop(this::turn);
    this.replica = new HostedReplica(plan.copy().id(), plan.link(), host.clock(),
        loop.timers(host.clock()), loop.timers(host.clock()));
    this.handle = host.handles().forStart(plan.copy());
    this.machine = plan.master().isPresent() ? Optional.empty() : Optional.of(group.machine(run));
    group.unloaded().remove(plan.copy().number());
    group.observer().started(run);
    loop.post(() -> {
      try {
        boot();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }

  private void boot() throws IOException {
    records = new ReplicaRecords(host.storage().view(plan.copy().number(), stored.journal()));
    own = new ReplicaRun(run, records, world.codec, group.observer(), this, loop::post);
    AlteredParts parts = AlteredParts.of(variant, inputs(),
        sound -> world.alteration.replica(world.options.alteration().apply(sound), plan))
        .observed();
    PeerNetwork network = world.alteration.peers(new PeerNetwork() {
      @Override
      public boolean keepsStrangersOut() {
        return true;
      }

      @Override
      public boolean willAnswer(NodeId id) {
        boolean will = replica.willAnswer(id);
        restart.filter(watch -> !will).ifPresent(watch -> watch.excuse(id));
        return will;
      }
    });
    node = SimulatedReplica.of(variant, parts, Surroundings.none().with(network).with(heap())
        .with(own.effects().readJournal(task -> world.simulator.after(
            host.disk().main().background(0), () -> loop.post(task))))
        .with(new InHost(plan.level(), host.comparisons(), replica.forNode()))
        .with(machine.map(user -> host.machine().speed().runner(loop::post, user::calls))
            .orElse(MachineRunner.AT_ONCE)));
    process = parts.finished(node);
    own.runs(process);
    gateway = own.serveClients(node, world.simulator);
    records.replay(bytes -> own.recover(records.appended(), bytes));
    own.snapshots().replayed();
    process.start(plan.fresh());
    if (!plan.fresh()) {
      restart = Optional.of(
          new RestartWatch(group, run, node.layers().configurations().activeConfiguration().ids()));
    }
    replica.started(node.core(), variant.election(), variant.broadcast(), plan.group(),
        era -> world.shapes.running(plan.shape(), era));
    handle.replica.loaded(this);
  }

  private OwnSpace heap() {
    return new OwnSpace() {
      @Override
      public Optional<String> fullHeap() {
        return host.machine().fullHeap();
      }
    };
  }

  private NodeInputs inputs() throws IOException {
    EventSimulator simulator = world.simulator;
    NodeContext context = new NodeContext(run.node(), run.incarnation(),
        world.shapes.initial(plan.group()), own.effects(), clock, replica.timers(),
        simulator.stream("replica " + run), line -> world.log(() -> this + ": " + line),
        variant.settings());
    SnapshotDriver.Site site = new SnapshotDriver.Site(stored.snapshots(),
        (delay, turn) -> simulator.after(delay, () -> loop.post(turn)), this::snapshotCrashPoint,
        simulator.stream("files " + run), host.disk().main().space(run.node(), host.clock()::nanos),
        host.machine().logMemory(group.variant().settings(), run.number()));
    StateMachine state = plan.master().orElseGet(machine::orElseThrow);
    if (group.onDisk().isPresent()) {
      state = own.openFiles(
          site, group.onDisk().get(), new MachineWithFiles(machine.orElseThrow(), () -> false));
    } else {
      own.openSnapshots(site);
    }
    return own.inputs(context, state, group.watched(replica.register(plan.group().id())),
        group.passives(), loop::runs);
  }

  private void snapshotCrashPoint() {
    host.housekeeping();
    host.crashPoint();
  }

  private void turn(Runnable tasks) {
    host.guarded(this, () -> {
      try {
        replica.beginTurn();
        tasks.run();
        if (loop.runs()) {
          own.endTurn(replica);
          restart.ifPresent(watch -> watch.endOfTurn(process, replica::willAnswer));
          if (process.votes()) {
            world.host(host.name()).votesIn(group);
          }
        }
      } catch (StoreRefusedException refused) {
        end(Optional.of(refused));
        host.refused(this, refused);
      } catch (ApplyFailedException failed) {
        cannotApply(failed);
      }
    });
  }

  private void cannotApply(ApplyFailedException failed) {
    end(Optional.of(failed.in(skipName())));
    if (failed.getCause() instanceof BrokenCommand) {
      host.cannotApply(new SkippedCommand(skipName(), LogPosition.parse(failed.position())));
    } else {
      Failures.report(world.simulator, group, run, failed.getCause());
      host.machine().crash();
    }
  }

  private String skipName() {
    return SkippedCommand.group(plan.group().id().name(), plan.group().token());
  }

  void submitBroken() {
    loop.post(() -> BrokenCommand.submit(process.machine(), run.node(), group));
  }

  @Override
  public void leave(NodeId to, Message message) {
    own.sendToPassive(to, message);
    replica.address(to, message).ifPresent(out -> {
      if (out.host().equals(host.name())) { // it does not pass the network
        host.replica(out.to()).ifPresent(peer -> peer.received(run.node(), message));
      }
      plan.link().send(List.of(out));
    });
  }

  @Override
  public void durable(long position) {
    if (loop.runs()) {
      own.durable(position);
    }
  }

  @Override
  public void failed() {
    host.forceFailed();
  }

  /** The host passes a task for the message that it is just handling, if any. */
  @Override
  public boolean offer(Consumer<HostedReplica> task, long bytes) {
    host.arriving().ifPresent(arrived -> loop.post(() -> received(
        peers.computeIfAbsent(arrived.envelope().from(), from -> Copy.id(from, arrived.host())),
        arrived.envelope().message())));
    post(task);
    return true;
  }

  private void received(NodeId from, Message message) {
    group.observer().received(run, from, message);
    if (message instanceof StoreCheckMessage.Mark) {
      restart.ifPresent(watch -> watch.excuse(from));
    }
  }

  @Override
  public void post(Consumer<HostedReplica> task) {
    loop.post(() -> task.accept(replica));
  }

  @Override
  public boolean isStuck() {
    return inOneTurn && loop.pausedFor() >= STUCK;
  }

  /** Its host notices only a long turn, and not that it waits for a thread. */
  void pause(long nanos, boolean longTurn) {
    inOneTurn = longTurn;
    loop.pause(nanos);
  }

  @Override
  public boolean unload(long idleSinceNanos) {
    isUnloaded = !group.isInspected() && !handle.replica.wasUsedAfter(idleSinceNanos)
        && handle.replica.unloadIf(() -> !loop.hasTasks());
    if (isUnloaded) {
      handle.unloaded(this);
      world.log(() -> this + " is unloaded");
      group.unloaded().put(plan.copy().number(), process.applied());
      stop();
    }
    return isUnloaded;
  }

  boolean isUnloaded() {
    return isUnloaded;
  }

  @Override
  public void stop() {
    loop.post(() -> end(Optional.empty()));
  }

  private void end(Optional<Throwable> failure) {
    crash();
    records.close();
    host.clients().ended(serving());
    if (!isUnloaded || failure.isPresent()) {
      handle.replica.ended();
    }
    // It may start again, and a simulated start cannot block.
    if (isUnloaded || world.run.changesVariant()) {
      host.storage().reload(plan.copy().number(), () -> plan.link().ended(failure));
    } else {
      plan.link().ended(failure);
    }
  }

  void crash() {
    if (loop.runs()) {
      loop.end();
      group.observer().stopped(run);
    }
  }

  ServingReplica serving() {
    return new ServingReplica(group.id(), gateway);
  }

  boolean hosts(HostedReplica other) {
    return replica == other;
  }

  SimulatedLoop loop() {
    return loop;
  }

  SimulatedGroup group() {
    return group;
  }

  ReplicaPlan plan() {
    return plan;
  }

  NodeRun run() {
    return run;
  }

  /** Empty before its first turn, and after its end. */
  Optional<NodeProcess> process() {
    return Optional.ofNullable(process).filter(any -> loop.runs());
  }

  Optional<NodeCore> core() {
    return process().map(any -> node.core());
  }

  /** Empty in a replica of the master. */
  Optional<CheckedStateMachine> machine() {
    return machine;
  }

  ReplicaState state() {
    return new ReplicaState(run, process.applied(),
        machine.map(CheckedStateMachine::count).orElse(0L),
        machine.map(CheckedStateMachine::digest).orElse(0L));
  }

  @Override
  public String toString() {
    return plan.group().id().name() + " " + run;
  }
}
