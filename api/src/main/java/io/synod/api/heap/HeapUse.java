package io.synod.api.heap;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;

/**
 * The whole heap of this process, in bytes.
 *
 * @param used what has survived a collection. Old objects count until they are collected
 * @param capacity what objects that stay can fill
 */
public record HeapUse(long used, long capacity) {
  /** Requests no collection. */
  public static HeapUse now() {
    // Survivor spaces hold nothing for long, and some collectors empty them when the heap is full.
    List<MemoryPoolMXBean> pools = ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP && !pool.getName().contains("Survivor"))
        .toList();
    boolean promotes = !pools.stream().allMatch(MemoryPoolMXBean::isUsageThresholdSupported);
    long used = 0;
    long capacity = 0;
    for (MemoryPoolMXBean pool : pools) {
      MemoryUsage now = pool.getUsage();
      MemoryUsage collected = pool.getCollectionUsage();
      boolean isOld = promotes && pool.isUsageThresholdSupported();
      used += isOld || collected == null
          ? now.getUsed() : Math.min(now.getUsed(), collected.getUsed());
      capacity += Math.max(0, now.getMax());
    }
    long max = Runtime.getRuntime().maxMemory();
    capacity = capacity == 0 ? max : Math.min(capacity, max);
    return new HeapUse(Math.min(used, capacity), capacity);
  }

  public long free() {
    return capacity - used;
  }
}
