package io.synod.testkit.simulator.host;

import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.transport.PeerAddress;
import io.synod.host.ReplicaPlan;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.NodeProcess;
import io.synod.testkit.simulator.SimulatedSites;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.network.SimulatedTransport;
import io.synod.testkit.simulator.node.SimulatedMachine;
import io.synod.testkit.simulator.node.StopReason;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** One host with all its restarts. */
final class SimulatedHost extends SimulatedMachine {
  /** The operations on the disk in a collection of the journal, or in a removal. */
  private static final int HOUSEKEEPING_STEPS = 12;
  /** Too short for a disk that hangs. */
  private static final long LIMP = 3 * EventSimulator.SECOND;

  private final HostWorld world;
  private final HostDisk disk;
  private final SeededRandom random;
  /** Since its directory was last replaced. Only these groups can rely on an old copy. */
  private final Set<SimulatedGroup> votedIn = new LinkedHashSet<>();
  private SortedMap<NodeId, PeerAddress> founders;
  private PeerAddress address = HostWorld.address(id());
  private Optional<RunningHost> running = Optional.empty();
  private Content content = Content.SOUND;
  private int starts;
  private int startStepsToCrash = -1;
  private long turnCost;
  private boolean heapIsFull;
  private long starvedUntil;
  /** How the configuration file of the current run changes the variants; usually empty. */
  private Optional<UnaryOperator<Variant>> file = Optional.empty();

  /** What has happened to the directory. */
  enum Content {
    SOUND,
    /** It is damaged, or is an old copy that may pass for the latest one. */
    SPOILED,
    /** It is an old copy, and the master has recorded a later start. */
    OUTDATED
  }

  SimulatedHost(HostWorld world, int index, SortedMap<NodeId, PeerAddress> founders) {
    super(world.simulator, index, HostWorld.name(index));
    this.world = world;
    this.founders = founders;
    this.disk = new HostDisk(world, id().name());
    this.random = world.simulator.stream("host " + id());
    listen().close();
  }

  /** Hosts name their store and their cluster in heartbeats, and a new one introduces itself. */
  SimulatedTransport listen() {
    SimulatedTransport transport = new SimulatedTransport(
        world.network, index(), id(), Incarnation.FIRST_STORE, () -> ClusterId.NONE);
    transport.listenToAll(true);
    return transport;
  }

  /** Does nothing if it runs. */
  @Override
  public void start() {
    if (running.isEmpty()) {
      starts++;
      world.log(() -> id() + " starts");
      world.network.restarted(index());
      running = Optional.of(new RunningHost(world, this));
      running.get().crashAfter(startStepsToCrash, FaultKind.CRASH_AT_START);
      startStepsToCrash = -1;
      running.get().boot(world.simulator.stream("host " + id() + " start " + starts));
    }
  }

  /** Runs with another configuration file until it stops. */
  void restartWith(UnaryOperator<Variant> other) {
    crash();
    file = Optional.of(other);
    start();
  }

  /** The variant of a group with the keys of this host. */
  Variant configured(Variant variant) {
    return file.map(other -> other.apply(variant)).orElse(variant);
  }

  @Override
  protected void powerOff() {
    world.log(() -> id() + " is down");
    running.orElseThrow().crash();
    running = Optional.empty();
    file = Optional.empty();
    disk.crash();
  }

  @Override
  public boolean up() {
    return running.isPresent();
  }

  /** In the group that is always busy. */
  @Override
  public boolean leading() {
    return leads(HostOperator.name(0));
  }

  boolean leads(String group) {
    return replicas().stream().anyMatch(replica -> replica.group().id().name().equals(group)
        && replica.process().filter(NodeProcess::leading).isPresent());
  }

  /** Those that run. */
  List<RunningReplica> replicas() {
    return running.map(RunningHost::replicas).orElse(List.of());
  }

  @Override
  public void asNewIncarnation() {
    // An empty host needs no permission.
  }

  @Override
  public void crashAfter(int effects) {
    running.orElseThrow().crashAfter(effects, FaultKind.CRASH_AT_EFFECT);
  }

  @Override
  public void crashInStart(int steps) {
    startStepsToCrash = steps;
    world.hosts.get(random.nextInt(world.hosts.size())).running.ifPresent(
        other -> other.crashAfterCreation(random.nextLong(EventSimulator.SECOND / 5)));
  }

  /** Also while the journal is collected, or a replica is removed. */
  @Override
  public void crashAtSnapshot(int step) {
    running.orElseThrow().crashInHousekeeping(random.nextInt(HOUSEKEEPING_STEPS));
  }

  @Override
  public void pause(long nanos) {
    running.ifPresent(host -> host.loop().pause(nanos));
    replicas().forEach(replica -> replica.pause(nanos, true));
  }

