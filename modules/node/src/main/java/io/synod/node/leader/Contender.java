package io.synod.node.leader;

import java.time.Duration;

/** What a node knows about one preferred member: since when it is fit, and how long it must be. */
final class Contender {
  /** Several reports, so that a busy machine or a slow link does not count as a failure. */
  private static final long SILENT_NANOS = Duration.ofSeconds(1).toNanos();
  private static final int MAX_DOUBLINGS = 6;

  private final long firstWait;
  private int doublings;
  /** Null while the member is not fit. */
  private Streak streak;

  /** Reports without a gap, from the time of the first one to the time and number of the last. */
  private record Streak(long since, long heardAt, long number) {}

  Contender(long firstWait) {
    this.firstWait = firstWait;
  }

  /** The member reports that it is fit. A gap in the numbers shows a loss, a lapse or a restart. */
  void reported(long number, long now) {
    if (isFit(now) && number == streak.number()) {
      return;
    }
    boolean continues = isFit(now) && number == streak.number() + 1;
    streak = new Streak(continues ? streak.since() : now, now, number);
  }

  /** Its time starts again with the next report. */
  void reset() {
    streak = null;
  }

  boolean isFit(long now) {
    return streak != null && now - streak.heardAt() <= SILENT_NANOS;
  }

  /** Whether it has been fit for so long that it is worth waiting for. */
  boolean isSteady(long now) {
    return hasBeenFit(now, firstWait / 2);
  }

  /** Whether it may take over. */
  boolean isDue(long now) {
    return hasBeenFit(now, firstWait << doublings);
  }

  private boolean hasBeenFit(long now, long nanos) {
    return isFit(now) && streak.heardAt() - streak.since() >= nanos;
  }

  /** It has lost the leadership to a worse member after that time, or has not taken it at all. */
  void lost(long ledNanos) {
    boolean early = ledNanos < firstWait << MAX_DOUBLINGS;
    doublings = early ? Math.min(MAX_DOUBLINGS, doublings + 1) : 0;
  }
}
