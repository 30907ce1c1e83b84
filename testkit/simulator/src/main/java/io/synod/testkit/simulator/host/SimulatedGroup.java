package io.synod.testkit.simulator.host;

import io.synod.api.host.GroupId;
import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.host.ReplicaPlan;
import io.synod.host.directory.Copy;
import io.synod.host.directory.GroupEntry;
import io.synod.reconfig.master.MasterState;
import io.synod.register.readlease.LeaseSettings;
import io.synod.testkit.oracle.Exemption;
import io.synod.testkit.oracle.MachineObserver;
import io.synod.testkit.oracle.MachineObservers;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.oracle.Observers;
import io.synod.testkit.oracle.Oracles;
import io.synod.testkit.oracle.Violation;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.ballot.OldCopyRejected;
import io.synod.testkit.oracle.history.BallotHistory;
import io.synod.testkit.oracle.history.PossibleConfigurations;
import io.synod.testkit.oracle.machine.DeadlinesKept;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.fault.ClocksSetWhileRunning;
import io.synod.testkit.simulator.machine.CheckedStateMachine;
import io.synod.testkit.simulator.machine.FarDeadline;
import io.synod.testkit.simulator.node.ChainUsed;
import io.synod.testkit.simulator.node.DiskParts;
import io.synod.testkit.simulator.node.FilesUsed;
import io.synod.testkit.simulator.node.SwapsUsed;
import io.synod.testkit.simulator.passive.SimulatedPassiveAcceptors;
import io.synod.testkit.simulator.workload.FirstApplications;
import io.synod.testkit.simulator.workload.LocalSubmitter;
import io.synod.testkit.simulator.workload.LogConsumer;
import io.synod.testkit.simulator.workload.Workload;
import io.synod.testkit.simulator.world.SimulatedClock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * One life of a group, with its clients and the oracles of a cluster. All replicas with this id
 * report to the same oracles, wherever and whenever they run, so a second history is a violation.
 */
final class SimulatedGroup implements ViolationReporter {
  private final HostWorld world;
  private final GroupEntry first;
  private final Variant variant;
  private final BallotHistory ledger;
  private final PossibleConfigurations eras;
  private final OldCopyRejected copies;
  private final FirstApplications firsts;
  private final Observer observer;
  private final MachineObserver machines;
  private final SimulatedPassiveAcceptors passives;
  private final Optional<Workload> workload;
  private final Optional<LogConsumer> consumer;
  private final LogHolders holders = new LogHolders();
  private final FarDeadline farDeadline = new FarDeadline();
  private final Map<NodeId, Integer> starts = new TreeMap<>();
  private final Map<NodeId, SimulatedClock> clocks = new TreeMap<>();
  private final Set<NodeId> auxiliaries = new TreeSet<>();
  private final Set<List<Object>> created = new HashSet<>();

  /** The replicas that have lost votes. */
  private final Set<NodeId> lost = new TreeSet<>();

  /** The stores with which some of them have begun again. An era can give these a vote. */
  private final Map<NodeId, Incarnation> renewed = new TreeMap<>();
  private final Map<NodeId, Copy> everyCopy = new LinkedHashMap<>();
  /** What each replica had applied that is unloaded now, by its number. */
  private final Map<Long, InstanceId> unloaded = new TreeMap<>();
  private boolean isInspected;
  private Optional<MasterState> register = Optional.empty();

