package io.synod.testkit.simulator.run;

import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.Settings;
import io.synod.election.omega.OmegaPlugin;
import io.synod.node.leader.LeaderPreference;
import io.synod.quorum.ToleratedFailures;
import io.synod.reconfig.master.MasterSettings;
import io.synod.register.proposer.RegisterSettings;
import io.synod.register.readlease.LeaseSettings;
import io.synod.testkit.oracle.MachineObserver;
import io.synod.testkit.oracle.MachineObservers;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.oracle.Observers;
import io.synod.testkit.oracle.Oracles;
import io.synod.testkit.oracle.ballot.OldCopyRejected;
import io.synod.testkit.oracle.era.AutomationUndoesOnlyItsOwn;
import io.synod.testkit.oracle.era.AuxiliaryStaysSmall;
import io.synod.testkit.oracle.history.BallotHistory;
import io.synod.testkit.oracle.history.PossibleConfigurations;
import io.synod.testkit.oracle.layer.LeaderDecidesInTime;
import io.synod.testkit.oracle.machine.DeadlinesKept;
import io.synod.testkit.simulator.ClusterSizes;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.NodeProcess;
import io.synod.testkit.simulator.SimulatedProgram;
import io.synod.testkit.simulator.SimulatedSites;
import io.synod.testkit.simulator.SimulationOptions;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.VariantMarks;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.disk.DiskFaults;
import io.synod.testkit.simulator.fault.ClocksSetWhileRunning;
import io.synod.testkit.simulator.fault.FaultBudget;
import io.synod.testkit.simulator.fault.FaultChoice;
import io.synod.testkit.simulator.fault.FaultGroups;
import io.synod.testkit.simulator.fault.FaultScheduler;
import io.synod.testkit.simulator.fault.FaultTargets;
import io.synod.testkit.simulator.fault.LeaseFaults;
import io.synod.testkit.simulator.fault.NodeStore;
import io.synod.testkit.simulator.fault.Obstacles;
import io.synod.testkit.simulator.fault.PassiveFaults;
import io.synod.testkit.simulator.fault.SettingsFaults;
import io.synod.testkit.simulator.machine.Application;
import io.synod.testkit.simulator.machine.CheckedStateMachine;
import io.synod.testkit.simulator.network.MessageChanges;
import io.synod.testkit.simulator.network.NetworkFaults;
import io.synod.testkit.simulator.network.SimulatedNetwork;
import io.synod.testkit.simulator.node.ChainUsed;
import io.synod.testkit.simulator.node.ClusterSpec;
import io.synod.testkit.simulator.node.FilesUsed;
import io.synod.testkit.simulator.node.Findings;
import io.synod.testkit.simulator.node.SeededSettings;
import io.synod.testkit.simulator.node.SeededTiming;
import io.synod.testkit.simulator.node.SimulatedMaster;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.node.SwapsUsed;
import io.synod.testkit.simulator.passive.SimulatedPassiveAcceptors;
import io.synod.testkit.simulator.quorum.AllBut;
import io.synod.testkit.simulator.quorum.QuorumsContaining;
import io.synod.testkit.simulator.quorum.RandomQuorums;
import io.synod.testkit.simulator.run.operator.Site;
import io.synod.testkit.simulator.workload.FirstApplications;
import io.synod.testkit.simulator.workload.LogConsumer;
import io.synod.testkit.simulator.workload.Workload;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.FaultCounts;
import io.synod.testkit.simulator.world.SeededRandom;
import io.synod.testkit.trace.TraceRecorder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** A cluster of nodes that replicate a log, with its clients, its oracles and its phases. */
public final class NodeCluster implements Subject {
  private static final long CALM = 2 * EventSimulator.SECOND;

  private final SimulationOptions options;
  private final EventSimulator simulator;
  private final Variant variant;
  private final NodeProcess.Factory processes;
  private final BallotHistory ledger;
  private final OldCopyRejected copies;
  private final FaultTargets.Clocks clocks;
  private final DeadlinesKept deadlines;
  private final Observer observer;
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private final NetworkFaults networkFaults;
  private final SimulatedNetwork network;
  private final FaultScheduler faults;
  private final Optional<SimulatedProgram> program;
  private final Application application;
  private final MachineObserver machines;
  private final Workload workload;
  private final Reconfigurer reconfigurer;
  private final SimulatedMaster master;
  private final SimulatedPassiveAcceptors passives;
  private final PossibleConfigurations eras;
  private final Findings findings;
  private final FirstApplications firsts;
  private final RunParts parts;
  private final SettlesDown rest = new SettlesDown();
  private final Finalizing finalizing;
  private final GoalSetter goals;
  private Optional<LastingFaultPhase> lasting = Optional.empty();

