package io.synod.node.time;

import java.util.OptionalLong;

/**
 * The log time as one replica knows it: the time of the newest entry, and the least time since that
 * entry was written. From there the log time advances with the monotonic clock. It may run up to
 * {@value #FASTER_PERCENT} % faster or {@value #SLOWER_PERCENT} % slower, to approach real time.
 *
 * <p>The next leader continues in the same way, so the time does not jump when the leader changes.
 * Between two entries, log time advances at most {@value #FASTER_PERCENT} % more than real time.
 * After a restart, a replica does not know how long it was stopped. Other replicas tell it, or
 * {@link LogTime} compares the clocks.
 *
 * <p>This class reads no clock: {@code now} is always the node's monotonic clock, in nanoseconds.
 */
final class LogClock {
  static final long MILLI = 1_000_000;

  private static final int FASTER_PERCENT = 1;
  private static final int SLOWER_PERCENT = 10;
  /** The longest possible age of an entry; keeps sums in range, whatever a peer says. */
  private static final long OLDEST = Long.MAX_VALUE / 2;

  private long entryNanos;
  private long writtenNanos;
  /** The same two values for the newest entry that is known to be in the log. */
  private long knownNanos;
  private long knownWrittenNanos;
  private boolean running;
  /** The newest entry is this node's own, so that no other replica knows its age better. */
  private boolean own;
  private boolean realTimeKnown;
  private long realTimeOffset;

  /** Whether the time since the newest entry is known. */
  boolean running() {
    return running;
  }

  /** Log time of the newest entry. */
  long entryMillis() {
    return entryNanos / MILLI;
  }

  /** The least time since the newest entry was written. */
  long age(long now) {
    return now - writtenNanos;
  }

  /**
   * Sees the newest entry in the log. If it is new, it was written now or earlier. It replaces
   * entries that this node has written and that were not decided. {@code millis} is 0 if the log
   * has no entry.
   */
  void onEntry(long millis, long now) {
    onEntry(millis, now, OptionalLong.empty());
  }

  /**
   * Handles an entry whose least age another replica has reported; the age is used if the entry is
   * new here.
   */
  void onEntry(long millis, long now, OptionalLong reportedAge) {
    if (millis == 0) {
      return;
    } else if (millis == entryMillis()) {
      knownNanos = entryNanos;
      knownWrittenNanos = writtenNanos;
    } else {
      own = false; // the entry of this node is not in the log
    }
    if (millis != knownNanos / MILLI) {
      knownNanos = millis * MILLI;
      knownWrittenNanos = now - reportedAge.orElse(0);
      running |= reportedAge.isPresent();
    }
    entryNanos = knownNanos;
    writtenNanos = knownWrittenNanos;
  }

  /** Whether this entry was seen before. */
  boolean knows(long millis) {
    return millis == 0 || millis == entryMillis() || millis == knownNanos / MILLI;
  }

  /** An entry that this node has written is decided; its later entries may never be. */
  void decided(long millis) {
    if (millis != 0 && millis != knownNanos / MILLI && millis <= entryMillis()) {
      knownNanos = millis * MILLI;
      knownWrittenNanos = writtenNanos - (entryNanos - knownNanos);
    }
  }

  /**
   * Another replica knows how long ago an entry of that time was written. Ignored if this node has
   * not seen that entry, if the log of the other replica was empty, or if this node has written the
   * entry: then only the clock of the other replica can be wrong.
   */
  void onReportedAge(long millis, long ageNanos, long now) {
    if (own || millis > entryMillis() || millis == 0 && entryMillis() > 0) {
      return;
    }
    running = true;
    if (millis == entryMillis() && ageNanos <= OLDEST) {
      writtenNanos = Math.min(writtenNanos, now - ageNanos);
    }
    if (millis == knownNanos / MILLI && ageNanos <= OLDEST) {
      knownWrittenNanos = Math.min(knownWrittenNanos, now - ageNanos);
    }
  }

  /**
   * After a restart: the clocks agree on this time. It cannot be before the newest entry.
   */
  void resume(long millis, long now) {
    onReportedAge(entryMillis(), Math.max(0, millis * MILLI - entryNanos), now);
  }

  /** The time on which most clocks agree. */
  void setRealTime(long millis, long now) {
    realTimeKnown = true;
    realTimeOffset = millis * MILLI - now;
  }

  /** Most clocks do not agree: the log time follows the monotonic clock alone. */
  void clearRealTime() {
    realTimeKnown = false;
  }

  private long readNanos(long now) {
    long passed = age(now);
    if (!realTimeKnown) {
      return entryNanos + passed;
    }
    long least = entryNanos + passed - passed / 100 * SLOWER_PERCENT;
    long most = entryNanos + passed + passed / 100 * FASTER_PERCENT;
    return Math.max(least, Math.min(most, now + realTimeOffset));
  }

  /** The current log time in milliseconds. */
  long read(long now) {
    return readNanos(now) / MILLI;
  }

  /** The time for an entry that is written now, which becomes the newest one. */
  long write(long now) {
    entryNanos = readNanos(now);
    writtenNanos = now;
    own = true;
    return entryMillis();
  }
}
