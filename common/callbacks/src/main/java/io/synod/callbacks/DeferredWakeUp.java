package io.synod.callbacks;

import io.synod.callbacks.CallbackExecutor.Batch;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Wakes a loop once for all requests that the callbacks of one batch make. Callbacks often submit
 * the next command. If the first one woke the loop, it would get an instance of its own, and the
 * others would have to wait for that. Thread-safe.
 */
public final class DeferredWakeUp {
  /** So a slow callback hardly delays the requests before it, or one that it waits for. */
  private static final long SLEEP_NANOS = 1_000_000;

  private final Runnable wake;
  private final AtomicInteger batches = new AtomicInteger();
  private final AtomicInteger wakings = new AtomicInteger();
  /** The thread whose requests do not wake the loop; usually null. */
  private volatile Thread deferring;

  /** {@code wake} runs after each batch, on its thread. */
  public DeferredWakeUp(Runnable wake) {
    this.wake = wake;
  }

  /** Called on the loop. The result must be run instead of {@code batch}. */
  public Batch after(Batch batch) {
    if (batch.size() < 2) {
      return batch;
    }
    batches.incrementAndGet();
    return new Batch() {
      @Override
      public int size() {
        return batch.size();
      }

      @Override
      public void run(int index) {
        if (index == 0) {
          deferring = Thread.currentThread();
        }
        try {
          batch.run(index);
        } finally {
          if (index == size() - 1) {
            deferring = null;
            batches.decrementAndGet();
            wake.run();
          }
        }
      }
    };
  }

  /** Called on the loop before blocked threads are woken. Run the result when all are awake. */
  public Runnable whileWaking() {
    batches.incrementAndGet();
    wakings.incrementAndGet();
    return () -> {
      wakings.decrementAndGet();
      batches.decrementAndGet();
      wake.run();
    };
  }

  /** Whether a request of the calling thread need not wake the loop. */
  public boolean isDeferred() {
    return Thread.currentThread().equals(deferring);
  }

  /**
   * Whether a batch runs now. Threads that it releases from {@code join} submit their next commands
   * just like callbacks, and need not wake the loop either.
   */
  public boolean isAnswering() {
    return deferring != null || wakings.get() > 0;
  }

  /** How long the loop may sleep, if it has nothing to do for {@code nanos}. */
  public long limit(long nanos) {
    return batches.get() > 0 ? Math.min(nanos, SLEEP_NANOS) : nanos;
  }
}