  public NodeCluster(SimulationOptions options) {
    this.options = options;
    this.simulator = new EventSimulator(options.seed());
    this.findings = new Findings(simulator);
    this.firsts = new FirstApplications(simulator);
    int initialSize = options.nodes() > 0 ? options.nodes()
        : ClusterSizes.nearest(options.variant(), size(options.variant(),
        simulator.stream("size")));
    int size = options.reconfigure() ? Math.max(initialSize, options.candidates()) : initialSize;
    Configuration usual = first(options.variant(), initialSize);
    FaultChoice choice = new FaultChoice(
        simulator, options, kind -> Obstacles.ofNodes(kind, options, usual), FaultGroups.lasting());
    this.variant = settings(options, choice, initialSize);
    this.processes = options.processes().apply(variant);
    this.ledger = new BallotHistory(variant::quorums);
    Configuration initial = drawnQuorums(first(variant, initialSize));
    this.eras = new PossibleConfigurations(initial);
    FaultCounts counts = new FaultCounts();
    this.networkFaults = new NetworkFaults(size, counts);
    networkFaults.distances(SimulatedSites.of(variant));
    this.copies = new OldCopyRejected(findings, findings::loseData);
    this.clocks = FaultTargets.Clocks
        .ofNodes(options, size, variant.settings().get(LeaseSettings.DRIFT))
        .withFirstMembers(initial.members().size());
    this.deadlines = new DeadlinesKept(
        findings, simulator::now, clocks.drift(), VariantTraits.of(variant).mayLeadAlone());
    this.observer = new Observers(observers(variant.quorums(initial)));
    this.program = options.newProgram();
    this.application = program.map(SimulatedProgram::application).orElseGet(
        () -> options.application().apply(17 + simulator.stream("commands").nextInt(200)));
    this.machines = MachineObservers.oracles(findings, application.model());
    this.master = new SimulatedMaster(simulator, observer, !options.faults().isEmpty());
    this.passives = new SimulatedPassiveAcceptors(simulator, observer, counts, variant.passive());
    DiskFaults disks = new DiskFaults(counts);
    this.network = build(ClusterBuilder.ids(size), initial, disks);
    this.reconfigurer =
        new Reconfigurer(simulator, variant, nodes, eras, findings, options.changesVariant());
    this.faults = scheduler(choice, disks, budget(initial, size));
    Set<FaultKind> on = faults.on();
    this.workload = new Workload(simulator, observer, nodes, application, new Workload.Load(
        options.clients(), options.thinkNanos(), on.contains(FaultKind.REPEATED_REQUESTS),
        !on.contains(FaultKind.CLOCK_BEYOND), options.alteration()));
    this.parts = new RunParts(simulator, variant, nodes, workload, reconfigurer, eras, faults,
        networkFaults, passives, master, copies, rest, findings);
    this.finalizing = finalizing();
    this.goals = new GoalSetter(setup(), parts);
    master.onRequest(eras::masterAsked);
    if (VariantTraits.of(variant).mayHaveOneLeft()) {
      faults.budget().onlyWhile(parts::tolerates);
      faults.budget().votesAgain(this::isReplaced);
    } else if (nodes.stream().anyMatch(node -> !parts.goesOnWithout(Set.of(node.id())))) {
      // Drawn configurations survive one loss, but the size or the quorums of the first may not.
      faults.budget().onlyWhile(parts::goesOnWithout);
    }
  }

  private Finalizing finalizing() {
    return new Finalizing(setup(), variant.settings(),
        () -> reconfigurer.members().stream().filter(SimulatedNode::up).map(SimulatedNode::core),
        (i, onSuccess) -> nodes.get(i).event(() -> nodes.get(i).core().upgrade()
            .finalizeUpgrade(status -> onSuccess.run(), refusal -> {})));
  }

  private Configuration first(Variant of, int size) {
    return options.firstMembers().isEmpty() ? ClusterBuilder.initial(of, size)
        : ClusterBuilder.initial(of, options.firstMembers());
  }

