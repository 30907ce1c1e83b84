package io.synod.client.core;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Limits the number and bytes of outstanding requests: one atomic word while there is space. */
final class InFlightLimit {
  private static final int COUNT_SHIFT = 40;
  private static final long BYTES_MASK = (1L << COUNT_SHIFT) - 1;

  private final long maxCount;
  private final long maxBytes;
  private final AtomicLong used = new AtomicLong();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition room = lock.newCondition();
  private volatile boolean waiting;

  InFlightLimit(int maxCount, long maxBytes) {
    this.maxCount = maxCount;
    this.maxBytes = maxBytes;
  }

  /** Takes space for one request; false, and takes nothing, if there is not enough. */
  boolean tryReserve(int bytes) {
    long before = used.get();
    while (fits(before, bytes)) {
      if (used.compareAndSet(before, before + (1L << COUNT_SHIFT) + bytes)) {
        return true;
      }
      before = used.get();
    }
    return false;
  }

  /** Like {@link #tryReserve}, but blocks for up to {@code nanos}. Also false if interrupted. */
  boolean reserve(int bytes, long nanos) {
    if (tryReserve(bytes)) {
      return true;
    }
    long left = nanos;
    lock.lock();
    try {
      while (left > 0) {
        waiting = true;
        if (tryReserve(bytes)) {
          return true;
        }
        left = room.awaitNanos(left);
      }
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      lock.unlock();
    }
  }

  /** Releases space. */
  void release(int count, long bytes) {
    used.addAndGet(-(((long) count << COUNT_SHIFT) + bytes));
    if (waiting) {
      wakeAll();
    }
  }

  private void wakeAll() {
    lock.lock();
    try {
      waiting = false;
      room.signalAll();
    } finally {
      lock.unlock();
    }
  }

  int count() {
    return (int) (used.get() >>> COUNT_SHIFT);
  }

  /** If nothing is outstanding, a request of any size is accepted. */
  private boolean fits(long before, int bytes) {
    long count = before >>> COUNT_SHIFT;
    return count == 0 || count < maxCount && (before & BYTES_MASK) + bytes <= maxBytes;
  }
}
