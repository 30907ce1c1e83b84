package io.synod.serving.space;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Divides the space that a single node has for its log among the logs of a host. One half is
 * divided evenly. The other follows the latest writes, so a busy log among thousands of idle ones
 * takes few snapshots. A log checks its space at the end of each turn, but an idle one has no
 * turns; so it is told when its space has shrunk. Thread-safe.
 */
public final class LogBudget {
  /** A log allocates so much at once, and a snapshot that frees less is not worth its file. */
  private static final long LEAST_MEMORY = 16 << 10;
  /** With this part of the memory as the window, a share grows twice as fast as its log. */
  private static final int WINDOW = 4;
  /** Shares are renewed so often in a window, and a log is told when it has lost such a part. */
  private static final int STEPS = 8;

  private final LongSupplier memory;
  private final long journal;
  /** So many bytes count as the latest writes. */
  private final long window;
  private final Set<Share> shares = ConcurrentHashMap.newKeySet();
  private final AtomicLong written = new AtomicLong();
  private long disk;
  /** The memory at the last review. Each turn of each log asks for it. */
  private volatile long heap;
  /** The most since the last renewal, and the fewest logs. */
  private long largestHeap;
  private long largestDisk;
  private int fewestLogs;

  /** All logs together have so many bytes in the heap, and in the journal. */
  public LogBudget(LongSupplier memory, long usualMemory, long journal) {
    this.memory = memory;
    this.journal = journal;
    this.disk = journal;
    this.heap = memory.getAsLong();
    this.largestHeap = heap;
    this.largestDisk = disk;
    this.window = usualMemory / WINDOW;
  }

  /**
   * Adds a log.
   *
   * @param least the share that it has in any case
   * @param shrunk must give it a turn, and not block
   */
  public Share join(double least, Runnable shrunk) {
    Share share = new Share(least, shrunk);
    shares.add(share);
    return share;
  }

  /** The disk has so much space for logs now. Also notices less memory, and more logs. */
  public synchronized void review(long diskBytes) {
    disk = Math.min(journal, diskBytes);
    heap = memory.getAsLong();
    largestDisk = Math.max(largestDisk, disk);
    largestHeap = Math.max(largestHeap, heap);
    fewestLogs = Math.min(fewestLogs, shares.size());
    // A renewal visits thousands of idle logs, so changes cause one only when they add up.
    if (isLess(disk, largestDisk) || isLess(heap, largestHeap)
        || isLess(fewestLogs, shares.size())) {
      renew();
    }
  }

  private static boolean isLess(long now, long before) {
    return now < before - before / (STEPS * STEPS);
  }

  private synchronized void renew() {
    // Older writes fade so that all of them add up to the window.
    double kept = (double) window / (window + written.getAndSet(0));
    heap = memory.getAsLong();
    for (Share share : shares) {
      share.renew(kept);
    }
    largestHeap = heap;
    largestDisk = disk;
    fewestLogs = shares.size();
  }

  /** The space of one log. */
  public final class Share implements LogSpace {
    private final double least;
    private final Runnable shrunk;
    private final AtomicLong latest = new AtomicLong();
    private final AtomicLong total = new AtomicLong();
    /** The most that it has had since it was last told. */
    private double mostMemory = Double.MAX_VALUE;
    private double mostDisk;

    private Share(double least, Runnable shrunk) {
      this.least = least;
      this.shrunk = shrunk;
    }

    /** The log has appended or replayed a record. */
    public void wrote(long bytes) {
      latest.addAndGet(bytes);
      total.addAndGet(bytes);
      if (written.addAndGet(bytes) >= window / STEPS) {
        LogBudget.this.renew();
      }
    }

    private void renew(double kept) {
      mostMemory = Math.max(mostMemory, share() * Math.max(heap, largestHeap));
      mostDisk = Math.max(mostDisk, share() * largestDisk);
      latest.updateAndGet(bytes -> (long) (bytes * kept));
      double inHeap = share() * heap;
      double onDisk = share() * disk;
      boolean isTiny = total.get() < Math.min(inHeap, onDisk) / STEPS;
      if (!isTiny && (hasShrunk(mostMemory, inHeap) || hasShrunk(mostDisk, onDisk))) {
        mostMemory = inHeap;
        mostDisk = onDisk;
        shrunk.run();
      }
    }

    private static boolean hasShrunk(double before, double now) {
      return now < before - before / STEPS;
    }

    @Override
    public double share() {
      double even = 1.0 / Math.max(1, shares.size());
      return Math.max(least, (even + Math.min(1, (double) latest.get() / window)) / 2);
    }

    @Override
    public long memory() {
      return Math.max(LEAST_MEMORY, (long) (share() * heap));
    }

    @Override
    public long journal() {
      return (long) (share() * journal);
    }

    /** The log has stopped. */
    public void leave() {
      shares.remove(this);
    }
  }
}
