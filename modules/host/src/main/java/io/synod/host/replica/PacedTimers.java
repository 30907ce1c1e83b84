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
 *
 * <p>Timers repeat questions, and so add load. On a host that is short of time, they would keep it
 * from ever answering. So the later they run, the longer is their next pause.
 */
final class PacedTimers implements Timers {
  /** Shorter timers only defer a task to a later turn. */
  private static final long EXACT_NANOS = Duration.ofMillis(2).toNanos();
  private static final long LONG_NANOS = Duration.ofMillis(50).toNanos();
  /** A group that decides values all the time shows by that what most of its timers would ask. */
  private static final long FLOWING_NANOS = Duration.ofSeconds(3).toNanos();
  private static final int PAUSE_PER_LATENESS = 8;
  /** One stall of the process is no overload, so a longer pause needs several late runs. */
  private static final int GROWTH = 4;
  private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(16).toNanos();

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
  /** Whether a value was decided during the present pause. */
  private boolean flowing;
  /** The least pause, by how late the last ones have ended. */
  private long backOff;
  /** A short timer that sets another one polls. */
  private boolean inShortTimer;
  private Timer next;
  private long nextDue;

  /** {@code before} and {@code after} surround each run of the longer timers. */
  PacedTimers(Timers timers, Clock clock, Runnable before, Runnable after) {
    this.timers = timers;
    this.clock = clock;
    this.before = before;
    this.after = after;
    this.ranAt = clock.nanos();
    this.next = pause(pace.nanos);
  }

  @Override
  public Timer after(long delayNanos, Runnable task) {
    if (delayNanos < EXACT_NANOS) {
      return timers.after(delayNanos, task);
    } else if (delayNanos < LONG_NANOS) {
      return timers.after(inShortTimer ? relaxed(delayNanos) : delayNanos, () -> runShort(task));
    }
    Paced timer = new Paced(clock.nanos() + Math.min(delayNanos, Long.MAX_VALUE / 2), task);
    pending.add(timer);
    return timer;
  }

  /** The next command of a busy group usually makes the task needless. */
  @Override
  public Timer lazily(long delayNanos, Runnable task) {
    return timers.after(pace == Pace.STEADY ? relaxed(delayNanos) : delayNanos, task);
  }

  private long relaxed(long delayNanos) {
    return Math.max(delayNanos, Math.max(LONG_NANOS, Math.min(Pace.STEADY.nanos, backOff)));
  }

  private Timer pause(long nanos) {
    nextDue = clock.nanos() + nanos;
    return timers.after(nanos, () -> {
      long limit = Math.min(MAX_PAUSE_NANOS, Math.max(Pace.STEADY.nanos, GROWTH * backOff));
      backOff = Math.min(limit, PAUSE_PER_LATENESS * (clock.nanos() - nextDue));
      endOfPause();
    });
  }

  /** Whether the host is so short of time that even a steady pace is too quick. */
  boolean isOverloaded() {
    return pace != Pace.RESTING
        && Math.max(backOff, PAUSE_PER_LATENESS * (clock.nanos() - nextDue)) >= Pace.STEADY.nanos;
  }

  private void runShort(Runnable task) {
    inShortTimer = true;
    task.run();
    inShortTimer = false;
  }

  Pace pace() {
    return pace;
  }

  void pace(Pace other) {
    if (pace == Pace.RESTING && other == Pace.STEADY) {
      // Thousands may wake at once, and their requests come first.
      pace = other;
      backOff = 0;
      next = pause(pace.nanos);
    } else if (other != pace) {
      pace = other;
      schedule();
    }
  }

  void onDecision() {
    flowing = true;
  }

  private void schedule() {
    next.cancel();
    if (pace != Pace.RESTING) {
      next = pause(Math.max(0, ranAt + Math.max(pace.nanos, backOff) - clock.nanos()));
    }
  }

  private void endOfPause() {
    boolean waits = flowing && pace == Pace.STEADY && clock.nanos() - ranAt < FLOWING_NANOS;
    flowing = false;
    if (waits) {
      next = pause(pace.nanos);
    } else {
      run();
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
