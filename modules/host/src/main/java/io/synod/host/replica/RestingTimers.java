package io.synod.host.replica;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The timers of a node that can rest. While it rests, a timer that is due waits, and so sets no
 * next one. For the algorithms that is a pause of their process, which they tolerate at any time;
 * the clock goes on, so leases end as always.
 */
final class RestingTimers implements Timers {
  /** Longer timers are periodic tasks. On a common grid, they share their turns. */
  private static final long PERIODIC_NANOS = Duration.ofMillis(50).toNanos();
  static final long GRID_NANOS = Duration.ofMillis(100).toNanos();

  private final Timers timers;
  private final Clock clock;
  private final long origin;
  private final List<Held> due = new ArrayList<>();
  private boolean resting;

  RestingTimers(Timers timers, Clock clock) {
    this.timers = timers;
    this.clock = clock;
    this.origin = clock.nanos();
  }

  @Override
  public Timer after(long delayNanos, Runnable task) {
    boolean onGrid = delayNanos >= PERIODIC_NANOS && delayNanos < Long.MAX_VALUE / 2;
    long later = onGrid ? Math.floorMod(origin - clock.nanos() - delayNanos, GRID_NANOS) : 0;
    Held held = new Held(task);
    held.timer = timers.after(delayNanos + later, held);
    return held;
  }

  boolean areResting() {
    return resting;
  }

  void rest() {
    resting = true;
  }

  void wake() {
    resting = false;
    due.forEach(held -> held.timer = timers.after(0, held));
    due.clear();
  }

  private final class Held implements Timer, Runnable {
    private final Runnable task;
    private Timer timer;

    Held(Runnable task) {
      this.task = task;
    }

    @Override
    public void run() {
      if (resting) {
        due.add(this);
      } else {
        task.run();
      }
    }

    @Override
    public void cancel() {
      timer.cancel();
      due.remove(this);
    }
  }
}
