package io.synod.testkit.simulator.run;

import io.synod.testkit.simulator.node.SimulatedMachine;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.List;

/**
 * Minutes to days in which nothing happens, at the cost of a moment. All clocks move forward while
 * the nodes are paused, so that no timer and no heartbeat of that time is simulated.
 */
public final class IdlePeriod {
  private static final long MINUTE = 60 * EventSimulator.SECOND;
  /** The longest period is 2^13 times the shortest: 6 minutes to 34 days. */
  private static final int DOUBLINGS = 13;
  private static final long SHORTEST = 6 * MINUTE;

  private IdlePeriod() {}

  /**
   * Lets a period pass whose length the seed draws.
   *
   * @param settling the time in which steps at passive acceptors end: they must not be late
   */
  public static void pass(EventSimulator simulator, List<? extends SimulatedMachine> nodes,
      SeededRandom random, long settling) {
    nodes.forEach(node -> node.pause(settling + 1));
    simulator.runUntil(simulator.now() + settling);
    long least = SHORTEST << random.nextInt(DOUBLINGS);
    simulator.skip(least + random.nextLong(least));
  }
}