  private FaultScheduler scheduler(FaultChoice choice, DiskFaults disks, FaultBudget budget) {
    FaultScheduler all = new FaultScheduler(simulator, choice, new FaultTargets(
        nodes, i -> new NodeStore(nodes.get(i), copies), networkFaults, disks, budget, clocks, 1));
    all.add(context -> new LeaseFaults(context, networkFaults, clocks.drift(), this::leaseRead));
    all.add(context ->
        new PassiveFaults(context).with(passives, () -> ClusterBuilder.ids(nodes.size())));
    all.add(context -> new SettingsFaults(context, nodes, variant, options.processes()));
    return all;
  }

  /** Limits the losses of votes to those that the variant survives. */
  private FaultBudget budget(Configuration initial, int size) {
    boolean changes = options.reconfigure() || VariantTraits.of(variant).hasPassive()
        || VariantTraits.of(variant).mayHaveOneLeft();
    QuorumSystem quorums =
        changes ? new AllBut(ClusterBuilder.ids(size), 1) : variant.quorums(initial);
    FaultBudget budget = new FaultBudget(
        variant.election().fixedLeader(variant.settings())
            .<QuorumSystem>map(leader -> new QuorumsContaining(quorums, leader)).orElse(quorums),
        processes.stable());
    if (VariantTraits.of(variant).countsCrashes()) {
      budget.votesAgain(reconfigurer::votes);
    }
    return budget;
  }

  /** Whether that node has a new store, which all configurations name that are still needed. */
  private boolean isReplaced(NodeId id) {
    return nodes.stream().filter(node -> node.id().equals(id) && node.up() && node.votes())
        .filter(faults::hasSoundStore).anyMatch(node -> eras.without(Set.of()).stream()
            .allMatch(each -> each.votes(id, node.disk().incarnation(), false)));
  }

  private Variant settings(SimulationOptions of, FaultChoice choice, int initialSize) {
    Variant wanted = choice.on().contains(FaultKind.LEASE_CUT)
        ? SeededSettings.forLeases(of.variant(), simulator.stream("settings of leases"))
        : of.variant();
    if (choice.on().contains(FaultKind.IDLE)) {
      wanted = SeededSettings.forIdleTime(wanted, simulator.stream("settings of sessions"));
    }
    if (of.onDisk().isPresent()) {
      wanted = SeededSettings.forFiles(wanted, simulator.stream("settings of files"));
    }
    if (of.changesVariant()) {
      wanted = wanted.with(MasterSettings.SERVERS, "simulated:1");
    }
    return SeededSettings.forLearners(
        SeededSettings.drawn(choice.prepared(wanted), initialSize, simulator.stream("settings")),
        simulator.stream("settings of learners"));
  }

  private CheckedStateMachine machine(NodeRun run) {
    return new CheckedStateMachine(run, observer,
        program.map(own -> own.release(ProgramRun.ONLY_LOG, run)).orElse(application), machines);
  }

  private void leaseRead(int node) {
    workload.leaseRead(node);
  }

  /**
   * With a variant that counts crashes, quorums are smaller than a majority only for even numbers
   * of nodes, or for many nodes. If two machines are enough, half of the runs have two.
   */
  private static int size(Variant variant, SeededRandom random) {
    if (VariantTraits.of(variant).fewestNodes() == 2 && random.nextBoolean()) {
      return 2;
    }
    return VariantTraits.of(variant).countsCrashes() ? 3 + random.nextInt(5) : 3
        + 2 * random.nextInt(2);
  }

  private List<Observer> observers(QuorumSystem initialQuorums) {
    List<Observer> all = new ArrayList<>(MessageChanges.of(options, networkFaults));
    if (options.trace() != null) {
      all.add(recorder());
    }
    if (!clocks.setWhileDown()) {
      all.add(new ClocksSetWhileRunning(id ->
          nodes.stream().filter(node -> node.id().equals(id)).findFirst().orElseThrow().clock()));
    }
    all.add(firsts);
    all.add(rest);
    all.add(copies);
    all.add(eras);
    all.add(new AutomationUndoesOnlyItsOwn(findings, eras));
    if (VariantTraits.of(variant).hasAuxiliaries() && !VariantTraits.of(variant).hasWitnesses()) {
      all.add(new AuxiliaryStaysSmall(findings, eras, simulator::now));
    }
    all.addAll(Oracles.all(
        findings, ledger, initialQuorums, variant.settings(), variant.election().name()));
    all.add(deadlines);
    options.onDisk().ifPresent(any -> all.add(new FilesUsed(findings)));
    all.add(new ChainUsed(findings));
    all.add(new SwapsUsed(findings, variant));
    if (options.hasConsumer()) {
      all.add(new LogConsumer(simulator, nodes, findings));
    }
    all.addAll(options.observers());
    return all;
  }