  SimulatedGroup(HostWorld world, GroupEntry first) {
    this.world = world;
    this.first = first;
    this.variant = world.shapes.variant(first.shape());
    Configuration initial = world.shapes.initial(first);
    this.ledger = new BallotHistory(variant::quorums);
    this.eras = new PossibleConfigurations(initial);
    this.copies = new OldCopyRejected(this, () -> {
      world.log(() -> "the checks end: a rolled-back host has given a wrong answer in " + id());
      world.findings.loseData();
    });
    this.firsts = new FirstApplications(world.simulator);
    List<Observer> all = new ArrayList<>(List.of(firsts, copies, eras, holders));
    world.recorder(id()).ifPresent(recorder -> {
      all.add(0, recorder); // so that a violation is recorded after its cause
      ledger.onChosen(recorder);
    });
    first.founders().forEach(copy -> everyCopy.put(copy.id(), copy));
    all.addAll(Oracles.all(
        this, ledger, variant.quorums(initial), variant.settings(), variant.election().name()));
    boolean alone = VariantTraits.of(variant).mayLeadAlone() || world.run.changesVariant();
    if (alone) {
      all.add(new ClocksSetWhileRunning(clocks::get));
    }
    if (!first.isMaster()) { // it has no deadlines, and may have a single replica
      all.add(new DeadlinesKept(
          this, world.simulator::now, variant.settings().get(LeaseSettings.DRIFT), alone));
    }
    this.consumer = first.isMaster() || !world.run.hasConsumer()
        ? Optional.empty() : Optional.of(new LogConsumer(world.simulator, newEndpoints(), this));
    consumer.ifPresent(all::add);
    onDisk().ifPresent(any -> all.add(new FilesUsed(this)));
    all.add(new ChainUsed(this));
    all.add(new SwapsUsed(this, variant));
    this.observer = new Observers(all);
    world.simulator.whenClocksBreakBound(observer::clocksBreakBound);
    this.passives =
        new SimulatedPassiveAcceptors(world.simulator, observer, world.counts, variant.passive());
    this.machines = MachineObservers.oracles(this, world.application.model());
    List<GroupEndpoint> endpoints = newEndpoints();
    this.workload = first.isMaster() ? Optional.empty() : world.load.map(load -> new Workload(
        world.simulator, observer, endpoints, world.application, load,
        new GroupRoutes(world, this)));
  }

  @Override
  public void violated(String property, String one, String other) {
    world.findings.violated(property, "in the group " + id() + ", " + one, other);
  }

  @Override
  public void exempted(Exemption exemption) {
    world.findings.exempted(exemption);
  }

  @Override
  public void used(String feature) {
    world.findings.used(feature);
  }

  List<GroupEndpoint> newEndpoints() {
    return IntStream.range(0, first.shape().roles().size())
        .mapToObj(i -> new GroupEndpoint(world, this, i)).toList();
  }

  /** The master keeps its directory in the heap. */
  Optional<DiskParts> onDisk() {
    return world.run.onDisk().filter(any -> !first.isMaster());
  }

  /** The faults have ended. Each client sends its last requests. */
  void finish() {
    workload.ifPresent(Workload::finish);
    consumer.ifPresent(LogConsumer::stop);
    passives.heal();
  }

  /** A replica that is created again has lost its votes, and must not pass for the first one. */
  NodeRun nextRun(ReplicaPlan plan) {
    NodeId id = plan.copy().id();
    everyCopy.put(id, plan.copy());
    if (plan.fresh() && !created.add(List.of(id, plan.incarnation()))) {
      violated("OneHistory", id + " had the store " + plan.incarnation(),
          "it is created again, empty, under the same name and number");
    }
    if (plan.fresh() && lost.contains(id)) {
      renewed.put(id, plan.incarnation());
    }
    return new NodeRun(id, plan.incarnation(), starts.merge(id, 1, Integer::sum), true);
  }

  /** The clock of a replica that starts at a host with that one. */
  SimulatedClock clockOf(NodeRun run, SimulatedClock host) {
    clocks.put(run.node(), host.view());
    return clocks.get(run.node());
  }

  CheckedStateMachine machine(NodeRun run) {
    return new CheckedStateMachine(run, observer,
        world.program.map(own -> own.release(id().name(), run)).orElse(world.application),
        machines).with(farDeadline);
  }

  Map<Long, InstanceId> unloaded() {
    return unloaded;
  }

  /** From now on its replicas are not unloaded, because the last checks need their nodes. */
  void inspect() {
    isInspected = true;
  }

  void endInspection() {
    isInspected = false;
  }

  boolean isInspected() {
    return isInspected;
  }

