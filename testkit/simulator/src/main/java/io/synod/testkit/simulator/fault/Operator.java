package io.synod.testkit.simulator.fault;

import io.synod.api.model.NodeId;
import io.synod.testkit.simulator.node.SimulatedMachine;
import io.synod.testkit.simulator.node.StopReason;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Handles nodes that are down as the manual tells an operator to: starts them again; deletes a
 * store that is damaged or an old copy, and starts the node as a new incarnation; does the same for
 * a node that its peers refuse; and has commands skipped that no replica can apply. This takes some
 * time, and faults continue meanwhile.
 */
final class Operator {
  private static final long SHORT = 10 * EventSimulator.MILLI;
  private static final long RESTART = 700 * EventSimulator.MILLI;
  private static final long REPAIR = 2 * EventSimulator.SECOND;

  private final EventSimulator simulator;
  private final SeededRandom random;
  private final Consumer<SimulatedMachine> empty;
  private final StopReason[] whyDown;
  private final boolean restarts;
  /** Commands at which replicas have stopped. They must be skipped. */
  private final Set<String> broken = new TreeSet<>();
  private final Set<NodeId> keptDown = new TreeSet<>();
  private boolean healed;

  /**
   * At first all nodes are running.
   *
   * @param restarts whether it starts nodes again while faults continue
   * @param empty deletes the content of a node's disk
   */
  Operator(
      EventSimulator simulator, int nodes, boolean restarts, Consumer<SimulatedMachine> empty) {
    this.simulator = simulator;
    this.restarts = restarts;
    this.random = simulator.stream("operator");
    this.empty = empty;
    this.whyDown = new StopReason[nodes];
  }

  /** A node has stopped. */
  void stopped(SimulatedMachine node, StopReason why) {
    whyDown[node.index()] = why;
    if (why == StopReason.CANNOT_APPLY) {
      broken.add(node.failedAt());
    }
    boolean repair = isRefused(why);
    if (!healed && !restarts) {
      return;
    }
    long delay = healed ? 0 : random.exponential(repair ? REPAIR : RESTART);
    simulator.after(SHORT + delay, () -> bringUp(node));
  }

  private static boolean isRefused(StopReason why) {
    return why == StopReason.DAMAGED || why == StopReason.REFUSED || why == StopReason.OLD_COPY;
  }

  private void bringUp(SimulatedMachine node) {
    if (node.up() || keptDown.contains(node.id())) {
      return;
    }
    StopReason why = whyDown[node.index()];
    if (why == StopReason.DAMAGED || why == StopReason.OLD_COPY) {
      empty.accept(node);
    }
    if (isRefused(why)) {
      node.asNewIncarnation();
    }
    node.skip(broken);
    node.start();
  }

  /** Does not start that node until {@link #release} or {@link #heal}. */
  void keepDown(SimulatedMachine node) {
    keptDown.add(node.id());
  }

  /** Starts a node that was kept down. */
  void release(SimulatedMachine node) {
    keptDown.remove(node.id());
    bringUp(node);
  }

  /** Starts all nodes that are down, and from now on starts stopped nodes at once. */
  void heal(Iterable<? extends SimulatedMachine> nodes) {
    healed = true;
    keptDown.clear();
    nodes.forEach(this::bringUp);
  }
}
