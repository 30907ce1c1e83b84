package io.synod.replication.verify;

import io.synod.peers.timing.Durations;
import java.util.function.LongSupplier;

/**
 * The time that one process has for comparisons of states; all groups of a host share it. Any
 * comparison may begin while there is no debt, so small states cannot keep a large one waiting.
 * Prices are in nanoseconds that must pass. For one thread, unless a subclass adds a lock.
 */
public class ComparisonBudget {
  /** Unused time is saved for so long. */
  static final long SAVED_NANOS = Durations.SELDOM;

  private final LongSupplier clock;
  private long paidUntil;

  public ComparisonBudget(LongSupplier clock) {
    this.clock = clock;
    this.paidUntil = clock.getAsLong() - SAVED_NANOS;
  }

  /** Pays that price, unless there is a debt. */
  public boolean tryToPay(long price) {
    long now = clock.getAsLong();
    long saved = Math.min(now - paidUntil, SAVED_NANOS);
    if (saved >= 0) {
      paidUntil = now - saved + price;
    }
    return saved >= 0;
  }

  /** Pays for a comparison that runs in any case. Many of them leave only a limited debt. */
  public void pay(long price) {
    if (!tryToPay(price) && paidUntil - clock.getAsLong() < SAVED_NANOS) {
      paidUntil += price;
    }
  }
}
