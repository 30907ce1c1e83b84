package io.synod.runtime.node.snapshot;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/** The heap and the disk for the log files of a node, or of all replicas of a host. Thread-safe. */
public final class ArchiveBudget {
  /** If more waits for the disk, the loops wait too. */
  private static final int MAX_WAITING =
      (int) Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 16);

  private final long diskBytes;
  private final Semaphore room = new Semaphore(MAX_WAITING);
  private final AtomicInteger archives = new AtomicInteger();

  /** Logs whose size is not configured share {@code diskBytes}. */
  public ArchiveBudget(long diskBytes) {
    this.diskBytes = diskBytes;
  }

  void join() {
    archives.incrementAndGet();
  }

  void leave() {
    archives.decrementAndGet();
  }

  public long diskOfOne() {
    return diskBytes / Math.max(1, archives.get());
  }

  /** For the values that are not yet on their way to the disk. */
  long memoryOfOne() {
    return MAX_WAITING / Math.max(1, archives.get());
  }

  /** Blocks until so many bytes may wait for the disk. The result gives them back. */
  Runnable hold(long bytes) {
    int held = (int) Math.min(bytes, MAX_WAITING);
    room.acquireUninterruptibly(held);
    return () -> room.release(held);
  }
}
