package io.synod.testkit.simulator.fault;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.disk.DiskFaults;
import io.synod.testkit.simulator.network.NetworkFaults;
import io.synod.testkit.simulator.node.NodeWatcher;
import io.synod.testkit.simulator.node.SimulatedMachine;
import io.synod.testkit.simulator.node.StopReason;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The faults of one run. Each kind that the seed has enabled runs independently at its own rate.
 * Several injectors create the faults, within the limits of the {@link FaultBudget}.
 */
public final class FaultScheduler implements NodeWatcher {
  private final FaultContext context;
  private final FaultChoice choice;
  private final NetworkFaults network;
  private final DiskFaults disks;
  private final LinkFaults links;
  private final StorageFaults storage;
  private final List<FaultInjector> families = new ArrayList<>();
  private final Operator operator;
  private long crashes;

  public FaultScheduler(EventSimulator simulator, FaultChoice choice, FaultTargets targets) {
    this.choice = choice;
    this.network = targets.network();
    this.disks = targets.disks();
    this.context = new FaultContext(simulator, choice, targets);
    this.links = new LinkFaults(context, network);
    this.storage = new StorageFaults(context, targets);
    families.addAll(List.of(
        new MessageFaults(context, network), links, new CrashFaults(context),
        new TimingFaults(context, targets.clocks().drift(), targets.clocks().setWhileDown()),
        storage, new CommandFaults(context)));
    this.operator =
        new Operator(simulator, context.size(), choice.options().restarts(), storage::emptied);
    context.nodes().forEach(node -> node.watch(this));
  }

  /** Adds an injector of faults that need more than a machine. Call it before {@link #start}. */
  public void add(Function<FaultContext, FaultInjector> family) {
    families.add(family.apply(context));
  }

  public Set<FaultKind> on() {
    return choice.on();
  }

  /** The allowed kinds that cannot apply, each with the reason. */
  public Map<FaultKind, String> impossible() {
    return choice.impossible();
  }

  /** The budget of lost votes. A reconfiguration reports to it which store votes again. */
  public FaultBudget budget() {
    return context.budget();
  }

  /** How often each kind has happened. */
  public Map<FaultKind, Long> counts() {
    return context.counts().toMap();
  }

  /**
   * The single faults that were injected, in order, each as its kind and its number within the
   * kind.
   */
  public List<String> injected() {
    return context.injected();
  }

  public long crashes() {
    return crashes;
  }

  public long partitions() {
    return links.partitions();
  }

  /** Starts all enabled kinds. */
  public void start() {
    network.usual(EventSimulator.MILLI / 10 + context.random().nextLong(2 * EventSimulator.MILLI));
    for (FaultKind kind : on()) {
      context.starting(kind);
      families.stream().filter(family -> family.replaces().contains(kind)).findFirst()
          .map(List::of).orElse(families).forEach(family -> family.start(kind));
    }
  }

  @Override
  public void crashedAsPlanned(FaultKind kind) {
    context.count(kind);
  }

  /** A node has stopped, as planned or by itself; its operator will start it again. */
  @Override
  public void stopped(SimulatedMachine node, StopReason why) {
    crashes++;
    context.budget().crashed(node.id());
    operator.stopped(node, why);
  }

  /** Crashes that node; it stays down until {@link #heal} or {@link #release}. */
  public void keepDown(SimulatedMachine node) {
    operator.keepDown(node);
    node.crash();
  }

  /** Starts a node that was kept down. */
  public void release(SimulatedMachine node) {
    operator.release(node);
  }

  /** Crashes that node and deletes its store; false if the variant might not survive this. */
  public boolean wipe(SimulatedMachine node) {
    return storage.wipe(node);
  }

  /** Gives a machine that is down an empty disk. The operator answers for that, not the budget. */
  public void replaceDisk(SimulatedMachine node) {
    storage.emptied(node);
  }

  /** Whether the store of that node is neither damaged nor an old copy. */
  public boolean hasSoundStore(SimulatedMachine node) {
    return storage.isSound(node);
  }

  /** Counts a fault that a phase of the run has injected. */
  public void happened(FaultKind kind) {
    context.count(kind);
    context.simulator().observer().fault(kind.label());
  }

  /** Ends all faults and starts all nodes that are down. */
  public void heal() {
    context.heal();
    network.heal();
    disks.heal();
    context.nodes().forEach(SimulatedMachine::heal);
    operator.heal(context.nodes());
  }
}
