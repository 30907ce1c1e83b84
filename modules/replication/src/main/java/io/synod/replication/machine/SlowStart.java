package io.synod.replication.machine;

import io.synod.peers.timing.Durations;

/**
 * A window of commands that opens only as fast as answers come, as in TCP. The measured cost says
 * nothing about a sudden burst, whose commands may be much slower. Loop thread only.
 */
final class SlowStart {
  private static final int LEAST = 32;
  /** The window grows by this factor in a round trip, up to this multiple of what was used. */
  private static final int FACTOR = 4;

  private long window = LEAST;
  /** The most commands that were in the log at once, since {@link #periodStart}. */
  private long peak;
  private long periodStart;

  SlowStart(long now) {
    this.periodStart = now;
  }

  long window() {
    return window;
  }

  long peak() {
    return peak;
  }

  void used(long commands) {
    peak = Math.max(peak, commands);
  }

  void answered() {
    if (window < FACTOR * peak) {
      window = Math.min(window + FACTOR - 1, FACTOR * peak);
    }
  }

  /** Once in a period, closes the part of the window that was not needed. */
  void shrinkIfDue(long now, long inLog) {
    if (now - periodStart >= Durations.SELDOM) {
      window = Math.max(LEAST, Math.min(window, FACTOR * peak));
      peak = inLog;
      periodStart = now;
    }
  }
}
