package io.synod.host.replica;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Timers;
import io.synod.api.effect.Timers.Timer;
import io.synod.node.Activity.Pace;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.Schedule;
import io.synod.peers.timing.TimerKind;
import java.util.ArrayList;
import java.util.List;

/**
 * The timers of a node in a host, by their {@link TimerKind}. Periodic tasks and retransmissions
 * run together in one turn, a <em>round</em>, as often as the pace allows. For the algorithms that
 * is like pauses of their process, which they tolerate at any time; the clock goes on, so leases
 * end as always.
 *
 * <p>Timers repeat questions, and so add load. On a host that is short of time, they would keep it
 * from ever answering. So the later they run, the longer is their next pause.
 */
final class PacedTimers {
  private static final int PAUSE_PER_LATENESS = 8;
  /** One stall of the process is no overload, so a longer pause needs several late runs. */
  private static final int GROWTH = 4;
  private static final long MAX_PAUSE_NANOS = 16 * Schedule.STEADY_ROUND_NANOS;

  private final Timers timers;
  private final Timers rounds;
  private final Clock clock;
  private final Runnable before;
  private final Runnable after;
  private final Runnable wake;
  private final List<Paced> pending = new ArrayList<>();
  private Pace pace = Pace.QUICK;
  private long ranAt;
  /** Whether a value was decided during the present pause. */
  private boolean flowing;
  /** The least pause, by how late the last ones have ended. */
  private long backOff;
  /** A poll that sets another one has not found what it waits for. */
  private boolean inPoll;
  private Timer next;
  private long nextDue;

  /**
   * {@code before} and {@code after} surround each round. {@code wake} is called if the node sets a
   * timer that would wait until its sleep ends.
   */
  PacedTimers(
      Timers timers, Timers rounds, Clock clock, Runnable before, Runnable after, Runnable wake) {
    this.timers = timers;
    this.rounds = rounds;
    this.clock = clock;
    this.before = before;
    this.after = after;
    this.wake = wake;
    this.ranAt = clock.nanos();
    this.next = pause(pace.nanos());
  }

  Timer after(TimerKind kind, long delayNanos, Runnable task) {
    return switch (kind) {
      case DEADLINE -> timers.after(delayNanos, task);
      case POLL -> timers.after(inPoll ? relaxed(delayNanos) : delayNanos, () -> poll(task));
      case RETRANSMISSION, PERIODIC -> {
        if (pace == Pace.ASLEEP) {
          wake.run();
        }
        yield inRound(kind, delayNanos, task);
      }
    };
  }

  /** Runs the task in the first round after that delay, whenever that may be. */
  Timer inRound(TimerKind kind, long delayNanos, Runnable task) {
    Paced timer = new Paced(kind, clock.nanos() + Math.min(delayNanos, Long.MAX_VALUE / 2), task);
    pending.add(timer);
    return timer;
  }

  boolean awaitsAnswer() {
    return pending.stream().anyMatch(timer -> timer.kind == TimerKind.RETRANSMISSION);
  }

  /** The next command of a busy group usually makes the task needless. */
  Timer lazily(long delayNanos, Runnable task) {
    return timers.after(pace == Pace.STEADY ? relaxed(delayNanos) : delayNanos, task);
  }

  private long relaxed(long delayNanos) {
    return Math.max(
        delayNanos, Math.max(Durations.HEARTBEAT, Math.min(Pace.STEADY.nanos(), backOff)));
  }

  private Timer pause(long nanos) {
    nextDue = clock.nanos() + nanos;
    return rounds.after(nanos, () -> {
      long limit = Math.min(MAX_PAUSE_NANOS, Math.max(Pace.STEADY.nanos(), GROWTH * backOff));
      backOff = Math.min(limit, PAUSE_PER_LATENESS * (clock.nanos() - nextDue));
      endOfPause();
    });
  }

  /** Whether the host is so short of time that even a steady pace is too quick. */
  boolean isOverloaded() {
    return pace != Pace.ASLEEP
        && Math.max(backOff, PAUSE_PER_LATENESS * (clock.nanos() - nextDue)) >= Pace.STEADY.nanos();
  }

  private void poll(Runnable task) {
    inPoll = true;
    task.run();
    inPoll = false;
  }

  Pace pace() {
    return pace;
  }

  void pace(Pace other) {
    if (pace == Pace.ASLEEP && other == Pace.STEADY) {
      // Thousands may wake at once, and their requests come first.
      pace = other;
      backOff = 0;
      next = pause(pace.nanos());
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
    if (pace != Pace.ASLEEP) {
      next = pause(Math.max(0, ranAt + Math.max(pace.nanos(), backOff) - clock.nanos()));
    }
  }

  private void endOfPause() {
    boolean waits = flowing && pace == Pace.STEADY
        && clock.nanos() - ranAt < Schedule.BUSY_ROUND_NANOS;
    flowing = false;
    if (waits) {
      next = pause(pace.nanos());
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
    private final TimerKind kind;
    private final long due;
    private final Runnable task;

    Paced(TimerKind kind, long due, Runnable task) {
      this.kind = kind;
      this.due = due;
      this.task = task;
    }

    @Override
    public void cancel() {
      int at = pending.lastIndexOf(this); // usually one of the newest
      if (at >= 0) {
        pending.remove(at);
      }
    }
  }
}
