package io.synod.testkit.simulator.fault;

import io.synod.testkit.oracle.ballot.OldCopyRejected;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.SimulationOptions;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.disk.DiskFaults;
import io.synod.testkit.simulator.network.NetworkFaults;
import io.synod.testkit.simulator.node.NodeWatcher;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.node.StopReason;
import io.synod.testkit.simulator.passive.SimulatedPassiveAcceptors;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.FaultCounts;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;

/**
 * The faults of one run. Each kind that the seed has enabled runs independently at its own rate.
 * Several injectors create the faults, within the limits of the {@link FaultBudget}.
 */
public final class FaultScheduler implements NodeWatcher {
  private final FaultContext context;
  private final Set<FaultKind> on;
  private final NetworkFaults network;
  private final DiskFaults disks;
  private final LinkFaults links;
  private final StorageFaults storage;
  private final List<FaultInjector> families;
  private final Operator operator;
  private long crashes;

  public FaultScheduler(
      EventSimulator simulator, SimulationOptions options, List<SimulatedNode> nodes,
      Targets targets) {
    this.network = targets.network;
    this.disks = targets.disks;
    this.context = new FaultContext(simulator, nodes, targets.counts,
        targets.budget, options::injects, wrongClocks(options, nodes.size()));
    this.on = drawn(options.faults(), VariantTraits.of(options.variant()).hasPassive());
    lasting(options).ifPresent(on::add);
    this.links = new LinkFaults(context, network);
    this.storage = new StorageFaults(context, disks, network, targets.copies);
    this.families = List.of(
        new MessageFaults(context, network), links, new CrashFaults(context),
        new TimingFaults(context, targets.drift,
        !VariantTraits.of(options.variant()).mayLeadAlone()),
        storage,
        new LeaseFaults(context, network, targets.drift, targets.leaseRead),
        new PassiveFaults(context, targets.passives), new CommandFaults(context),
        new SettingsFaults(context, targets.variant, options.processes()));
    this.operator = new Operator(simulator, nodes.size(), options.restarts(), storage::emptied);
    nodes.forEach(node -> node.watch(this));
  }

  /**
   * A minority of any set of members. If a node may lead alone, one of two clocks may be wrong, too
   * ({@link ClocksSetWhileRunning}).
   */
  private static int wrongClocks(SimulationOptions options, int nodes) {
    int minority = (nodes - 1) / 2;
    return VariantTraits.of(options.variant()).mayLeadAlone() ? Math.min(1, nodes - 1)
        : options.reconfigure() ? Math.min(1, minority) : minority;
  }

  /**
   * The targets of faults, and the quorum system that must survive them.
   *
   * @param drift the largest error of clocks in percent
   * @param leaseRead makes a client read under the lease at the node with that index
   */
  public record Targets(
      NetworkFaults network, DiskFaults disks, FaultCounts counts, FaultBudget budget, int drift,
      IntConsumer leaseRead, SimulatedPassiveAcceptors passives, OldCopyRejected copies,
      Variant variant) {}

  private Set<FaultKind> drawn(Set<FaultKind> allowed, boolean hasPassives) {
    Set<FaultKind> drawn = EnumSet.noneOf(FaultKind.class);
    // A separate stream, so that runs without passive acceptors do not change.
    SeededRandom passives = context.simulator().stream("faults of passive acceptors");
    for (FaultKind kind : EnumSet.complementOf(EnumSet.copyOf(FaultGroups.lasting()))) {
      boolean ofPassives = FaultGroups.ofPassives().contains(kind);
      boolean wanted = kind == FaultKind.LEASE_CUT ? cutsLeases(context.simulator())
          : kind == FaultKind.NARROW_LINKS
          || kind == FaultKind.FAILING_SNAPSHOT || kind == FaultKind.CLOCK_SET
              || kind == FaultKind.BROKEN_COMMAND || kind == FaultKind.OTHER_SETTINGS
              || kind == FaultKind.IDLE
              ? context.simulator().stream(kind.label()).nextBoolean()
          : ofPassives ? passives.nextBoolean() && hasPassives : context.random().nextBoolean();
      if (wanted && allowed.contains(kind)) {
        drawn.add(kind);
      }
    }
    return drawn;
  }

  /**
   * One of the allowed kinds, which stays the same if others are no longer allowed. Every run has
   * one if the variant changes its members to survive failures, and otherwise every second run.
   */
  private Optional<FaultKind> lasting(SimulationOptions options) {
    SeededRandom random = context.simulator().stream("lasting fault");
    boolean wanted = random.nextBoolean() || VariantTraits.of(options.variant()).mayHaveOneLeft();
    return !wanted || options.script() != null || VariantTraits.of(options.variant()).sharesMemory()
        ? Optional.empty()
        : random.shuffled(FaultGroups.lasting()).stream().filter(options.faults()::contains)
            .findFirst();
  }

  /** Drawn separately, because settings depend on it. */
  public static boolean cutsLeases(EventSimulator simulator) {
    return simulator.stream("cuts leases").nextBoolean();
  }

  /** Whether the seed enables {@link FaultKind#IDLE}, on which settings depend. */
  public static boolean rests(EventSimulator simulator) {
    return simulator.stream(FaultKind.IDLE.label()).nextBoolean();
  }

  public Set<FaultKind> on() {
    return on;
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
    for (FaultKind kind : on) {
      context.starting(kind);
      families.forEach(family -> family.start(kind));
    }
  }

  @Override
  public void crashedAsPlanned(FaultKind kind) {
    context.count(kind);
  }

  /** A node has stopped, as planned or by itself; its operator will start it again. */
  @Override
  public void stopped(SimulatedNode node, StopReason why) {
    crashes++;
    context.budget().crashed(node.id());
    operator.stopped(node, why);
  }

  /** Crashes that node; it stays down until {@link #heal} or {@link #release}. */
  public void keepDown(SimulatedNode node) {
    operator.keepDown(node);
    node.crash();
  }

  /** Starts a node that was kept down. */
  public void release(SimulatedNode node) {
    operator.release(node);
  }

  /** Crashes that node and deletes its store; false if the variant might not survive this. */
  public boolean wipe(SimulatedNode node) {
    return storage.wipe(node);
  }

  /** Whether the store of that node is neither damaged nor an old copy. */
  public boolean hasSoundStore(SimulatedNode node) {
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
    context.nodes().forEach(SimulatedNode::heal);
    operator.heal(context.nodes());
  }
}
