package io.synod.host.replica;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The timers of a node in a host. Short ones are exact. The longer ones, mostly periodic tasks, run
 * together in one turn, as often as the pace allows. For the algorithms that is like pauses of
 * their process, which they tolerate at any time; the clock goes on, so leases end as always.
 */
final class PacedTimers implements Timers {
  /** From here on, the next command of a busy group usually makes the timer needless. */
  private static final long EXACT_NANOS = Duration.ofMillis(2).toNanos();
  private static final long LONG_NANOS = Duration.ofMillis(50).toNanos();

  /** The least time between two runs of the longer timers. */
  enum Pace {
    /** While something unusual happens, such as an election. */
    QUICK(Duration.ofMillis(100)),
    /** While the node serves, and needs its timers only if a message is lost. */
    STEADY(Duration.ofSeconds(1)),
    /** They wait, and so set no next ones. */
    RESTING(Duration.ZERO);

    private final long nanos;

    Pace(Duration interval) {
      nanos = interval.toNanos();
    }
  }

  private final Timers timers;
  private final Clock clock;
  private final Runnable before;
  private final Runnable after;
  private final List<Paced> pending = new ArrayList<>();
  private Pace pace = Pace.QUICK;
  private long ranAt;
  private Timer next;

  /** {@code before} and {@code after} surround each run of the longer timers. */
  PacedTimers(Timers timers, Clock clock, Runnable before, Runnable after) {
    this.timers = timers;
    this.clock = clock;
    this.before = before;
    this.after = after;
    this.ranAt = clock.nanos();
    this.next = timers.after(pace.nanos, this::run);
  }

  @Override
  public Timer after(long delayNanos, Runnable task) {
    if (delayNanos < LONG_NANOS) {
      boolean mayWait = pace == Pace.STEADY && delayNanos >= EXACT_NANOS;
      return timers.after(mayWait ? LONG_NANOS : delayNanos, task);
    }
    Paced timer = new Paced(clock.nanos() + Math.min(delayNanos, Long.MAX_VALUE / 2), task);
    pending.add(timer);
    return timer;
  }

  Pace pace() {
    return pace;
  }

  void pace(Pace other) {
    if (other != pace) {
      pace = other;
      schedule();
    }
  }

  private void schedule() {
    next.cancel();
    if (pace != Pace.RESTING) {
      next = timers.after(Math.max(0, ranAt + pace.nanos - clock.nanos()), this::run);
    }
  }

  private void run() {
    ranAt = clock.nanos();
    before.run();
    // Tasks may add and cancel timers.
    for (Paced timer : List.copyOf(pending)) {
      if (ranAt - timer.due >= 0 && pending.remove(timer)) {
        timer.task.run();
      }
    }
    ranAt = clock.nanos();
    after.run();
    schedule();
  }

  private final class Paced implements Timer {
    private final long due;
    private final Runnable task;

    Paced(long due, Runnable task) {
      this.due = due;
      this.task = task;
    }

    @Override
    public void cancel() {
      pending.remove(this);
    }
  }
}
