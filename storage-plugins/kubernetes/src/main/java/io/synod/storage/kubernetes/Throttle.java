package io.synod.storage.kubernetes;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The time before which an API server wants no request. It outlives the connections, because a node
 * opens a new one after each failure. Any thread.
 */
final class Throttle {
  private static final Duration USUAL = Duration.ofSeconds(1);
  private static final Duration SHORTEST = Duration.ofMillis(100);
  /** A wrong header must not take the witness away for long. */
  private static final Duration LONGEST = Duration.ofMinutes(5);

  private final AtomicLong end = new AtomicLong(System.nanoTime());

  /** Begins the pause that a header {@code Retry-After} names; Kubernetes sends seconds. */
  void pause(String retryAfter) {
    Duration wanted =
        retryAfter.matches("[0-9]{1,9}") ? Duration.ofSeconds(Long.parseLong(retryAfter)) : USUAL;
    long nanos = Math.min(Math.max(wanted.toNanos(), SHORTEST.toNanos()), LONGEST.toNanos());
    end.accumulateAndGet(System.nanoTime() + nanos, (old, next) -> next - old > 0 ? next : old);
  }

  /**
   * Blocks until the pause is over. Returns false at once if that is after {@code deadline}, a
   * {@link System#nanoTime}.
   */
  boolean await(long deadline) throws InterruptedException {
    CountDownLatch never = new CountDownLatch(1);
    for (long until = end.get(); until - System.nanoTime() > 0; until = end.get()) {
      if (until - deadline > 0) {
        return false;
      }
      never.await(until - System.nanoTime(), TimeUnit.NANOSECONDS);
    }
    return true;
  }
}
