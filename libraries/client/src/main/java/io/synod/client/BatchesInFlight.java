package io.synod.client;

/**
 * Remembers the ends of the latest messages with new commands until all their commands are
 * answered.
 */
final class BatchesInFlight {
  private static final int ROOM = 4;

  private final long[] ends = new long[ROOM];
  private int count;

  boolean hasRoom() {
    return count < ROOM;
  }

  /** Remembers a message whose last command is before {@code end}, if there is space. */
  void add(long end) {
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
