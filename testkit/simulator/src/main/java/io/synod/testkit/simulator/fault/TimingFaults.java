package io.synod.testkit.simulator.fault;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.node.SimulatedMachine;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.OptionalLong;

/** Injects pauses and slow turns of nodes, and wrong clocks. */
final class TimingFaults implements FaultInjector {
  private static final long HOUR = 3_600_000;

  private final FaultContext context;
  private final SeededRandom random;
  private final int bound;
  private final boolean setWhileDown;

  /**
   * Clocks drift by up to {@code bound} percent, except those that exceed the bound on purpose.
   *
   * @param setWhileDown whether the wall clock of a node that is down may be set
   */
  TimingFaults(FaultContext context, int bound, boolean setWhileDown) {
    this.setWhileDown = setWhileDown;
    this.context = context;
    this.bound = bound;
    this.random = context.random();
  }

  @Override
  public void start(FaultKind kind) {
    switch (kind) {
      case PAUSE -> context.every(3 * EventSimulator.SECOND,
          () -> pause(kind, random.exponential(500 * EventSimulator.MILLI)));
      case LONG_PAUSE -> context.every(6 * EventSimulator.SECOND,
          () ->
          pause(kind, 2 * EventSimulator.SECOND + random.nextLong(6 * EventSimulator.SECOND)));
      case SLOW_LOOP -> slowLoops();
      case SLOW_MACHINE -> slowMachines();
      case CLOCK_DRIFT -> context.every(2 * EventSimulator.SECOND,
          () -> drift(kind, (100 - bound) / 100.0 + 2 * bound / 100.0 * random.nextDouble()));
      case CLOCK_BEYOND -> context.every(3 * EventSimulator.SECOND,
          () -> drift(kind, StrictMath.pow(2, 2 * random.nextDouble() - 1)));
      case CLOCK_SET -> context.every(EventSimulator.SECOND,
          () -> context.anyWithWrongClock().ifPresent(this::setClock));
      default -> { }
    }
  }

  private void pause(FaultKind kind, long nanos) {
    context.count(kind);
    context.any().pause(nanos);
  }

  private void setClock(SimulatedMachine node) {
    if (!node.up() && !setWhileDown) {
      return;
    }
    context.count(FaultKind.CLOCK_SET);
    long most = random.nextBoolean() ? 2_000 : 48 * HOUR;
    context.setClock(node, random.nextLong(-most, most));
  }

  private void slowLoops() {
    for (SimulatedMachine node : context.nodes()) {
      context.count(FaultKind.SLOW_LOOP);
      node.turnCost(random.nextLong(2 * EventSimulator.MILLI) + 1);
    }
  }

  /** From a microsecond to 30 ms for a command, alike at all nodes or not. */
  private void slowMachines() {
    OptionalLong common =
        random.nextBoolean() ? OptionalLong.of(commandNanos()) : OptionalLong.empty();
    for (SimulatedMachine node : context.nodes()) {
      context.count(FaultKind.SLOW_MACHINE);
      node.speed().commandsTake(common.orElseGet(this::commandNanos));
    }
    context.every(3 * EventSimulator.SECOND, () -> {
      context.count(FaultKind.SLOW_MACHINE);
      context.any().speed().hang(EventSimulator.MILLI << random.nextInt(14));
    });
  }

  private long commandNanos() {
    return 1_000L << random.nextInt(16);
  }

  private void drift(FaultKind kind, double rate) {
    context.count(kind);
    SimulatedMachine node = context.any();
    node.clock().rate(rate);
    context.setClock(node, random.nextLong(-HOUR, HOUR));
    if (kind == FaultKind.CLOCK_BEYOND) {
      context.simulator().clocksBeyondBound();
    }
  }
}