  FarDeadline farDeadline() {
    return farDeadline;
  }

  /** An era that a replica asks for may be made after its crash. */
  CompareAndSetRegister watched(CompareAndSetRegister inner) {
    return (expected, update, then) -> {
      if (!Arrays.equals(expected, update)) {
        eras.masterAsked(MasterState.decode(update));
      }
      inner.compareAndSet(expected, update, then);
    };
  }

  /** The register of this group at the master has this value now. */
  void registered(MasterState now) {
    register.filter(before -> now.highest().before(before.highest())
        || now.eras().latestDecided().compareTo(before.eras().latestDecided()) < 0)
        .ifPresent(before -> violated("MasterForgetsNothing", "the placement service had the"
            + " ballot " + before.highest() + " and the era " + before.eras().latestDecided(),
            "it has " + now.highest() + " and " + now.eras().latestDecided()));
    if (!register.equals(Optional.of(now))) {
      register = Optional.of(now);
      observer.master(now);
    }
  }

  /** The directory has this entry now. */
  void changed(GroupEntry entry) {
    entry.layout().all().forEach(copy -> everyCopy.put(copy.id(), copy));
    entry.seats().stream().filter(seat -> seat.role() == Role.AUXILIARY).map(Seat::id)
        .forEach(auxiliaries::add);
    checkRegister(entry);
  }

  /** The copies that clients use: an auxiliary has no log, and so no answer. */
  List<Copy> serving() {
    return entry().stream().flatMap(entry -> entry.layout().all().stream())
        .filter(copy -> auxiliaries.isEmpty() || !auxiliaries.contains(copy.id())).toList();
  }

  /** Makes a client read under the lease at that host. */
  void leaseRead(NodeId host) {
    workload.ifPresent(
        clients -> endpointAt(host, first.shape().roles().size()).ifPresent(clients::leaseRead));
  }

  /** The program that submits commands at that host. */
  Optional<LocalSubmitter> submitterAt(NodeId host) {
    List<LocalSubmitter> all = submitters();
    return endpointAt(host, all.size()).map(all::get);
  }

  /** At least one for each copy that serves, also in a group that has grown or that moves. */
  List<LocalSubmitter> submitters() {
    return workload.map(clients -> {
      while (clients.submitters() < serving().size()) {
        clients.addSubmitter(new GroupEndpoint(world, this, clients.submitters()));
      }
      return IntStream.range(0, clients.submitters()).mapToObj(clients::submitter).toList();
    }).orElse(List.of());
  }

  private Optional<Integer> endpointAt(NodeId host, int endpoints) {
    List<NodeId> hosts = serving().stream().map(Copy::host).toList();
    return Optional.of(hosts.size() - 1 - hosts.indexOf(host))
        .filter(endpoint -> hosts.contains(host) && endpoint < endpoints);
  }

  /** The next leader reads each era from the complete one on, so their copies must stay. */
  void checkRegister(GroupEntry entry) {
    List<NodeId> kept = entry.layout().all().stream().map(Copy::id).toList();
    Optional<MasterState> open = register.filter(state -> !state.isClosed());
    open.ifPresent(state -> state.eras().configurations().forEach((era, members) -> {
      if (!entry.isDeleted() && !kept.containsAll(members.ids())) {
        violated("NamedCopyKept", "era " + era + " at the placement service names " + members.ids(),
            "the metadata has only " + kept);
      }
    }));
  }

  /** A host begins to remove that replica. */
  void removes(NodeId id) {
    if (entry().isPresent() && !lost.contains(id) && eras.active().ids().contains(id)) {
      violated("NeededCopyKept", id + " is a member of the active era " + eras.activeEra(),
          "its host removes it");
    }
  }

