package io.synod.testkit.simulator.fault;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.node.SimulatedMachine;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;

/** Injects crashes: at random moments, at selected points, repeatedly, or of all nodes at once. */
final class CrashFaults implements FaultInjector {
  private static final int STEPS_OF_A_TURN = 40;

  private final FaultContext context;
  private final SeededRandom random;

  CrashFaults(FaultContext context) {
    this.context = context;
    this.random = context.random();
  }

  @Override
  public void start(FaultKind kind) {
    switch (kind) {
      case CRASH -> context.every(3 * EventSimulator.SECOND, this::crashNodeOrSite);
      case CRASH_AT_EFFECT -> context.every(2 * EventSimulator.SECOND, this::planAtEffect);
      case CRASH_AT_START -> context.every(3 * EventSimulator.SECOND, this::planAtStart);
      case CRASH_AT_SNAPSHOT -> context.every(2 * EventSimulator.SECOND, this::planAtSnapshot);
      case RESTART_STORM -> context.every(8 * EventSimulator.SECOND, this::storm);
      case CRASH_ALL -> context.every(8 * EventSimulator.SECOND, this::all);
      default -> { }
    }
  }

  private void crashNodeOrSite() {
    SimulatedMachine node = context.any();
    context.siteOf(context.nodes().indexOf(node)).ifPresentOrElse(
        site -> site.forEach(index -> crash(FaultKind.CRASH, context.nodes().get(index))),
        () -> crash(FaultKind.CRASH, node));
  }

  private boolean crash(FaultKind kind, SimulatedMachine node) {
    if (!node.up() || !context.budget().mayCrash(node.id())) {
      return false;
    }
    context.count(kind);
    node.crash();
    return true;
  }

  /** Whether a later crash of that node is permitted; if so, it counts as planned. */
  private boolean mayPlan(SimulatedMachine node) {
    if (!node.up() || !context.budget().mayCrashLater(node.id())) {
      return false;
    }
    context.budget().plans(node.id());
    return true;
  }

  private void planAtEffect() {
    SimulatedMachine node = context.any();
    if (mayPlan(node)) {
      node.crashAfter(random.nextInt(STEPS_OF_A_TURN));
    }
  }

  private void planAtSnapshot() {
    SimulatedMachine node = context.any();
    if (mayPlan(node)) {
      node.crashAtSnapshot(random.nextInt(2));
    }
  }

  /** One crash now, and another one during the next start. */
  private void planAtStart() {
    SimulatedMachine node = context.any();
    if (mayPlan(node)) {
      node.crashInStart(random.nextInt(1 + random.nextInt(STEPS_OF_A_TURN)));
      node.crash();
    }
  }

  private void storm() {
    long pause = 100 * EventSimulator.MILLI + random.exponential(300 * EventSimulator.MILLI);
    int first = context.anyIndex();
    for (int i = 0; i < context.size() * 2; i++) {
      SimulatedMachine node = context.nodes().get((first + i) % context.size());
      context.later(pause * i, () -> crash(FaultKind.RESTART_STORM, node));
    }
  }

  private void all() {
    boolean any = false;
    for (SimulatedMachine node : context.nodes()) {
      if (node.up() && context.budget().mayCrash(node.id())) {
        any = true;
        node.crash();
      }
    }
    if (any) {
      context.count(FaultKind.CRASH_ALL);
    }
  }
}
