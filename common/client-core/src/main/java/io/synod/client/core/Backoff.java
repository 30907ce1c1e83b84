package io.synod.client.core;

import java.util.random.RandomGenerator;

/**
 * The pause before the next attempt. It doubles after each failure, with random jitter of up to a
 * half.
 */
final class Backoff {
  private final long min;
  private final long max;
  private final RandomGenerator random;
  private long current;

  Backoff(long min, long max, RandomGenerator random) {
    this.min = min;
    this.max = Math.max(min, max);
    this.random = random;
  }

  void succeeded() {
    current = 0;
  }

  long next() {
    current = current == 0 ? min : Math.min(max, current * 2);
    return withJitter(current);
  }

  long shortest() {
    return withJitter(min);
  }

  private long withJitter(long pause) {
    return pause - random.nextLong(pause / 2 + 1);
  }
}
