package io.synod.integration.upgrade;

import static io.synod.integration.harness.Waiting.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/** Writes the numbers 0, 1, 2, … in the background. Each is repeated until it is acknowledged. */
final class SteadyWrites implements AutoCloseable {
  /** New JVMs need most of the processor for their start. */
  private static final long PAUSE_MILLIS = 100;
  private static final int SOME = 4;

  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final AtomicInteger acknowledged = new AtomicInteger();
  private volatile String lastFailure = "none";

  /** {@code write} throws unless it is acknowledged, and may take effect several times. */
  SteadyWrites(IntConsumer write) {
    thread.scheduleWithFixedDelay(() -> {
      try {
        write.accept(acknowledged.get());
        acknowledged.incrementAndGet();
      } catch (RuntimeException e) {
        lastFailure = e.toString();
      }
    }, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Waits for a few more writes, and returns the number of all that are acknowledged. */
  int awaitMore() {
    int goal = acknowledged.get() + SOME;
    eventually(() -> assertThat(acknowledged).as("the last failure: %s", lastFailure)
        .hasValueGreaterThanOrEqualTo(goal));
    return acknowledged.get();
  }

  /** Ends the writes, and returns the number of those that are acknowledged. */
  int end() {
    thread.shutdown();
    eventually(() -> assertThat(thread.isTerminated()).isTrue());
    return acknowledged.get();
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
