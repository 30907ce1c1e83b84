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
    if (nanos < QUICK_NANOS) {
      size = Math.min(MOST, size + 1);
    } else {
      shrink();
    }
  }

  /** One piece is overdue, or has ended while the machine is busy. */
  void shrink() {
    size = Math.max(LEAST, size - 1);
  }
}
