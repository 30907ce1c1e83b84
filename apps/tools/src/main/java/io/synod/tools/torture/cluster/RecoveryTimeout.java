package io.synod.tools.torture.cluster;

import java.time.Duration;

/**
 * How long the service may need until it is healthy. A slow machine gets more time: the first start
 * of the servers shows how slow it is. Any thread.
 */
public final class RecoveryTimeout {
  public static final int USUAL_SECONDS = 90;
  private static final Duration USUAL_START = Duration.ofSeconds(10);

  private volatile Duration time;

  public RecoveryTimeout(Duration time) {
    this.time = time;
  }

  public Duration time() {
    return time;
  }

  /** A limit of this many seconds, which is longer or shorter in proportion to {@link #time}. */
  public Duration scaled(int seconds) {
    return time.multipliedBy(seconds).dividedBy(USUAL_SECONDS);
  }

  /** Call it once, with the time that the first start of all servers took. */
  public void adapt(Duration start) {
    long times = start.dividedBy(USUAL_START);
    time = time.multipliedBy(Math.max(1, times));
  }
}
