package io.synod.node.leader;

import io.synod.replication.machine.MachineReports;
import java.time.Duration;

/**
 * How far the state machine of the leader may lag before it hands over. A hand-over does not help
 * if the role itself brings the work, such as a long query at the start of each term. So each one
 * doubles the patience, until it outlasts any finite work. Every replica sees the same leaders and
 * their reports, and so needs no message for this. Loop thread only.
 *
 * <p>A leader that has kept up for twice as long as its lagging predecessors had led is past that
 * work. If it hangs then, it is replaced after the usual time.
 */
final class LagPatience {
  private static final long USUAL_NANOS = MachineReports.LAG_NANOS;
  /** Hand-overs that are so far apart have nothing to do with each other. */
  private static final long MEMORY_NANOS = Duration.ofMinutes(10).toNanos();

  /** The patience with which a term begins. */
  private long initialNanos = USUAL_NANOS;
  /** A leader that has kept up for this time has the usual patience again. */
  private long settlingNanos;
  private long nanos = USUAL_NANOS;
  private long keepsUpSince;

  LagPatience(long now) {
    keepsUpSince = now;
  }

  long nanos() {
    return nanos;
  }

  /** Called regularly. A gap between two calls counts as time without a lag. */
  void observe(long now, boolean leaderLags) {
    if (now - keepsUpSince >= MEMORY_NANOS) {
      initialNanos = USUAL_NANOS;
      settlingNanos = 0;
    }
    if (now - keepsUpSince >= settlingNanos) {
      nanos = USUAL_NANOS;
    }
    if (leaderLags) {
      keepsUpSince = now;
    }
  }

  /**
   * Called when a leader has lagged at the end of a term of {@code ledNanos}, and its successor has
   * not.
   */
  void handedOver(long ledNanos) {
    initialNanos = Math.max(initialNanos, 2 * Math.min(nanos, ledNanos));
    settlingNanos = Math.max(settlingNanos, 2 * ledNanos);
  }

  void termBegins(long now) {
    nanos = initialNanos;
    keepsUpSince = now;
  }
}
