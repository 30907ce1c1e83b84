package io.synod.tools.network;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** Which connections between nodes are interrupted or slow. Any thread. */
final class Links {
  static final long UNLIMITED = Long.MAX_VALUE;

  /** A wait takes a millisecond at least, which is too long for a small message. */
  private static final long BURST_NANOS = TimeUnit.MICROSECONDS.toNanos(200);
  /** Bytes that have only waited for the proxy's thread make up for that, up to this time. */
  private static final long LATE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final boolean[][] cut;
  private final long[] delayMillis;
  private final long[] bytesPerSecond;
  /** When each node will have sent the bytes that wait for its bandwidth. */
  private final long[] busyUntil;

  Links(int nodes) {
    cut = new boolean[nodes][nodes];
    delayMillis = new long[nodes];
    bytesPerSecond = new long[nodes];
    busyUntil = new long[nodes];
    Arrays.fill(bytesPerSecond, UNLIMITED);
    Arrays.fill(busyUntil, System.nanoTime());
  }

  synchronized void cut(int from, int to, boolean now) {
    cut[from][to] = now;
    notifyAll();
  }

  synchronized void delay(int from, long millis) {
    delayMillis[from] = millis;
  }

  /** Sets the bandwidth that all connections of a node share. */
  synchronized void limit(int from, long rate) {
    bytesPerSecond[from] = rate;
  }

  /** Blocks until these bytes of {@code from} may reach {@code to}. */
  synchronized void pass(int from, int to, int bytes, boolean wereWaiting)
      throws InterruptedException {
    long now = System.nanoTime();
    long credit = wereWaiting ? LATE_NANOS : BURST_NANOS;
    busyUntil[from] = now + Math.max(-credit, busyUntil[from] - now)
        + TimeUnit.SECONDS.toNanos(bytes) / bytesPerSecond[from];
    long until = busyUntil[from] + TimeUnit.MILLISECONDS.toNanos(delayMillis[from]);
    while (cut[from][to] || until - System.nanoTime() > 0) {
      long left = TimeUnit.NANOSECONDS.toMillis(until - System.nanoTime()) + 1;
      wait(cut[from][to] ? 0 : Math.max(1, left));
    }
  }
}