  /** Called before the oracles, so that a violation is recorded after its cause. */
  private TraceRecorder recorder() {
    TraceRecorder recorder =
        new TraceRecorder(new SimulationTraceContext(simulator, nodes, networkFaults),
            options.trace());
    simulator.observer(recorder);
    ledger.onChosen(recorder);
    return recorder;
  }

  /** If all acceptors have equal weight, a third of the seeds select another quorum system. */
  private Configuration drawnQuorums(Configuration usual) {
    SeededRandom random = simulator.stream("quorums");
    boolean free = variant.quorum().name().equals("majority") && options.script() == null
        && !options.faults().isEmpty() && !VariantMarks.isOwn(variant);
    if (!free || random.nextInt(3) > 0) {
      return usual;
    }
    Configuration drawn = usual.quorum(RandomQuorums.draw(random, usual.acceptors()));
    boolean bears = ToleratedFailures.tolerates(variant.quorums(drawn), Set.of()) > 0;
    return bears ? drawn : usual;
  }

  private SimulatedNetwork build(List<NodeId> ids, Configuration initial, DiskFaults disks) {
    ClusterSpec spec = new ClusterSpec(
        simulator, initial, ids, processes, options.codec().get(), variant.settings(), observer,
        findings, this::machine, master,
        passives);
    return ClusterBuilder.of(spec, networkFaults, disks, nodes);
  }

  @Override
  public Setup setup() {
    return new Setup(variant.name(), nodes.size(), options, simulator, faults, findings);
  }

  @Override
  public void boot() {
    if (faults.on().isEmpty() && !options.reconfigure()) {
      // The start of a run is not calm, and a leader may be removed during a change.
      simulator.after(CALM, observer::calm);
    }
    simulator.whenClocksBreakBound(observer::clocksBreakBound);
    options.onDisk().ifPresent(disk -> nodes.forEach(node -> node.keepOnDisk(disk)));
    parts.dropLists(nodes);
    nodes.forEach(SimulatedNode::start);
    if (eras.active().members().size() == 1) {
      // No other founder can tell it that it has lost its store. Several founders do not wait,
      // so the runs show that their safety does not depend on this time.
      network.addresses().listenBeforeFounding(variant.settings());
    }
  }

  @Override
  public void begin() {
    workload.start();
    finalizing.begin();
    if (faults.on().contains(FaultKind.REPEATED_REQUESTS)) {
      faults.happened(FaultKind.REPEATED_REQUESTS); // once: it is a habit of the clients
    }
    program.ifPresent(own -> own.start(new ProgramRun(setup(), new NodeLog(parts))));
    for (SimulatedNode node : nodes) {
      new StallIsReported(simulator, findings, node, workload.submitter(node.index())).watch();
    }
    if (options.script() != null) {
      options.script().stores(copies, passives);
      options.script().network(networkFaults);
      options.script().clients(workload);
      options.script().begin(simulator, nodes, master);
    } else if (options.goals()) {
      goals.start();
    } else if (options.reconfigure()) {
      reconfigurer.start();
    }
  }

  @Override
  public void faultsEnded() {
    reconfigurer.stop();
    goals.stop();
    master.heal();
    passives.heal();
    network.heal();
    program.ifPresent(own -> {
      own.finish();
      ProgramRun.awaitEnd(own::waiting, setup());
    });
    lasting = faults.on().stream().filter(FaultGroups.lasting()::contains).findFirst()
        .map(kind -> new LastingFaultPhase(parts, kind, options.reconfigure() && !options.goals()));
    lasting.filter(this::beginsAtOnce).ifPresent(LastingFaultPhase::run);
  }

  /** It chooses its victims among members that stay. */
  private boolean beginsAtOnce(LastingFaultPhase phase) {
    return phase.beginsAtOnce() && !options.goals();
  }

