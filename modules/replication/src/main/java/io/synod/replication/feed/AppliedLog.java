package io.synod.replication.feed;

import io.synod.api.effect.AppliedValue;
import io.synod.api.effect.LogArchive;
import io.synod.api.effect.Snapshots;
import io.synod.api.model.InstanceId;
import io.synod.api.model.LogPoint;
import io.synod.api.model.Value;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Notes what each value has done while it is applied. Keeps the newest values in memory, and gives
 * all to the archive. A replay makes the same notes again. Loop thread only.
 */
public final class AppliedLog {
  /** Enough for a consumer that keeps up, and little work for the garbage collector. */
  private static final long RECENT_BYTES = 4L << 20;
  private static final int PART_OF_LOG_MEMORY = 8;
  private static final long SMALL_VALUE = 16 << 10;

  private final Snapshots snapshots;
  private final LogArchive archive;
  private final LongSupplier memory;
  /** Of the values that are delivered and not applied yet. */
  private final ArrayDeque<LogPoint> digests = new ArrayDeque<>();
  private RecentValues recent = new RecentValues();
  /** What a {@link FeedCopy} has brought, unless there is an archive, and where that ends. */
  private RecentValues copied = new RecentValues();
  private InstanceId copiedUpTo = InstanceId.NONE;
  private long newestBytes;
  private long newEventBytes;
  private LogPoint last = new LogPoint(InstanceId.NONE, 0);

  /** Without an archive, memory stands in for it as far as it can. */
  public AppliedLog(Snapshots snapshots, long keepBytes) {
    this.snapshots = snapshots;
    this.archive = snapshots.archive();
    long wanted = archive == LogArchive.NONE ? Math.max(keepBytes, RECENT_BYTES) : RECENT_BYTES;
    this.memory = () -> Math.min(wanted, snapshots.logMemory() / PART_OF_LOG_MEMORY);
  }

  /** The value of this instance will be applied after those delivered before. */
  public void delivered(LogPoint point) {
    if (last.instance().before(point.instance())) {
      digests.add(point);
    }
  }

  /** The next value is applied; see {@link AppliedValue}. */
  public void applied(
      long timeMillis, Value value, BitSet commands, List<AppliedValue.Event> events) {
    AppliedValue applied =
        new AppliedValue(last.digest(), digests.remove(), timeMillis, value, commands, events);
    last = applied.point();
    archive.append(applied);
    newEventBytes += applied.eventBytes();
    recent.add(applied);
    newestBytes = applied.size();
    dropOlder();
  }

  /** The newest value does not count, so that a large one does not drive out all others at once. */
  private void dropOlder() {
    for (long limit = memory.getAsLong(); recent.bytes() - newestBytes > limit; ) {
      recent.removeFirst();
    }
  }

  /** The memory for the log may have shrunk, even below the size of the newest value. */
  public void shrink() {
    dropOlder();
    if (newestBytes > SMALL_VALUE && newestBytes > snapshots.logMemory()) {
      clear();
    }
  }

  private void clear() {
    recent.clear();
    newestBytes = 0;
  }

  /** A value before the snapshot with which this replica is about to begin. */
  void copied(AppliedValue value) {
    if (archive != LogArchive.NONE) {
      archive.append(value);
      return;
    } else if (!value.instance().equals(copiedUpTo.next())) {
      copied.clear();
    }
    copied.add(value);
    copiedUpTo = value.instance();
    for (long limit = memory.getAsLong(); copied.bytes() > limit && copied.count() > 1; ) {
      copied.removeFirst();
    }
  }

  /** A snapshot has replaced the state. That leaves a gap, unless its values were copied. */
  void restored(LogPoint point) {
    digests.removeIf(delivered -> !point.instance().before(delivered.instance()));
    clear();
    recent = copiedUpTo.equals(point.instance()) ? copied : recent;
    copied = new RecentValues();
    copiedUpTo = InstanceId.NONE;
    last = point;
  }

  /** The size of the events since the last call. */
  public int takeEventBytes() {
    int taken = (int) Math.min(newEventBytes, Integer.MAX_VALUE);
    newEventBytes = 0;
    return taken;
  }

  public LogPoint last() {
    return last;
  }

  LogArchive archive() {
    return archive;
  }

  /** Values from this instance on are in memory, or not applied yet. */
  InstanceId firstRecent() {
    return last.instance().plus(1L - recent.count());
  }

  /** The oldest instance from which all applied values are here. */
  InstanceId first() {
    return archive.has(firstRecent().plus(-1)) ? archive.first() : firstRecent();
  }

  /** The values in memory from that instance on. A view. */
  Iterator<AppliedValue> recentFrom(InstanceId from) {
    return recent.newest((int) last.instance().minus(from) + 1);
  }
}