  /** Until {@link #heal}. */
  void fillHeap() {
    heapIsFull = true;
  }

  /** Replicas that start within that time get no thread until it is over. */
  void starve(long nanos) {
    starvedUntil = world.simulator.now() + nanos;
  }

  void started(RunningReplica replica) {
    if (starvedUntil > world.simulator.now()) {
      replica.pause(starvedUntil - world.simulator.now(), false);
    }
  }

  Optional<String> fullHeap() {
    return heapIsFull ? Optional.of("the heap of " + id() + " is almost full") : Optional.empty();
  }

  /** Within that time, forces end only every few seconds. */
  void limp(long nanos) {
    if (nanos >= LIMP) {
      hang(LIMP - 100 * EventSimulator.MILLI);
      world.simulator.after(LIMP, () -> limp(nanos - LIMP));
    }
  }

  /** No force of the journal ends within that time. */
  void hang(long nanos) {
    world.log(() -> "the disk of " + id() + " hangs");
    disk.main().stall(nanos);
  }

  @Override
  public void turnCost(long nanos) {
    turnCost = nanos;
  }

  /** A loop of this host, or of one of its replicas. */
  SimulatedLoop newLoop(Consumer<Runnable> turns) {
    return new SimulatedLoop(world.simulator, world.pace, () -> turnCost, turns);
  }

  @Override
  public boolean submitBroken() {
    Optional<RunningReplica> any = random.shuffled(replicas()).stream()
        .filter(replica -> replica.machine().isPresent()).findFirst();
    any.ifPresent(RunningReplica::submitBroken);
    return any.isPresent();
  }

  @Override
  public void heal() {
    if (file.isPresent()) {
      crash();
    }
    turnCost = 0;
    speed().heal();
    heapIsFull = false;
    starvedUntil = 0;
    startStepsToCrash = -1;
    clock().rate(1.0);
    disk.heal();
    running.ifPresent(RunningHost::heal);
  }

  /** The host says that its directory must not be used, so the operator empties it. */
  void refusesToRun(String why) {
    world.log(() -> id() + " stops: " + why);
    stop(StopReason.DAMAGED);
    if (!isSpoiled()) {
      world.findings.violated("StopsOnlyForCause",
          "the directory of " + id() + " has all that was fsynced", "it stops: " + why);
    } else if (!votedIn.stream()
        .allMatch(group -> group.toleratesLossOf(disk.replicas().values()))) {
      world.log(() -> "the checks end: groups have come to rely on the rolled-back directory of "
          + id());
      world.findings.loseData();
    }
    spoil(Content.SPOILED);
  }

  /** Whether all groups survive the loss of what this host has now, or is about to start. */
  boolean mayLose() {
    return !isSpoiled() && !disk.replicas().isEmpty() && disk.replicas().values().stream()
        .allMatch(stored -> stored.group().toleratesLossOf(disk.replicas().values()))
        && world.groups.values().stream().noneMatch(group -> group.needsUnstartedFounderAt(id()));
  }

  /** The host is down, and its directory is about to change. */
  void spoil(Content now) {
    disk.replicas().values().forEach(stored -> stored.group().lost(stored.id()));
    content = now;
    votedIn.clear();
  }

  /** The only founder would found a second cluster, so it is given the names of the others. */
  void empty() {
    world.log(() -> id() + " is emptied");
    spoil(Content.SOUND);
    disk.wipe();
    if (founders.keySet().equals(Set.of(id()))) {
      founders = new TreeMap<>();
      world.hosts.stream().filter(other -> other != this)
          .forEach(other -> founders.put(other.id(), HostWorld.address(other.id())));
    }
  }

  /** Checks a replica that this host is about to start. */
  void starts(ReplicaPlan plan) {
    if (content == Content.OUTDATED && plan.group().usesMaster()) {
      world.findings.violated("OldHostRefused",
          "the placement service has recorded a start of " + id() + " that its directory lacks",
          "it starts its replica of " + plan.group().id());
    }
    world.master.starts(plan, disk.store());
  }

  void votesIn(SimulatedGroup group) {
    votedIn.add(group);
  }

  boolean isSpoiled() {
    return content != Content.SOUND;
  }

  Optional<RunningHost> running() {
    return running;
  }

  String zone() {
    return SimulatedSites.OF_HOSTS.at(index());
  }

  SortedMap<NodeId, PeerAddress> founders() {
    return founders;
  }

  /** Where it tells the others to call it. */
  PeerAddress address() {
    return address;
  }

  /** From its next start on, its file has these. */
  void configure(PeerAddress own, Map<NodeId, PeerAddress> members) {
    address = own;
    founders = new TreeMap<>(members);
  }

  HostDisk disk() {
    return disk;
  }

  NodeId name() {
    return id();
  }
}