  @Override
  public List<Phase> phases() {
    boolean quorum = !faults.on().isEmpty() && options.script() == null
        && simulator.stream("quorum phase").nextBoolean();
    List<Phase> all = new ArrayList<>(List.of(finalizing.completion(),
        Phase.when(options.goals(), this::keepGoal),
        Phase.when(SeededTiming.isIn(variant) && faults.on().isEmpty(),
            new HealthyPhase(parts, reconfigurer::members)::watch),
        Phase.of(FaultKind.IDLE, faults, () -> new IdlePhase(parts, deadlines).run()),
        Phase.when(lasting.filter(phase -> !beginsAtOnce(phase) && !options.goals()).isPresent(),
            () -> lasting.orElseThrow().run()),
        () -> quorum && new QuorumPhase(parts).run(),
        Phase.of(FaultKind.NARROW_LINKS, faults,
            () -> new LargeCommandPhase(simulator, network, networkFaults, faults, findings)
                .submit(parts))));
    all.addAll(new Site(parts, options, network.addresses()).phases());
    return all;
  }

  /** Ends the goal afterwards, because later phases change the members by hand. */
  private void keepGoal() {
    goals.awaitRest();
    lasting.filter(any -> goesOn()).ifPresent(phase -> {
      phase.run();
      goals.awaitRest();
    });
    if (goesOn() && !faults.on().isEmpty()) {
      new UnfitCandidates(parts, goals, findings).run();
    }
    goals.end();
  }

  private boolean goesOn() {
    return simulator.violations().isEmpty() && !simulator.dataLost();
  }

  @Override
  public void check() {
    calm();
    if (simulator.violations().isEmpty()) {
      reconfigurer.members().forEach(SimulatedNode::compareState);
      machines.ended();
      workload.history().check(findings, firsts);
      observer.ended(reconfigurer.members().stream().map(SimulatedNode::replica).toList());
    }
  }

  @Override
  public Work work() {
    return new Work(workload.commands(), ledger.ballots(), reconfigurer.changes());
  }

  @Override
  public boolean converge() {
    boolean converged = !simulator.dataLost() && healing().run();
    if (simulator.dataLost() && simulator.violations().isEmpty()) {
      healing().runAfterLoss();
    }
    return converged && !simulator.dataLost();
  }

  private RecoveryPhase healing() {
    network.heal();
    // Sessions and forwarded commands are sent again at the default pace, whatever the seed draws.
    long resend = Math.max(
        variant.settings().nanos(RegisterSettings.RESEND_MAX),
        Settings.DEFAULTS.nanos(RegisterSettings.RESEND_MAX));
    long lease = variant.settings().nanos(LeaseSettings.DURATION);
    // An acceptor that has granted a lease does not answer a new leader until the lease ends; then
    // the leader sends its request again.
    long silence = (lease == 0 ? 0 : lease + resend) + passives.timeLimit();
    LeaderDecidesInTime inTime = new LeaderDecidesInTime(
        findings, variant.settings().nanos(OmegaPlugin.TIMEOUT) + silence,
        simulator.now() + resend);
    return new RecoveryPhase(
        simulator, reconfigurer::members, network, workload, observer, inTime);
  }

  /** Checks a phase without faults and requests, in which nothing may change. */
  private void calm() {
    networkFaults.calm();
    // A change that is still under way may remove the leader.
    runWhile(() -> reconfigurer.members().stream()
        .anyMatch(node -> node.up() && node.process().membershipStatus().change().isPresent()));
    // Pending operations at passive acceptors are complete by now.
    simulator.runUntil(simulator.now() + CALM / 2 + passives.timeLimit());
    observer.calm();
    observer.idle();
    simulator.runUntil(simulator.now() + CALM);
    // The leader may just be yielding to a preferred member.
    boolean mayYield = !LeaderPreference.names(variant.settings()).isEmpty();
    runWhile(() -> mayYield && !observer.settled());
  }

  /** For no longer than the calm lasts. */
  private void runWhile(BooleanSupplier unfinished) {
    long limit = simulator.now() + CALM;
    while (unfinished.getAsBoolean() && simulator.violations().isEmpty()
        && simulator.now() < limit) {
      simulator.runUntil(simulator.now() + CALM / 100);
    }
  }
}
