package io.synod.runtime.node.io;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Notices when forces of the journal take much longer than usual, also while one has not returned
 * yet. They end in the order in which they began. Thread-safe.
 */
final class ForceTimes {
  /** Operators and users notice a longer delay. */
  private static final long SLOW_NANOS = Duration.ofMillis(500).toNanos();
  /** Long enough that the state does not change between two slow forces. */
  private static final long REMEMBERED_NANOS = Duration.ofSeconds(3).toNanos();

  private final Queue<Long> running = new ConcurrentLinkedQueue<>();
  private volatile long slowUntil = System.nanoTime();

  void begins(long now) {
    running.add(now);
  }

  void ends(long now) {
    if (now - running.remove() >= SLOW_NANOS) {
      slowUntil = now + REMEMBERED_NANOS;
    }
  }

  /** Whether a force was slow in the last seconds, or is now. */
  boolean areSlow(long now) {
    Long began = running.peek();
    return slowUntil - now > 0 || began != null && now - began >= SLOW_NANOS;
  }
}