  /** Whether the group goes on, with all it has acknowledged, without those of these replicas. */
  boolean toleratesLossOf(Collection<HostDisk.Stored> replicas) {
    Set<NodeId> failed = new TreeSet<>(lost);
    failed.removeIf(this::votesAgain);
    replicas.stream().filter(stored -> stored.group() == this).map(HostDisk.Stored::id)
        .forEach(failed::add);
    return !first.isMaster() && entry().isEmpty() || isDoomed()
        || eras.isFounded() && eras.without(failed).stream().allMatch(each -> VariantTraits
            .of(variant).tolerance(each).tolerates(failed) && holders.remainWithout(each, failed));
  }

  /**
   * Whether the group has begun without its founder at that host, but will need it. That happens if
   * another host's file names an election that needs fewer members.
   */
  boolean needsUnstartedFounderAt(NodeId host) {
    return ledger.ballots() > 0 && entry().isPresent() && first.founders().stream()
        .filter(copy -> copy.host().equals(host)).map(Copy::id)
        .filter(id -> !starts.containsKey(id) && eras.active().ids().contains(id))
        .anyMatch(id -> !VariantTraits.of(variant).tolerance(eras.active()).tolerates(Set.of(id)));
  }

  /** An acceptor that has not reached the witness yet would wait for that one after a restart. */
  boolean canRestartWithout(NodeId gone) {
    Configuration active = eras.active();
    boolean areMarked = active.members().stream()
        .filter(member -> member.role() == Role.ACCEPTOR && !member.id().equals(gone))
        .allMatch(member -> active.passive().stream()
            .allMatch(witness -> copies.isKnownTo(member.id(), witness.id())));
    if (!areMarked) {
      exempted(Exemption.WITNESS_WITHOUT_MARK);
    }
    return areMarked;
  }

  private boolean votesAgain(NodeId id) {
    return eras.without(Set.of()).stream().allMatch(era -> era.member(id)
        .filter(member -> member.incarnation().equals(renewed.get(id))).isPresent());
  }

  void lost(NodeId id) {
    renewed.remove(id);
    lost.add(id);
  }

  /** A new group needs all its hosts once; otherwise its operator must delete it. */
  boolean isDoomed() {
    return !first.isMaster() && first.founders().stream()
        .filter(copy ->
            lost.contains(copy.id()) || world.host(copy.host()).disk().store() != copy.store())
        .anyMatch(copy -> ledger.ballots() == 0 || needsUnstartedFounderAt(copy.host()));
  }

  /** Checks the clients' history, and the final state of these replicas. */
  void ended(List<RunningReplica> replicas) {
    replicas.forEach(replica -> replica.machine().ifPresent(CheckedStateMachine::compareState));
    machines.ended();
    workload.ifPresent(clients -> clients.history().check(this, firsts));
    if (!replicas.isEmpty()) {
      observer.ended(replicas.stream().map(RunningReplica::state).toList());
    }
  }

  /** As the master has it; empty if it is deleted. */
  Optional<GroupEntry> entry() {
    return world.master.entries().group(id().name()).filter(entry -> entry.id().equals(id()));
  }

  GroupId id() {
    return first.id();
  }

  /** With the plugins that the directory wants now, and the authority of era 0. */
  Variant variant() {
    return entry().map(now -> world.shapes.variant(first.shape(), now.shape())).orElse(variant);
  }

  Observer observer() {
    return observer;
  }

  SimulatedPassiveAcceptors passives() {
    return passives;
  }

  OldCopyRejected copies() {
    return copies;
  }

  PossibleConfigurations eras() {
    return eras;
  }

  int elections() {
    return ledger.ballots();
  }

  /** Empty for the master. */
  Optional<Workload> workload() {
    return workload;
  }

  /** Whether the violation names this group, or one of its replicas. */
  boolean isNamedIn(Violation violation) {
    List<String> words = List.of((violation.first() + " " + violation.second()).split("[ ,;:]+"));
    return violation.toString().matches("(?s).*group " + Pattern.quote(id().toString()) + "[ ,].*")
        || everyCopy.keySet().stream().map(NodeId::name).anyMatch(words::contains);
  }

  GroupTrace.Focus focus() {
    return new GroupTrace.Focus(id(), variant.name(), List.copyOf(everyCopy.values()));
  }
}
