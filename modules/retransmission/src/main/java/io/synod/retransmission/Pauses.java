package io.synod.retransmission;

import java.time.Duration;

/**
 * The pauses between the messages of one peer. A peer on a busy machine shows short pauses before
 * it has a long one, so they tell how much silence is still normal.
 */
final class Pauses {
  /** Longer pauses count as this one, which is enough to leave all to the default time-outs. */
  private static final long MAX_NANOS = Duration.ofSeconds(1).toNanos();
  /** A process that has just started loads and compiles its code. */
  private static final long START_NANOS = Duration.ofSeconds(2).toNanos();
  private static final long MEMORY_NANOS = Duration.ofMinutes(5).toNanos();

  private final long startedAt;
  private long heardAt;
  private long longest;
  private long longestAt;

  Pauses(long now) {
    heardAt = now;
    startedAt = now;
    longestAt = now;
  }

  void heard(long now) {
    long pause = Math.min(now - heardAt, MAX_NANOS);
    heardAt = now;
    if (now - longestAt >= MEMORY_NANOS) {
      longest = Math.max(pause, longest / 2);
      longestAt = now;
    } else if (pause >= longest && now - startedAt >= START_NANOS) {
      longest = pause;
      longestAt = now;
    }
  }

  /** Whether the present silence is more than twice as long as recent pauses, if known. */
  boolean isUnusual(long now) {
    return heardAt - startedAt >= START_NANOS && now - heardAt > 2 * longest;
  }
}
