package io.synod.broadcast;

import io.synod.api.effect.Clock;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Says when a state machine is too slow for the backlog in its journal. Such a backlog would grow
 * until the disk is full, so the snapshot of a peer should replace it.
 */
final class BacklogTrend {
  private static final long PERIOD_NANOS = Duration.ofSeconds(5).toNanos();
  /** A backlog that ends within so many periods is not worth a snapshot transfer. */
  private static final int PERIODS = 6;

  private final Clock clock;
  private OptionalLong sinceNanos = OptionalLong.empty();
  private long bytesBefore;

  BacklogTrend(Clock clock) {
    this.clock = clock;
  }

  /**
   * Called after each read of the backlog, of which {@code bytes} are left. True at most once a
   * period.
   */
  boolean isTooSlow(LongSupplier bytes) {
    long now = clock.nanos();
    if (sinceNanos.isPresent() && now - sinceNanos.getAsLong() < PERIOD_NANOS) {
      return false;
    }
    long left = bytes.getAsLong();
    boolean isSlow = sinceNanos.isPresent() && left > PERIODS * (bytesBefore - left);
    sinceNanos = OptionalLong.of(now);
    bytesBefore = left;
    return isSlow;
  }

  /** All values are delivered. */
  void ended() {
    sinceNanos = OptionalLong.empty();
  }
}
