package io.synod.transport.netty;

import java.util.concurrent.ThreadLocalRandom;

/**
 * Pauses that double up to a limit. Each is shortened by a random part of up to one half, so that
 * peers do not retry at the same moment.
 */
final class Backoff {
  private final long min;
  private final long max;
  private long next;

  Backoff(long leastMillis, long mostMillis) {
    min = leastMillis;
    max = Math.max(leastMillis, mostMillis);
    next = min;
  }

  void reset() {
    next = min;
  }

  long nextMillis() {
    long pause = next;
    next = Math.min(max, next * 2);
    return pause - ThreadLocalRandom.current().nextLong(pause / 2 + 1);
  }
}
