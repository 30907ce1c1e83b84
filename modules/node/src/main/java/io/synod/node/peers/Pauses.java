package io.synod.node.peers;

import java.time.Duration;

/**
 * The pauses between the messages of one peer. A peer on a busy machine shows short pauses before
 * it has a long one, so they tell how much silence is still normal.
 */
final class Pauses {
  /** The peer has failed, as far as the default time-outs are concerned. */
  private static final long FAILURE_NANOS = Duration.ofSeconds(1).toNanos();
  /** A process that has just started loads and compiles its code. */
  private static final long START_NANOS = Duration.ofSeconds(2).toNanos();
  private static final long MEMORY_NANOS = Duration.ofMinutes(5).toNanos();

  private long heardAt;
  private long startedAt;
  private long longest;
  private long longestAt;

  Pauses(long now) {
    heardAt = now;
    startedAt = now;
    longestAt = now;
  }

  void heard(long now) {
    long pause = now - heardAt;
    heardAt = now;
    if (pause >= FAILURE_NANOS) {
      startedAt = now;
    } else if (now - longestAt >= MEMORY_NANOS) {
      longest = Math.max(pause, longest / 2);
      longestAt = now;
    } else if (pause > longest && now - startedAt >= START_NANOS) {
      longest = pause;
      longestAt = now;
    }
  }

  /** Whether the present silence is more than twice as long as recent pauses, if known. */
  boolean isUnusual(long now) {
    return heardAt - startedAt >= START_NANOS && now - heardAt > 2 * longest;
  }
}
