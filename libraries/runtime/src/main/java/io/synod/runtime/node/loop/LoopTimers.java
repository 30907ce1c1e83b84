package io.synod.runtime.node.loop;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Timers;
import java.util.TreeMap;

/** The timers of the loop, in the order of their deadlines. Loop thread only. */
public final class LoopTimers implements Timers {
  /** No timer is pending. */
  static final long NEVER = Long.MAX_VALUE;

  private final Clock clock;
  private final long origin;
  private final TreeMap<Deadline, Runnable> pending = new TreeMap<>();
  private long added;

  /** Timers with the same time run in the order of their numbers. */
  private record Deadline(long nanos, long number) implements Comparable<Deadline> {
    @Override
    public int compareTo(Deadline other) {
      return nanos != other.nanos
          ? Long.compare(nanos, other.nanos) : Long.compare(number, other.number);
    }
  }

  public LoopTimers(Clock clock) {
    this.clock = clock;
    this.origin = clock.nanos();
  }

  @Override
  public Timer after(long delayNanos, Runnable task) {
    Deadline deadline = new Deadline(now() + Math.min(Math.max(0, delayNanos), NEVER / 2), added++);
    pending.put(deadline, task);
    return () -> pending.remove(deadline);
  }

  /**
   * Runs the timers that are due and returns their number. They may cancel timers, and add timers
   * for a later call.
   */
  public int fire() {
    Deadline end = new Deadline(now(), added);
    int fired = 0;
    while (!pending.isEmpty() && pending.firstKey().compareTo(end) < 0) {
      pending.pollFirstEntry().getValue().run();
      fired++;
    }
    return fired;
  }

  /** Nanoseconds until the earliest deadline, at least 0, or {@link #NEVER}. */
  long untilNext() {
    return pending.isEmpty() ? NEVER : Math.max(0, pending.firstKey().nanos() - now());
  }

  private long now() {
    return clock.nanos() - origin;
  }
}
