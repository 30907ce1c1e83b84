package io.synod.peers.liveness;

import java.util.function.LongSupplier;

/** For how long a condition has held without a break. */
final class Spell {
  private final LongSupplier clock;
  private boolean holds;
  private long since;

  Spell(LongSupplier clock) {
    this.clock = clock;
  }

  /** A condition that is new counts as having held for {@code nanos} already. */
  void observe(boolean holdsNow, long nanos) {
    if (holdsNow && !holds) {
      since = clock.getAsLong() - nanos;
    }
    holds = holdsNow;
  }

  void end() {
    holds = false;
  }

  boolean holds() {
    return holds;
  }

  boolean hasLasted(long nanos) {
    return holds && clock.getAsLong() - since >= nanos;
  }
}
