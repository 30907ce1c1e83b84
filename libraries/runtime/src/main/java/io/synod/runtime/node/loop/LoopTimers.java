package io.synod.runtime.node.loop;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Timers;
import java.util.TreeSet;

/** The timers of the loop, in the order of their deadlines. Loop thread only. */
public final class LoopTimers implements Timers {
  /** No timer is pending. */
  static final long NEVER = Long.MAX_VALUE;

  private final Clock clock;
  private final long origin;
  private final TreeSet<Deadline> pending = new TreeSet<>();
  /** The time of the first one. Each turn asks for it. */
  private long earliest = NEVER;
  private long added;

  /** Timers with the same time run in the order of their numbers. */
  private final class Deadline implements Comparable<Deadline>, Timer {
    private final long nanos;
    private final long number = added++;
    /** Null once it has run or is cancelled, because its owner may keep the timer. */
    private Runnable task;

    Deadline(long nanos, Runnable task) {
      this.nanos = nanos;
      this.task = task;
    }

    @Override
    public int compareTo(Deadline other) {
      return nanos != other.nanos
          ? Long.compare(nanos, other.nanos) : Long.compare(number, other.number);
    }

    @Override
    public void cancel() {
      task = null;
      if (pending.remove(this) && nanos == earliest) {
        earliest = pending.isEmpty() ? NEVER : pending.first().nanos;
      }
    }
  }

  public LoopTimers(Clock clock) {
    this.clock = clock;
    this.origin = clock.nanos();
  }

  @Override
  public Timer after(long delayNanos, Runnable task) {
    Deadline deadline = new Deadline(now() + Math.min(Math.max(0, delayNanos), NEVER / 2), task);
    pending.add(deadline);
    earliest = Math.min(earliest, deadline.nanos);
    return deadline;
  }

  /**
   * Runs the timers that are due and returns their number. They may cancel timers, and add timers
   * for a later call.
   */
  public int fire() {
    long now = now();
    long known = added;
    int fired = 0;
    while (earliest <= now && pending.first().number < known) {
      Deadline first = pending.first();
      Runnable task = first.task;
      first.cancel();
      task.run();
      fired++;
    }
    return fired;
  }

  /** Nanoseconds until the earliest deadline, at least 0, or {@link #NEVER}. */
  long untilNext() {
    return earliest == NEVER ? NEVER : Math.max(0, earliest - now());
  }

  /** Nanoseconds since these timers were made. */
  long now() {
    return clock.nanos() - origin;
  }
}
