package io.synod.testkit.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SimulatedTimersTest {
  private final EventSimulator simulator = new EventSimulator(1);
  private final SimulatedClock clock = new SimulatedClock(simulator, 12_345);
  private final List<Long> fired = new ArrayList<>();
  private boolean alive = true;
  private final SimulatedTimers timers =
      new SimulatedTimers(simulator, clock, () -> alive, Runnable::run);

  @Test
  void aTimerUsesTheClockOfItsNode() {
    clock.rate(2.0);
    timers.after(EventSimulator.SECOND, () -> fired.add(simulator.now()));
    simulator.runUntil(EventSimulator.SECOND);
    assertThat(fired).hasSize(1);
    assertThat(fired.get(0)).isBetween(EventSimulator.SECOND / 2, EventSimulator.SECOND / 2 + 2);
  }

  @Test
  void aTimerIsNotEarlyWhenTheClockSlowsDownMeanwhile() {
    long due = clock.nanos() + EventSimulator.SECOND;
    clock.rate(2.0);
    timers.after(EventSimulator.SECOND, () -> fired.add(clock.nanos()));
    clock.rate(0.5);
    simulator.runUntil(EventSimulator.SECOND);
    assertThat(fired).isEmpty();
    simulator.runUntil(3 * EventSimulator.SECOND);
    assertThat(fired).hasSize(1);
    assertThat(fired.get(0)).isGreaterThanOrEqualTo(due);
  }

  @Test
  void cancelledTimersAndThoseOfAnEarlierRunDoNotFire() {
    timers.after(EventSimulator.SECOND, () -> fired.add(1L)).cancel();
    timers.after(EventSimulator.SECOND, () -> fired.add(2L));
    alive = false;
    simulator.runUntil(3 * EventSimulator.SECOND);
    assertThat(fired).isEmpty();
  }
}
