package io.synod.replication.limits;

import io.synod.api.effect.Clock;
import io.synod.peers.timing.Durations;

/**
 * Measures for how long one kind of request has had no answer. A time-out is no answer, so the
 * stall outlasts the requests that began it. When no request is left that could end the stall,
 * probes take their place. Loop thread only.
 */
public final class StallWatch {
  private final Clock clock;
  private final Runnable probe;
  private boolean unanswered;
  private long since;
  private long triedAt;

  /** {@code probe} sends a request without effect that takes the way of the real ones. */
  public StallWatch(Clock clock, Runnable probe) {
    this.clock = clock;
    this.probe = probe;
  }

  /** A request needs an answer. */
  public void requested() {
    triedAt = clock.nanos();
    if (!unanswered) {
      unanswered = true;
      since = triedAt;
    }
  }

  /** A request or a probe has its answer, or no answer is needed any more. */
  public void end() {
    unanswered = false;
  }

  /** Called many times a second; {@code waiting} tells whether a request waits now. */
  public void check(boolean waiting) {
    if (waiting) {
      requested();
    } else if (unanswered && clock.nanos() - triedAt >= Durations.RESEND_MAX) {
      requested();
      probe.run();
    }
  }

  /** For how long there was no answer; 0 if none is missing. */
  public long nanos() {
    return unanswered ? clock.nanos() - since : 0;
  }
}
