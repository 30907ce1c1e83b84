package io.synod.testkit.simulator.run;

import io.synod.abd.AbdSettings;
import io.synod.api.abd.AbdStatistics;
import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.testkit.linearizability.LinearizabilityChecker;
import io.synod.testkit.linearizability.Model;
import io.synod.testkit.linearizability.Operation;
import io.synod.testkit.linearizability.ValueModel;
import io.synod.testkit.linearizability.Verdict;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.oracle.Observers;
import io.synod.testkit.oracle.ballot.OldCopyRejected;
import io.synod.testkit.oracle.layer.CopyBeforeAck;
import io.synod.testkit.oracle.layer.OneValuePerTag;
import io.synod.testkit.simulator.ClusterSizes;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.SimulationOptions;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.disk.DiskFaults;
import io.synod.testkit.simulator.fault.FaultBudget;
import io.synod.testkit.simulator.fault.FaultChoice;
import io.synod.testkit.simulator.fault.FaultScheduler;
import io.synod.testkit.simulator.fault.FaultTargets;
import io.synod.testkit.simulator.fault.NodeStore;
import io.synod.testkit.simulator.fault.Obstacles;
import io.synod.testkit.simulator.machine.Application;
import io.synod.testkit.simulator.machine.CheckedStateMachine;
import io.synod.testkit.simulator.network.MessageChanges;
import io.synod.testkit.simulator.network.NetworkFaults;
import io.synod.testkit.simulator.network.SimulatedNetwork;
import io.synod.testkit.simulator.node.ClusterSpec;
import io.synod.testkit.simulator.node.Findings;
import io.synod.testkit.simulator.node.SeededSettings;
import io.synod.testkit.simulator.node.SimulatedMaster;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.passive.SimulatedPassiveAcceptors;
import io.synod.testkit.simulator.workload.AbdWorkload;
import io.synod.testkit.simulator.workload.SimulatedAbdClient;
import io.synod.testkit.simulator.workload.SnapshotModel;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.FaultCounts;
import io.synod.testkit.simulator.world.SeededRandom;
import io.synod.testkit.trace.TraceRecorder;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A cluster of atomic registers. After a time with faults, all faults end. Then all
 * operations of clients must be answered, and the history of every register must be linearizable.
 *
 * <p>A seed also has a second run, in which clients take snapshots. There all registers together
 * must be linearizable, and a snapshot must end under constant writes. The report and the trace
 * show that run if it alone fails.
 */
public final class RegisterCluster implements Subject {
  private static final long MAX = 60 * EventSimulator.SECOND;
  private static final long LOOK = 10 * EventSimulator.MILLI;
  private static final int MAX_CONFIGURATIONS = 200_000;
  /** No snapshot of the clients is larger. */
  private static final long SNAPSHOT_BYTES = 128;

  private final SimulationOptions options;
  private final EventSimulator simulator;
  private final Findings findings;
  private final Variant variant;
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private final List<SimulatedAbdClient> clients = new ArrayList<>();
  private final NetworkFaults networkFaults;
  private final SimulatedNetwork network;
  private final FaultScheduler faults;
  private final AbdWorkload load;
  private final boolean hasSecondRun;
  private final boolean observed;

  /** That one of the two runs of the seed which the report shows. */
  public static RegisterCluster of(SimulationOptions options) {
    RegisterCluster first = new RegisterCluster(options, null);
    boolean onlySnapshotsFail =
        first.hasSecondRun && !first.passesUnobserved(true) && first.passesUnobserved(false);
    return onlySnapshotsFail ? new RegisterCluster(options, null, true, true) : first;
  }

  /** A run with a fixed load instead of one drawn from the seed. */
  public RegisterCluster(SimulationOptions options, AbdWorkload fixed) {
    this(options, fixed, false, true);
  }

  private RegisterCluster(
      SimulationOptions options, AbdWorkload fixed, boolean snapshots, boolean observed) {
    this.observed = observed;
    this.options = options;
    this.simulator = new EventSimulator(options.seed());
    this.findings = new Findings(simulator);
    int size = options.nodes() > 0 ? options.nodes()
        : ClusterSizes.nearest(options.variant(), 3 + 2 * simulator.stream("size").nextInt(2));
    SeededRandom draws = simulator.stream("settings of registers");
    this.variant = fixed == null ? drawn(options.variant(), size, draws) : options.variant();
    FaultCounts counts = new FaultCounts();
    DiskFaults disks = new DiskFaults(counts);
    Configuration members = members(size);
    this.networkFaults = new NetworkFaults(size, counts);
    ClusterSpec spec = spec(members, counts);
    this.network = ClusterBuilder.of(spec, networkFaults, disks, nodes);
    OldCopyRejected copies = new OldCopyRejected(findings, findings::loseData);
    this.faults = new FaultScheduler(simulator,
        new FaultChoice(
            simulator, options, kind -> Obstacles.ofRegisters(kind, options, members), Set.of()),
        new FaultTargets(nodes, i -> new NodeStore(nodes.get(i), copies), networkFaults, disks,
            new FaultBudget(variant.quorums(members), true),
            FaultTargets.Clocks.ofNodes(options, size, 5), 1));
    AbdWorkload given = fixed == null ? AbdWorkload.drawn(options, writer(), draws) : fixed;
    this.load = snapshots ? given.withSnapshots() : given;
    this.hasSecondRun =
        fixed == null && variant.settings().get(AbdSettings.MAX_VALUE) >= SNAPSHOT_BYTES;
    IntStream.range(0, load.clients())
        .forEach(i -> clients.add(new SimulatedAbdClient(simulator, nodes, load, i)));
  }

