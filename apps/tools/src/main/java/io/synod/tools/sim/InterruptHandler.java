package io.synod.tools.sim;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Handles Ctrl-C until it is closed: asks the work to stop. The process then ends after the results
 * so far were printed and this handler was closed.
 */
final class InterruptHandler implements AutoCloseable {
  private static final long TIMEOUT_SECONDS = 30;

  private final CountDownLatch printed = new CountDownLatch(1);
  private final Thread hook = new Thread(this::stop, "synod-sim-interrupted");
  private volatile boolean requested;

  InterruptHandler() {
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /** Whether the work must stop. */
  boolean requested() {
    return requested;
  }

  private void stop() {
    requested = true;
    try {
      printed.await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    printed.countDown();
    if (!requested) {
      Runtime.getRuntime().removeShutdownHook(hook);
    }
  }
}
