package io.synod.typed.rocksdb;

import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.rocksdb.Cache;
import org.rocksdb.LRUCache;

/**
 * The memory of all databases of a process. Outside the heap, a quarter is one cache for their
 * blocks, indexes and filters, a half is for the memtables that take writes, and a quarter for
 * those that are being flushed. RocksDB's own WriteBufferManager would flush only a database that
 * writes, so idle ones would keep the memory. Thread-safe.
 */
final class RocksBudget {
  static final String PROPERTY = "io.synod.rocksdb.memory";
  /** Static, because applications create their state machines themselves, without a host. */
  static final RocksBudget PROCESS = new RocksBudget(
      RocksBudget::ofProcess, Math.min(64L << 20, Runtime.getRuntime().maxMemory() / 10));

  private static final long USUAL = 256L << 20;
  private static final long LEAST = 16L << 20;
  private static final int CACHE_SHARD_BITS = 3;
  /** The memtables are measured so often while their budget is written. */
  private static final int CHECKS = 32;

  private final LongSupplier configured;
  private final long heapBytes;
  private final int processors;
  private final Set<StateDatabase> databases = ConcurrentHashMap.newKeySet();
  private final AtomicLong written = new AtomicLong();
  private final AtomicLong inHeap = new AtomicLong();
  private final Lock sweeping = new ReentrantLock();
  private volatile long bytes;
  /** Null while no database is open. */
  private Cache cache;

  /** {@code heapBytes} is for changes that the databases have not got yet. */
  RocksBudget(LongSupplier configured, long heapBytes) {
    this(configured, heapBytes, Runtime.getRuntime().availableProcessors());
  }

  RocksBudget(LongSupplier configured, long heapBytes, int processors) {
    this.processors = processors;
    this.configured = configured;
    this.heapBytes = heapBytes;
  }

  static long ofProcess() {
    return bytes(System.getProperty(PROPERTY), Runtime.getRuntime().maxMemory());
  }

  /** {@code given} is the value of the property, or null. */
  static long bytes(String given, long heap) {
    if (given == null) {
      return Math.max(USUAL, heap / 8);
    } else if (!given.matches("\\d{1,15}") || Long.parseLong(given) < LEAST) {
      throw new IllegalArgumentException("the system property " + PROPERTY + " is '" + given
          + "'; set it to a number of bytes, at least " + LEAST);
    }
    return Long.parseLong(given);
  }

  /** Before the database is opened. Returns the cache for it. */
  synchronized Cache join(StateDatabase database) {
    if (databases.isEmpty()) {
      bytes = configured.getAsLong();
      cache = new LRUCache(bytes / 4, CACHE_SHARD_BITS, false, 0.5);
    }
    databases.add(database);
    BackgroundThreads.provide(processors, databases.size());
    return cache;
  }

  /** Idempotent. */
  synchronized void leave(StateDatabase database) {
    if (databases.remove(database) && databases.isEmpty()) {
      cache.close();
      cache = null;
    }
  }

  /** Held for a step of a {@link Sweeper}, because all count on the same free space. */
  Lock sweeping() {
    return sweeping;
  }

  int databases() {
    return databases.size();
  }

  /** How many of the databases can compact at the same time. */
  int compactions() {
    return BackgroundThreads.count(processors, databases());
  }

  /** A database has taken so many bytes. Blocks while the flushes are far behind. */
  void wrote(long more) {
    if (written.addAndGet(more) < bytes / 2 / CHECKS) {
      return;
    }
    written.set(0);
    while (sum(StateDatabase::activeBytes) > bytes / 2) {
      largest(StateDatabase::activeBytes).ifPresent(database -> database.flush(false));
    }
    if (sum(StateDatabase::activeBytes) + sum(StateDatabase::flushingBytes) > bytes / 4 * 3) {
      largest(StateDatabase::flushingBytes).ifPresent(database -> database.flush(true));
    }
  }

  private long sum(ToLongFunction<StateDatabase> size) {
    return databases.stream().mapToLong(size).sum();
  }

  private Optional<StateDatabase> largest(ToLongFunction<StateDatabase> size) {
    return databases.stream().max(Comparator.comparingLong(size));
  }

  /** A store keeps so many more bytes of changes in the heap, or fewer. */
  void holds(long more) {
    if (more != 0) {
      inHeap.addAndGet(more);
    }
  }

  /** What a store that has reported {@code own} bytes may keep: all that is free, or its part. */
  long heapOfOne(long own) {
    return Math.max(heapBytes / Math.max(1, databases()), heapBytes - inHeap.get() + own);
  }
}
