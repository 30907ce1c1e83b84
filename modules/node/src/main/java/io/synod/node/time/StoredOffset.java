package io.synod.node.time;

import static io.synod.node.time.LogClock.MILLI;

import io.synod.api.plugin.NodeContext;
import io.synod.api.storage.DurableRecord;
import java.util.OptionalLong;

/**
 * How far the log time is from this node's wall clock. The journal has it, so that the wall clock
 * can show after a restart how much time has passed.
 */
final class StoredOffset {
  /** The offset is stored again when it has changed by more than this. */
  private static final long STORED_WITHIN_MILLIS = 100;

  private final NodeContext context;
  private final LogClock clock;
  private OptionalLong storedOffset = OptionalLong.empty();
  private OptionalLong offsetOnDisk = OptionalLong.empty();
  /** The wall clock minus the monotonic clock, at the start. */
  private long startWallMillis;
  /** The newest entry that was known when this node started. */
  private long startMillis;

  StoredOffset(NodeContext context, LogClock clock) {
    this.context = context;
    this.clock = clock;
  }

  void recover(DurableRecord record) {
    if (record instanceof DurableRecord.ClockOffset offset) {
      storedOffset = OptionalLong.of(offset.millis());
    }
  }

  /** The clock has the newest entry of the journal. */
  void start() {
    startMillis = clock.entryMillis();
    startWallMillis = context.clock().wallMillis() - now() / MILLI;
  }

  boolean isEmpty() {
    return storedOffset.isEmpty();
  }

  /**
   * The log time according to the wall clock. The stored offset belongs to the clock as it was at
   * the start, until the time is known again: the clock may have been set since.
   */
  long shownMillis() {
    long wall = clock.running() ? context.clock().wallMillis() : startWallMillis + now() / MILLI;
    return wall + storedOffset.orElse(0);
  }

  /**
   * Whether this node knows how far the log time is from its wall clock. It does not if it has
   * never stored that, or if it has seen new entries since its start without their age: their
   * writer may have continued from an earlier time.
   */
  boolean isCertain() {
    return clock.running() || storedOffset.isPresent() && clock.entryMillis() == startMillis;
  }

  /** Stores a new offset in the turn that changes it: all nodes may stop right after that. */
  void endOfTurn(long now) {
    if (clock.running()) {
      long offset = offset(now);
      if (differs(offset, storedOffset)) {
        storedOffset = OptionalLong.of(offset);
      }
    }
    if (storedOffset.isPresent()) {
      persist(storedOffset.getAsLong(), now);
    }
  }

  /**
   * After its next start, this node has its newest entry from the beginning, and is certain. If it
   * is not now, it must not leave an offset behind that may be too large.
   */
  private void persist(long known, long now) {
    long offset = isCertain() ? known : Math.min(known, offset(now));
    if (differs(offset, offsetOnDisk)) {
      offsetOnDisk = OptionalLong.of(offset);
      context.effects().persist(new DurableRecord.ClockOffset(offset));
    }
  }

  /**
   * The checkpoint of this turn replaces all earlier records, so the offset must be stored again.
   */
  void checkpoint() {
    offsetOnDisk = OptionalLong.empty();
  }

  private long offset(long now) {
    return clock.read(now) - context.clock().wallMillis();
  }

  private static boolean differs(long offset, OptionalLong before) {
    return before.isEmpty() || Math.abs(offset - before.getAsLong()) > STORED_WITHIN_MILLIS;
  }

  private long now() {
    return context.clock().nanos();
  }
}
