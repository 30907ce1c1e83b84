package io.synod.testkit.simulator.node;

import io.synod.api.message.Labeled;
import io.synod.api.message.LinkMessage;
import io.synod.api.message.Message;
import io.synod.api.model.Configuration;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.StorageException;
import io.synod.node.NodeCore;
import io.synod.node.Surroundings;
import io.synod.node.store.StoreRefusedException;
import io.synod.reconfig.ChangeSettings;
import io.synod.replication.apply.ApplyFailedException;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.oracle.ReplicaState;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.NodeInputs;
import io.synod.testkit.simulator.NodeProcess;
import io.synod.testkit.simulator.disk.CorruptionFoundException;
import io.synod.testkit.simulator.disk.SimulatedDisk;
import io.synod.testkit.simulator.machine.BrokenCommand;
import io.synod.testkit.simulator.machine.CheckedStateMachine;
import io.synod.testkit.simulator.machine.MachineWithFiles;
import io.synod.testkit.simulator.network.Addresses;
import io.synod.testkit.simulator.network.SimulatedNetwork;
import io.synod.testkit.simulator.network.SimulatedTransport;
import io.synod.testkit.simulator.world.CrashSignal;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import io.synod.testkit.simulator.world.SimulatedTimers;
import io.synod.testkit.simulator.world.TraceHash;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * One node with all its restarts. A turn consists of one event, messages of the node to itself
 * until there are none, and the end of the turn; then an fsync is requested and messages are sent.
 * A busy or paused node processes all events that have arrived meanwhile in one turn afterwards.
 */
