package io.synod.peers.liveness;

import java.util.Optional;
import java.util.function.LongSupplier;

/** When something has happened last, if it has. */
class Moment {
  /** The age of what has never happened. */
  static final long NEVER = Long.MAX_VALUE;

  private final LongSupplier clock;
  private boolean happened;
  private long nanos;

  Moment(LongSupplier clock) {
    this.clock = clock;
  }

  final void mark() {
    set(clock.getAsLong());
  }

  final void set(long at) {
    happened = true;
    nanos = at;
  }

  final void forget() {
    happened = false;
  }

  final boolean hasHappened() {
    return happened;
  }

  final boolean isFrom(long earliest) {
    return happened && nanos - earliest >= 0;
  }

  /** In nanoseconds. */
  final long age() {
    return happened ? clock.getAsLong() - nanos : NEVER;
  }

  /** A moment, and what was learned in it. */
  static final class With<T> extends Moment {
    private T value;

    With(LongSupplier clock) {
      super(clock);
    }

    void mark(T learned) {
      value = learned;
      mark();
    }

    Optional<T> value() {
      return hasHappened() ? Optional.of(value) : Optional.empty();
    }
  }
}
