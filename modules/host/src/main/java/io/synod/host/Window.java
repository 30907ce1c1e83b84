package io.synod.host;

import java.time.Duration;

/**
 * How many pieces of background work may run at once. It grows while they end quickly, and shrinks
 * while they do not. On a busy machine, more at once would only add time-outs and repetitions.
 */
final class Window {
  private static final int LEAST = 8;
  private static final int MOST = 400;
  private static final long QUICK_NANOS = Duration.ofSeconds(1).toNanos();

  private int size = LEAST;

  int size() {
    return size;
  }

  /** One piece has taken so long. */
  void ended(long nanos) {
    size = Math.max(LEAST, Math.min(MOST, nanos < QUICK_NANOS ? size + 1 : size - 1));
  }
}