public final class SimulatedNode extends SimulatedMachine
    implements SimulatedEffects.Outlet, Endpoint {
  /** More than a snapshot or a copy takes. */
  private static final int FILE_STEPS = 60;

  private final ClusterSpec spec;
  private final EventSimulator simulator;
  private final SimulatedDisk disk;
  private final SimulatedNetwork network;
  private final Observer observer;
  private final NodeLoop loop;
  private final SeededRandom pace;
  private ReplicaRun replica;
  private NodeProcess process;
  private SimulatedTransport transport;
  private CheckedStateMachine machine;
  private Optional<ClientPort> clientPort = Optional.empty();
  private NodeRun nodeRun;
  private NodeRun firstRun;
  /** The configuration file of the current run; null if it is the usual one. */
  private OtherFile file;
  private int starts;
  private boolean newIncarnation;
  private boolean starting;
  private boolean hasStoredSettings;
  private int startStepsToCrash = -1;
  private int snapshotStepsToCrash = -1;
  private Optional<DiskParts> onDisk = Optional.empty();
  private boolean stateFails;
  private boolean hasList = true;

  public SimulatedNode(ClusterSpec spec, int index, SimulatedNetwork network, SimulatedDisk disk) {
    super(spec.simulator(), index, spec.ids().get(index));
    this.spec = spec;
    this.simulator = spec.simulator();
    this.network = network;
    this.disk = disk;
    this.observer = spec.observer();
    this.pace = simulator.stream("pace " + id());
    this.loop = new NodeLoop(simulator, pace, this::turn);
    listen();
    transport.close();
  }

  /** From the next start on, the state is on disk. */
  public void keepOnDisk(DiskParts parts) {
    onDisk = Optional.of(parts);
  }

  /**
   * From the next start on, the node knows no members, unless it is a founder. Returns whether it
   * has forgotten them.
   */
  public boolean forgetList() {
    hasList = spec.initialConfiguration().member(id()).isPresent();
    return !hasList;
  }

  @Override
  public boolean up() {
    return process != null;
  }

  /** Whether it is paused, or events wait for their turn. */
  public boolean busy() {
    return loop.busy();
  }

  @Override
  public boolean leading() {
    return process != null && process.leading();
  }

  /** Whether it is running and its acceptor answers. */
  public boolean votes() {
    return process != null && process.votes();
  }

  /** Whether that configuration gives a vote to the store with which it has started last. */
  public boolean isNamedBy(Configuration era) {
    return era.votes(
        id(), nodeRun.incarnation(), nodeRun.incarnation().equals(firstRun.incarnation()));
  }

  /** Whether it trusts that node as the leader. The node must be running. */
  public boolean trusts(NodeId leader) {
    return process.leader().filter(leader::equals).isPresent();
  }

  /** The last applied instance. The node must be running. */
  public long applied() {
    return process.applied().number();
  }

  public SimulatedDisk disk() {
    return disk;
  }

  @Override
  public int starts() {
    return starts;
  }

  /** Whether it knows of no pending change of members. */
  public boolean changesNothing() {
    return eras().latestDecided().equals(eras().active());
  }

  /** Whether it gives an initial member time to meet the others. The node must be running. */
  public boolean awaitsFounders() {
    return process instanceof SimulatedReplica.Altered
        && core().members().automatic().awaitsFounders();
  }

  public KnownConfigurations eras() {
    return process.eras();
  }

  /** The current run; null if the node is down. */
  public NodeProcess process() {
    return process;
  }

  @Override
  public ReplicatedStateMachine machine() {
    return process.machine();
  }

  @Override
  public void start() {
    start(null);
  }

  /** Starts this once with another configuration file; with the usual one if that is null. */
  public void start(OtherFile other) {
    file = other;
    starts++;
    boolean fresh = disk.open();
    nodeRun = new NodeRun(id(), disk.incarnation(), starts, spec.processes().stable());
    firstRun = firstRun == null ? nodeRun : firstRun;
    simulator.trace(TraceHash.mix(starts, index()));
    network.restarted(index());
    observer.started(nodeRun);
    replica = new ReplicaRun(nodeRun, disk, spec.codec(), observer, this, this::event);
    machine = spec.machines().apply(nodeRun);
    loop.endPause();
    replica.openSnapshots(site(nodeRun)); // also needed if the files do not open
    StateMachine state = machine;
    Optional<IOException> unopened = Optional.empty();
    try {
      state = onDisk.isEmpty() ? machine : replica.openFiles(
          site(nodeRun), onDisk.get(), new MachineWithFiles(machine, () -> stateFails));
    } catch (IOException e) {
      unopened = Optional.of(e);
    }
    listen();
    process = create(other == null ? spec.processes() : other.processes(), inputs(state));
    replica.runs(process);
    if (process instanceof SimulatedReplica.Altered node) {
      clientPort = Optional.of(new ClientPort(replica.serveClients(node.replica(), simulator)));
    }
    effects().crashAfter(startStepsToCrash, FaultKind.CRASH_AT_START);
    startStepsToCrash = -1;
    starting = true;
    hasStoredSettings = false;
    unopened.ifPresentOrElse(
        e -> failed(new UncheckedIOException(e)), () -> loop.run(() -> takePart(fresh)));
    starting = false;
  }

  /** Empty if it is down, or has no log. */
  public Optional<ClientPort> clientPort() {
    return clientPort.filter(port -> up());
  }

  private void listen() {
    transport = new SimulatedTransport(network, index(), id(), disk.incarnation(),
        () -> process.cluster());
  }

  private NodeProcess create(NodeProcess.Factory factory, NodeInputs inputs) {
    if (factory instanceof SimulatedReplica.Composer composer) {
      return composer.create(inputs, Surroundings.none().with(transport)
          .with(speed().runner(task -> later(inputs.run(), 0, task), machine::calls))
          .with(effects().readJournal(task -> later(inputs.run(), disk.background(0), task))));
    }
    transport.reach(spec.ids().stream().collect(Collectors.toMap(peer -> peer, Addresses::of)));
    return factory.create(inputs);
  }

  /** The core of the current run. The node must have a log. */
  public NodeCore core() {
    return ((SimulatedReplica.Altered) process).replica().core();
  }

  public ProtocolStack layers() {
    return ((SimulatedReplica.Altered) process).replica().layers();
  }

  /** Makes and restores its backups. */
  public Backups backups() {
    return new Backups(spec, this, onDisk);
  }

  SnapshotDriver snapshots() {
    return replica.snapshots();
  }

  public SimulatedTransport transport() {
    return transport;
  }

  private void takePart(boolean fresh) {
    try {
      long[] position = {disk.oldest()};
      disk.replay(bytes -> recover(position[0]++, bytes));
      snapshots().replayed();
    } catch (StorageException e) {
      throw new UncheckedIOException(e);
    }
    if (file != null && !hasStoredSettings) {
      crash(); // the crash has taken the record, so the store cannot know better
    } else if (file != null && file.refused()) {
      mustBeRefused(fresh);
    } else {
      process.start(fresh);
    }
  }

  private void mustBeRefused(boolean fresh) {
    try {
      process.start(fresh);
    } catch (StoreRefusedException refused) {
      if (!effects().hasPersisted()) {
        crash();
        return;
      }
    }
    spec.reporter().violated("OtherSettingsRefused",
        id() + " was started with another register or source of configurations",
        "it has written to its store");
  }

  private NodeInputs inputs(StateMachine state) {
    NodeRun own = nodeRun;
    BooleanSupplier isAlive = () -> own == nodeRun && process != null;
    Configuration initial =
        file == null ? spec.initialConfiguration() : file.eraZero(spec.initialConfiguration());
    Settings settings = (file == null ? spec.settings() : file.settings())
        .with(ReplicationSettings.SKIP, skipped())
        .with(ReplicationSettings.NEW_INCARNATION, newIncarnation);
    if (!hasList) {
      initial = OtherFile.eraZeroWithoutList(id(), initial);
      settings = settings.with(ChangeSettings.BOOTSTRAP, false);
    }
    SimulatedTimers timers = new SimulatedTimers(simulator, clock(), isAlive, this::timerFired);
    NodeContext context = new NodeContext(
        id(), own.incarnation(), initial, effects(), clock(), timers,
        simulator.stream("node " + id() + " start " + starts), line -> {}, settings);
    return replica.inputs(context, state,
        spec.master().cell((delay, turn) -> later(own, delay, turn)), spec.passives(), isAlive);
  }

  private SnapshotDriver.Site site(NodeRun own) {
    return new SnapshotDriver.Site(disk, (delay, turn) -> later(own, delay, turn),
        this::snapshotCrashPoint, simulator.stream("files " + id() + " start " + starts),
        disk.space(id(), clock()::nanos), logMemory(spec.settings(), starts));
  }

  private void recover(long position, ByteBuffer bytes) {
    effects().crashPoint();
    DurableRecord record = replica.recover(position, bytes);
    hasStoredSettings |= record instanceof DurableRecord.StoredSetting setting
        && setting.key().equals(Slot.RECONFIG.key());
  }

  DurableRecord decodeRecord(ByteBuffer bytes) {
    return SimulatedEffects.decode(spec.codec(), bytes);
  }

  @Override
  protected void powerOff() {
    simulator.trace(TraceHash.mix(index(), simulator.now()));
    process = null;
    transport.close();
    loop.clear();
    clientPort.ifPresent(ClientPort::end);
    snapshotStepsToCrash = -1;
    stateFails = false;
    disk.crash();
    observer.stopped(nodeRun);
  }

  /** The effects of the current run, in which a crash can be planned. */
  public SimulatedEffects effects() {
    return replica.effects();
  }

  @Override
  public void crashAfter(int steps) {
    effects().crashAfter(steps);
  }

  @Override
  public void crashInStart(int steps) {
    startStepsToCrash = steps;
  }

  /**
   * Plans a crash immediately before (0) or after (1) a snapshot becomes the newest. With the state
   * on disk, it comes at any of the next operations on files, or as an I/O error in a command.
   */
  @Override
  public void crashAtSnapshot(int step) {
    snapshotStepsToCrash = onDisk.isPresent() ? pace.nextInt(FILE_STEPS) : step;
    stateFails = onDisk.isPresent() && pace.nextInt(4) == 0;
  }

  private void snapshotCrashPoint() {
    if (snapshotStepsToCrash >= 0 && snapshotStepsToCrash-- == 0) {
      throw new CrashSignal(FaultKind.CRASH_AT_SNAPSHOT);
    }
  }

  @Override
  public void asNewIncarnation() {
    newIncarnation = true;
  }

  @Override
  public void pause(long nanos) {
    loop.pause(nanos);
  }

  @Override
  public void turnCost(long nanos) {
    loop.turnCost(nanos);
  }

  @Override
  public void heal() {
    if (file != null) {
      crash();
    }
    loop.turnCost(0);
    speed().heal();
    loop.endPause();
    clock().rate(1.0);
    disk.heal();
    startStepsToCrash = -1;
    snapshotStepsToCrash = -1;
    stateFails = false;
    if (process != null) {
      effects().crashAfter(-1);
      simulator.after(0, loop::drain);
    }
  }

  /** Bytes of a peer have arrived. */
  public void arrived(NodeId from, byte[] bytes) {
    if (process == null) {
      simulator.observer().lost(
          spec.ids().indexOf(from), index(), Labeled.contentOf(network.decode(bytes)), "down");
      return;
    }
    event(() -> replica.take(from, Labeled.receivedBy(process.cluster(), network.decode(bytes))));
  }

  /** The oracles of this cluster must not take these bytes for those of a peer. */
  public void arrivedFromOutside(NodeId from, byte[] bytes) {
    event(() ->
        process.onMessage(from, Labeled.receivedBy(process.cluster(), network.decode(bytes))));
  }

  /** A part of a message of that peer has arrived. */
  public void partArrived(NodeId from) {
    event(() -> process.onMessage(from, new LinkMessage.Arriving()));
  }

  /** The connections with that peer have closed, and a new one was refused. */
  public void refusedBy(NodeId peer) {
    event(() -> process.onDown(peer));
  }

  /** Runs {@code event} as a turn, at once or as soon as the node is free. */
  @Override
  public void event(Runnable event) {
    if (process != null) {
      loop.post(event);
    }
  }

  private void turn(Runnable events) {
    guarded(() -> {
      events.run();
      endTurn();
    });
  }

  /** The node stops if this fails, as a process does. */
  private void guarded(Runnable step) {
    try {
      step.run();
    } catch (CrashSignal planned) {
      crashAsPlanned(planned.kind());
    } catch (StoreRefusedException refused) {
      stop(refused.isOldCopy() ? StopReason.OLD_COPY : StopReason.REFUSED);
    } catch (ApplyFailedException failed) {
      cannotApply(failed);
    } catch (UncheckedIOException broken) {
      failed(broken);
    } catch (RuntimeException | Error broken) {
      Failures.report(simulator, spec.reporter(), nodeRun, broken);
      stop(StopReason.CRASHED); // the run ends, unless data was lost and its replicas contradict
    }
  }

  private void cannotApply(ApplyFailedException failed) {
    if (failed.getCause() instanceof BrokenCommand) {
      stopAt(failed.position());
    } else if (stateFails && failed.getCause() instanceof UncheckedIOException) {
      crashAsPlanned(FaultKind.CRASH_AT_SNAPSHOT);
    } else {
      Failures.report(simulator, spec.reporter(), nodeRun, failed.getCause());
      crash();
    }
  }

  @Override
  public boolean submitBroken() {
    event(() -> BrokenCommand.submit(machine(), id(), spec.reporter()));
    return up();
  }

  /** As in the runtime, every error of the storage stops the node. */
  private void failed(UncheckedIOException broken) {
    if (broken.getCause() instanceof CorruptionFoundException && starting) {
      stop(StopReason.DAMAGED);
    } else if (broken.getCause() instanceof StorageException) {
      stop(StopReason.STORAGE_FAILED);
    } else {
      Failures.report(simulator, spec.reporter(), nodeRun, broken);
      crash();
    }
  }

  private void endTurn() {
    if (process == null) {
      return;
    }
    try {
      replica.endTurn(process);
    } catch (StorageException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void leave(NodeId to, Message message) {
    if (spec.ids().contains(to) || transport.addressOf(to).isPresent()) {
      transmit(to, message, false);
    } else {
      replica.sendToPassive(to, message);
    }
  }

  @Override
  public void leaveAhead(NodeId to, Message message) {
    transmit(to, message, true);
  }

  private void transmit(NodeId to, Message message, boolean ahead) {
    boolean wanted = !(process instanceof SimulatedReplica.Altered) || core().peers().sendsTo(to);
    if (!(wanted && transport.send(to, message, ahead)) && spec.ids().contains(to)) {
      simulator.observer().lost(index(), spec.ids().indexOf(to), message, "no connection");
    }
  }

  private void timerFired(Runnable timer) {
    simulator.trace(index());
    event(timer);
  }

  private void later(NodeRun own, long delay, Runnable turn) {
    simulator.after(delay, () -> {
      if (own == nodeRun) {
        event(turn);
      }
    });
  }

  @Override
  public void durable(long position) {
    guarded(() -> replica.durable(position));
  }

  @Override
  public void failed() {
    stop(StopReason.STORAGE_FAILED);
  }

  /** Compares the state of its machine with those of other replicas. */
  public void compareState() {
    machine.compareState();
  }

  /** As {@link CheckedStateMachine#showOtherState}, until the next start. */
  public void showOtherState(boolean other) {
    machine.showOtherState(other);
  }

  /** The state of the replica, for comparison. */
  public ReplicaState replica() {
    return new ReplicaState(nodeRun, process.applied(), machine.count(), machine.digest());
  }
}
