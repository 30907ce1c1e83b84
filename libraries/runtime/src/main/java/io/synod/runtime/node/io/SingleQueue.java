package io.synod.runtime.node.io;

import io.synod.runtime.node.monitor.SpareHeap;
import io.synod.serving.space.QueueSpace;
import java.util.concurrent.atomic.AtomicLong;

/** Keeps the requests that wait at a single node within the {@link SpareHeap}. */
final class SingleQueue implements QueueSpace {
  private final SpareHeap spare = SpareHeap.forQueue();
  private final AtomicLong held = new AtomicLong();
  /** As of the last turn, so that a request need not read the clock. */
  private volatile long limit = spare.bytes();

  /** The last one may exceed the limit, or a large one would never be taken. */
  @Override
  public boolean take(long bytes) {
    return limit == SpareHeap.UNLIMITED
        || held.getAndUpdate(now -> now < limit ? now + bytes : now) < limit;
  }

  @Override
  public void release(long bytes) {
    held.updateAndGet(now -> Math.max(0, now - bytes));
  }

  @Override
  public void holds(long bytes) {
    held.lazySet(bytes);
    limit = spare.bytes();
  }
}
