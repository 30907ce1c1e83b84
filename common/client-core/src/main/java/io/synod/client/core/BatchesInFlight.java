package io.synod.client.core;

/**
 * Remembers the ends of the latest messages with new commands until all their commands are
 * answered.
 */
final class BatchesInFlight {
  private static final int ROOM = 4;

  /** With a distant node or distant members, the answers come too late to wait for them. */
  private static final long HOLD_NANOS = 1_000_000;

  private final long[] ends = new long[ROOM];
  private int count;
  private long addedNanos;

  /** Whether a small message should be sent now. */
  boolean hasRoom(long now) {
    return count < ROOM || now - roomAt() >= 0;
  }

  /** When that will be so at the latest. */
  long roomAt() {
    return addedNanos + HOLD_NANOS;
  }

  /** Remembers a message whose last command is before {@code end}, if there is space. */
  void add(long end, long now) {
    addedNanos = now;
    if (count < ROOM) {
      ends[count++] = end;
    } else {
      ends[ROOM - 1] = end;
    }
  }

  /** Every command before {@code head} is answered. */
  void answered(long head) {
    int done = 0;
    while (done < count && ends[done] <= head) {
      done++;
    }
    if (done > 0) {
      System.arraycopy(ends, done, ends, 0, count - done);
      count -= done;
    }
  }

  void clear() {
    count = 0;
  }
}