  /** One writer or several, any degree of optimisation, journals that are rewritten often. */
  private static Variant drawn(Variant variant, int size, SeededRandom random) {
    List<String> degrees = List.of("announced", "agreed", "off");
    String writer = random.chance(0.3) ? "n" + (1 + random.nextInt(size)) : "";
    Variant drawn = SeededSettings.unlessGiven(
        variant, AbdSettings.COMPLETION, degrees.get(random.nextInt(degrees.size())));
    drawn = SeededSettings.unlessGiven(drawn, AbdSettings.WRITER, writer);
    return SeededSettings.unlessGiven(
        drawn, AbdSettings.CHECKPOINT_BYTES, 1024L << random.nextInt(8));
  }

  private int writer() {
    String name = variant.settings().get(AbdSettings.WRITER);
    return name.isEmpty() ? -1 : Integer.parseInt(name.substring(1)) - 1;
  }

  private Configuration members(int count) {
    List<Member> members = ClusterBuilder.ids(count).stream()
        .map(id -> Member.initial(id.name(), id + ":1")).toList();
    return new Configuration(members, variant.quorumSpec());
  }

  private ClusterSpec spec(Configuration members, FaultCounts counts) {
    List<NodeId> ids = members.ids();
    Observer observer = new Observers(observers());
    Application none = options.application().apply(1);
    return new ClusterSpec(
        simulator, members, ids, options.processes().apply(variant), options.codec().get(),
        variant.settings(), observer, findings,
        run -> new CheckedStateMachine(run, observer, none, null),
        new SimulatedMaster(simulator, observer, false),
        new SimulatedPassiveAcceptors(simulator, observer, counts, "none"));
  }

  private List<Observer> observers() {
    List<Observer> all = new ArrayList<>(MessageChanges.of(options, networkFaults));
    if (observed && options.trace() != null) {
      TraceRecorder recorder =
          new TraceRecorder(new SimulationTraceContext(simulator, nodes, networkFaults),
              options.trace());
      simulator.observer(recorder);
      all.add(recorder);
    }
    all.add(new OneValuePerTag(findings));
    all.add(new CopyBeforeAck(findings));
    if (observed) {
      all.addAll(options.observers());
    }
    return all;
  }

  /** A trace and the caller's observers can follow only one run. */
  private boolean passesUnobserved(boolean snapshots) {
    return new SimulationRun(new RegisterCluster(options, null, snapshots, false)).run()
        .violations().isEmpty();
  }

  @Override
  public Setup setup() {
    return new Setup(variant.name(), nodes.size(), options, simulator, faults, findings);
  }

  @Override
  public void boot() {
    nodes.forEach(SimulatedNode::start);
  }

  @Override
  public void begin() {
    clients.forEach(SimulatedAbdClient::start);
  }

  @Override
  public List<Phase> phases() {
    return List.of(load.snapshots()
        ? Phase.when(true,
            () -> new ConstantWritesPhase(simulator, findings).run(nodes, networkFaults, writer()))
        : Phase.of(FaultKind.NARROW_LINKS, faults,
            () -> new LargeCommandPhase(simulator, network, networkFaults, faults, findings)
                .write(variant, nodes.get(Math.max(0, writer())))));
  }

  @Override
  public Work work() {
    return new Work(clients.stream().mapToLong(SimulatedAbdClient::operations).sum(), 0, 0);
  }

  /** The costs of the operations since the last start of each node. */
  @SuppressWarnings("deprecation") // registers() is deprecated only for users
  public AbdStatistics statistics() {
    return nodes.stream().filter(SimulatedNode::up)
        .map(node -> node.process().registers().statistics())
        .reduce(AbdStatistics.NONE, AbdStatistics::plus);
  }

  @Override
  public void faultsEnded() {
    network.heal();
    if (faults.on().contains(FaultKind.IDLE)) {
      faults.happened(FaultKind.IDLE);
      IdlePeriod.pass(simulator, nodes, simulator.stream("idle periods"), 0);
    }
    clients.forEach(SimulatedAbdClient::finish);
  }

  @Override
  public boolean converge() {
    long deadline = simulator.now() + MAX;
    while (simulator.violations().isEmpty() && !answered()) {
      if (simulator.now() >= deadline) {
        findings.violated("Liveness",
            "all faults ended " + MAX / EventSimulator.SECOND + " s ago",
            "a client of the registers still waits for an answer");
        return false;
      }
      simulator.runUntil(simulator.now() + LOOK);
    }
    return simulator.violations().isEmpty();
  }

  private boolean answered() {
    return clients.stream().allMatch(SimulatedAbdClient::satisfied)
        && nodes.stream().allMatch(SimulatedNode::up);
  }

  @Override
  public void check() {
    List<Operation> history =
        clients.stream().flatMap(client -> client.history().stream()).toList();
    Model model = load.snapshots() ? new SnapshotModel() : ValueModel.register();
    Verdict verdict = new LinearizabilityChecker(model, MAX_CONFIGURATIONS).check(history);
    if (!verdict.linearizable()) {
      findings.violated("Linearizability",
          "clients recorded " + history.size() + " operations", verdict.toString());
    }
  }
}
