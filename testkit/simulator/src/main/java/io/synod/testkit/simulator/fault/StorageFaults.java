package io.synod.testkit.simulator.fault;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.disk.DiskFaults;
import io.synod.testkit.simulator.network.LinkSet;
import io.synod.testkit.simulator.network.NetworkFaults;
import io.synod.testkit.simulator.node.SimulatedMachine;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;

/**
 * Injects disk faults: data is lost, refused, delayed or damaged. Damage beyond a crash needs the
 * permission of the {@link FaultBudget}. A store is damaged only once: then its node stays out
 * until its operator deletes the store.
 */
final class StorageFaults implements FaultInjector {
  private static final int SPACE_LEFT = 4096;
  /** Longer than a restarted node waits for peers that it cannot reach. */
  private static final long UNSEEN = 3 * EventSimulator.SECOND;
  /** If such a copy loses data, the rest of the run checks little. So few are hidden on purpose. */
  private static final double UNSEEN_COPIES = 1.0 / 16;

  private final FaultContext context;
  private final DiskFaults disks;
  private final NetworkFaults network;
  private final SeededRandom random;
  private final IntFunction<Store> stores;
  private final Set<Integer> damaged = new TreeSet<>();
  private final Set<Integer> restored = new TreeSet<>();

  StorageFaults(FaultContext context, FaultTargets targets) {
    this.context = context;
    this.disks = targets.disks();
    this.network = targets.network();
    this.stores = targets.stores();
    this.random = context.random();
  }

  @Override
  public void start(FaultKind kind) {
    switch (kind) {
      case SCATTERED_WRITES -> {
        disks.scattered();
        context.insist(this::crashWhileWriting);
      }
      case TORN_WRITES -> {
        disks.torn();
        context.insist(this::crashWhileWriting);
      }
      case FAILING_DISK -> disks.failing(0.001 * random.nextDouble());
      case SLOW_DISK -> disks.slow(0.05 * random.nextDouble(), 200 * EventSimulator.MILLI);
      case HANGING_DISK -> disks.hanging(0.0003 * random.nextDouble());
      case FAILING_SNAPSHOT -> disks.failingSnapshots(0.5);
      case SMALL_LIMITS -> shrink();
      case FULL_DISK -> context.every(5 * EventSimulator.SECOND, this::fill);
      case BIT_FLIP -> context.every(6 * EventSimulator.SECOND, () -> hurt(kind));
      case SECTOR_ERROR -> context.every(6 * EventSimulator.SECOND, () -> hurt(kind));
      case WIPED_DISK -> context.every(6 * EventSimulator.SECOND, this::lose);
      case OLD_COPY -> context.every(2 * EventSimulator.SECOND, this::copy);
      default -> { }
    }
  }

  private void crashWhileWriting() {
    SimulatedMachine node = context.any();
    long stall = context.spaced(EventSimulator.SECOND / 5);
    store(node).disk().stall(stall);
    context.later(stall - 1, () -> context.crashIfSurvived(node));
  }

  /** Some disks hold only a few seconds of the log. {@link FaultChoice} has drawn the rest. */
  private void shrink() {
    context.count(FaultKind.SMALL_LIMITS);
    context.nodes().stream().filter(node -> context.budget().stable() && random.nextBoolean())
        .forEach(node -> stores.apply(node.index()).disk().shrinkTo(64L << 10 + random.nextInt(3)));
  }

  private void fill() {
    SimulatedMachine node = context.any();
    store(node).disk().fill(random.nextInt(SPACE_LEFT << random.nextInt(5)));
    context.later(random.exponential(2 * EventSimulator.SECOND), store(node).disk()::free);
  }

  /** A journal is read only at a start, so half of the affected nodes crash at once. */
  private void hurt(FaultKind kind) {
    SimulatedMachine node = context.any();
    if (!node.up() || damaged.contains(node.index()) || !context.budget().damage(node.id())) {
      return;
    }
    boolean hurt = kind == FaultKind.BIT_FLIP
        ? store(node).flipBit() : store(node).loseSector();
    if (hurt) {
      context.count(kind);
      damaged.add(node.index());
      if (random.nextBoolean() || !context.budget().permitsLater()) {
        node.crash();
      }
    }
  }

  private void lose() {
    if (wipe(context.any())) {
      context.count(FaultKind.WIPED_DISK);
    }
  }

  /** Crashes that node and deletes its store; false if it is down or must not lose its store. */
  boolean wipe(SimulatedMachine node) {
    boolean may = node.up() && context.budget().damage(node.id());
    if (may) {
      node.crash();
      emptied(node);
    }
    return may;
  }

  /** Makes a copy and restores it some time later. */
  private void copy() {
    SimulatedMachine node = context.any();
    if (!node.up()) {
      return;
    }
    Store.OldCopy copy = store(node).copy();
    boolean unseen = random.chance(UNSEEN_COPIES);
    LinkSet later = unseen ? half(node.index(), false) : new LinkSet();
    LinkSet before = unseen ? half(node.index(), true) : new LinkSet();
    network.cut(before);
    context.later(random.exponential(context.spaced(EventSimulator.SECOND)), () -> {
      network.join(before);
      if (putBack(node, copy)) {
        network.cut(later);
        context.later(
            UNSEEN + random.exponential(EventSimulator.SECOND), () -> network.join(later));
      }
    });
  }

  /**
   * The links to cut so that only one half of the other nodes knows what is decided before the copy
   * is restored, and the victim cannot reach this half afterwards. With {@code before}, these are
   * the links that cut off the other half; otherwise, those that cut off this half.
   */
  private LinkSet half(int victim, boolean before) {
    LinkSet links = new LinkSet();
    int half = context.size() / 2;
    for (int i = 1; i < context.size(); i++) {
      boolean knows = i <= half;
      for (int j = 0; j < context.size() && knows != before; j++) {
        if (j == 0 || j <= half != knows) {
          links.addBoth((victim + i) % context.size(), (victim + j) % context.size());
        }
      }
    }
    return links;
  }

  /** Restores the copy; false if the node has a new store by now, or must not lose its store. */
  private boolean putBack(SimulatedMachine node, Store.OldCopy copy) {
    boolean may = copy.fits().getAsBoolean()
        && !damaged.contains(node.index()) && context.budget().damage(node.id());
    if (may) {
      context.count(FaultKind.OLD_COPY);
      node.crash();
      copy.putBack().run();
      restored.add(node.index());
    }
    return may;
  }

  /** The store of that node was deleted, and the new one may be damaged again. */
  void emptied(SimulatedMachine node) {
    store(node).wipe();
    damaged.remove(node.index());
    restored.remove(node.index());
  }

  /** Whether the store of that node is neither damaged nor an old copy. */
  boolean isSound(SimulatedMachine node) {
    return !damaged.contains(node.index()) && !restored.contains(node.index());
  }

  private Store store(SimulatedMachine node) {
    return stores.apply(node.index());
  }
}
