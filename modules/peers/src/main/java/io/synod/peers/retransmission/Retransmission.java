package io.synod.peers.retransmission;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Timers;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.TimerKind;
import java.util.function.LongPredicate;

/**
 * The retransmission module (Deconstructing Paxos §5, s-send): repeats a request until it is
 * answered or no longer needed. The delay doubles from a first value up to a maximum while there is
 * no answer, and starts with the first value again after every answer.
 *
 * <p>Uses one timer; an answer only costs one reading of the clock.
 */
public final class Retransmission {
  private final Timers timers;
  private final Clock clock;
  private final long firstNanos;
  private final long maxNanos;
  private final Runnable resend;
  private final Runnable onTimer = this::due;
  private Timers.Timer timer;
  private long delayNanos;
  private long heardNanos;
  private long sentNanos;
  private LongPredicate isUnderWay = sent -> false;

  /** With the usual delays, for a small question. */
  public Retransmission(Timers timers, Clock clock, Runnable resend) {
    this(timers, clock, Durations.RESEND, Durations.RESEND_MAX, resend);
  }

  /**
   * Calls {@code resend} when there was no answer for {@code firstNanos}, then with growing delays.
   */
  public Retransmission(
      Timers timers, Clock clock, long firstNanos, long maxNanos, Runnable resend) {
    this.timers = timers;
    this.clock = clock;
    this.firstNanos = firstNanos;
    this.maxNanos = maxNanos;
    this.resend = resend;
  }

  /**
   * Repeats nothing while {@code underWay} is true for the time of the start, the last answer or
   * the last repetition, whichever is latest.
   */
  public Retransmission unless(LongPredicate underWay) {
    isUnderWay = underWay;
    return this;
  }

  /** Starts to wait; no effect if it is waiting already. */
  public void start() {
    if (timer == null) {
      delayNanos = firstNanos;
      heardNanos = clock.nanos();
      sentNanos = heardNanos;
      timer = TimerKind.RETRANSMISSION.after(timers, delayNanos, onTimer);
    }
  }

  /** An answer has arrived. */
  public void answered() {
    heardNanos = clock.nanos();
    sentNanos = heardNanos;
    delayNanos = firstNanos;
  }

  /**
   * The other side runs, but has not answered the request yet: the delay is the first one again.
   */
  public void peerAlive() {
    delayNanos = firstNanos;
  }

  /** No answer is needed any more. */
  public void stop() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }

  /** Whether it is waiting. */
  public boolean waiting() {
    return timer != null;
  }

  private void due() {
    long silent = clock.nanos() - heardNanos;
    if (silent < delayNanos) {
      timer = TimerKind.RETRANSMISSION.after(timers, delayNanos - silent, onTimer);
    } else if (isUnderWay.test(sentNanos)) {
      timer = TimerKind.POLL.after(timers, Durations.POLL, onTimer);
    } else {
      delayNanos = Math.min(delayNanos * 2, maxNanos);
      timer = TimerKind.RETRANSMISSION.after(timers, delayNanos, onTimer);
      sentNanos = clock.nanos();
      resend.run();
    }
  }
}
