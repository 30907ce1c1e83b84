package io.synod.runtime.node.monitor;

import io.synod.api.heap.HeapUse;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Detects that objects in use almost fill the heap. Garbage counts until it is collected. So before
 * this class reports a full heap, it requests a collection; while the heap stays full, it does this
 * rarely, because a collection is expensive. May be used on any thread.
 */
public final class HeapWatch {
  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long LEAST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final int PAUSE_PER_COLLECTION = 20;
  /** The part of the heap that may fill with garbage between two collections. */
  private static final double GARBAGE = 0.05;

  private final double part;
  private final Heap heap;
  private final Supplier<List<MemoryUsage>> usage;
  private final BooleanSupplier collector;
  private final AtomicLong lookedAt = new AtomicLong(System.nanoTime() - CHECK_NANOS);
  private long nextCollection;
  private boolean wasAbove;
  private volatile boolean full;

  /** In a shared heap, a peak between two looks is no reason to stop the application's threads. */
  enum Heap { OWN, SHARED }

  /**
   * Watches a heap that Synod has alone: only the pools of old objects, because young ones are
   * collected soon.
   *
   * @param part the part of a pool that objects in use may fill, from 0 to 1
   */
  public HeapWatch(double part) {
    this(part, Heap.OWN, () -> oldPools().stream().map(MemoryPoolMXBean::getUsage).toList(),
        HeapWatch::collect);
  }

  /** {@code collector} returns whether it has collected garbage. */
  HeapWatch(double part, Heap heap, Supplier<List<MemoryUsage>> usage, BooleanSupplier collector) {
    this.part = part;
    this.heap = heap;
    this.usage = usage;
    this.collector = collector;
  }

  /** Watches all generations: an application may well fill the old one, and run on. */
  static HeapWatch shared(double part) {
    return new HeapWatch(part, Heap.SHARED, () -> {
      HeapUse use = HeapUse.now();
      return List.of(new MemoryUsage(0, use.used(), use.capacity(), use.capacity()));
    }, HeapWatch::collect);
  }

  public static List<MemoryPoolMXBean> oldPools() {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
        .toList();
  }

  /** The JVM ignores the request if it was started with {@code -XX:+DisableExplicitGC}. */
  static boolean collect() {
    long before = collections();
    System.gc();
    return collections() != before;
  }

  private static long collections() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .mapToLong(GarbageCollectorMXBean::getCollectionCount).sum();
  }

  /** Whether the heap is almost full. Looks at most four times a second. */
  public boolean isFull() {
    return isFull(System.nanoTime());
  }

  boolean isFull(long now) {
    long last = lookedAt.get();
    if (now - last >= CHECK_NANOS && lookedAt.compareAndSet(last, now)) {
      look(now);
      lookedAt.set(System.nanoTime());
    }
    return full;
  }

  boolean look(long now) {
    boolean lasts = wasAbove || heap == Heap.OWN;
    wasAbove = isAbove(part);
    if (!wasAbove) {
      full = false;
    } else if (full ? now - nextCollection >= 0 : lasts && isAbove(part + GARBAGE)) {
      long start = System.nanoTime();
      full = collector.getAsBoolean() && isAbove(part);
      long pause = PAUSE_PER_COLLECTION * (System.nanoTime() - start);
      nextCollection = now + Math.max(LEAST_PAUSE_NANOS, pause);
    }
    return full;
  }

  private boolean isAbove(double limit) {
    return usage.get().stream()
        .anyMatch(pool -> pool.getMax() > 0 && pool.getUsed() > limit * pool.getMax());
  }
}
