package io.synod.runtime.node.monitor;

import io.synod.api.heap.HeapUse;
import io.synod.runtime.config.HeapShare;
import java.util.concurrent.TimeUnit;

/**
 * A limit that follows the free heap. The shares of {@link HeapShare} are parts of the whole heap,
 * and so too large when the application fills most of it. Thread-safe.
 */
public final class SpareHeap {
  /** While half of the heap is free, or if Synod has it alone. */
  public static final long UNLIMITED = Long.MAX_VALUE;

  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long LEAST = 1L << 20;
  private static final int LOG = 4;
  /** A command is copied several times on its way. */
  private static final int QUEUE = 16;

  private final boolean isOwn = HeapShare.isOwn();
  private final int divisor;
  private volatile long lookedAt = System.nanoTime() - CHECK_NANOS;
  private volatile long bytes = UNLIMITED;

  private SpareHeap(int divisor) {
    this.divisor = divisor;
  }

  static SpareHeap forLog() {
    return new SpareHeap(LOG);
  }

  public static SpareHeap forQueue() {
    return new SpareHeap(QUEUE);
  }

  public long bytes() {
    if (!isOwn && System.nanoTime() - lookedAt >= CHECK_NANOS) {
      lookedAt = System.nanoTime();
      HeapUse use = HeapUse.now();
      bytes = use.free() >= use.used() ? UNLIMITED : Math.max(LEAST, use.free() / divisor);
    }
    return bytes;
  }
}
