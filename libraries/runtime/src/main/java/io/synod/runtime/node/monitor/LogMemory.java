package io.synod.runtime.node.monitor;

import io.synod.runtime.config.HeapShare;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * How much of the heap the log may use now. It gives way to other objects before they make the node
 * refuse commands. Unlike {@link HeapWatch} it never requests a collection. Thread-safe.
 */
public final class LogMemory {
  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  /** Below the parts at which the server and the node refuse commands. */
  private static final double SHORT = 0.7;

  private final List<MemoryPoolMXBean> pools;
  private final SpareHeap spare = SpareHeap.forLog();
  private volatile long lookedAt = System.nanoTime() - CHECK_NANOS;
  private volatile long bytes = HeapShare.ofLog(false);

  /** For these pools of old objects. */
  public LogMemory(List<MemoryPoolMXBean> pools) {
    this.pools = pools;
  }

  public long bytes() {
    long now = System.nanoTime();
    if (now - lookedAt >= CHECK_NANOS) {
      lookedAt = now;
      long share = HeapShare.ofLog(pools.stream().anyMatch(LogMemory::isShort));
      bytes = Math.min(share, spare.bytes());
    }
    return bytes;
  }

  /** The current use includes garbage, and that after the last collection may be long past. */
  private static boolean isShort(MemoryPoolMXBean pool) {
    MemoryUsage now = pool.getUsage();
    MemoryUsage collected = pool.getCollectionUsage();
    return collected != null && now.getMax() > 0
        && Math.min(now.getUsed(), collected.getUsed()) > SHORT * now.getMax();
  }
}
