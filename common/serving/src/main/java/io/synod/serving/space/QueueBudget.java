package io.synod.serving.space;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * One limit for the bytes that wait in the queues of many replicas. The fuller all are, the shorter
 * each must be, and each has a small part for itself. So groups that are stuck leave room for the
 * others. Thread-safe; threads that ask at the same moment may each get the last room.
 */
public final class QueueBudget {
  /** One queue may have so many times the bytes that are still free. */
  private static final int GREED = 4;
  /** This part of the limit is divided evenly. */
  private static final int RESERVED = 8;

  private final LongSupplier limits;
  private final AtomicLong total = new AtomicLong();
  private final AtomicInteger accounts = new AtomicInteger();

  public QueueBudget(long limit) {
    this(() -> limit);
  }

  /** With a limit that may change. */
  public QueueBudget(LongSupplier limits) {
    this.limits = limits;
  }

  public Account open() {
    accounts.incrementAndGet();
    return new Account();
  }

  /** The bytes of one replica. */
  public final class Account implements QueueSpace {
    private long held;
    private boolean closed;

    private Account() {}

    /** What is larger than the budget is taken while little else waits, or it never would be. */
    @Override
    public synchronized boolean take(long bytes) {
      long limit = limits.getAsLong();
      long reserved = limit / RESERVED;
      long free = limit - reserved - total.get() - Math.min(bytes, limit / 2);
      boolean fits = held <= GREED * free || held + bytes <= reserved / Math.max(1, accounts.get());
      if (fits) {
        holds(held + bytes);
      }
      return fits;
    }

    @Override
    public synchronized void release(long bytes) {
      holds(Math.max(0, held - bytes));
    }

    @Override
    public synchronized void holds(long bytes) {
      if (!closed && bytes != held) {
        total.addAndGet(bytes - held);
        held = bytes;
      }
    }

    /** Called once, when the replica has stopped. */
    public synchronized void close() {
      holds(0);
      closed = true;
      accounts.decrementAndGet();
    }
  }
}
