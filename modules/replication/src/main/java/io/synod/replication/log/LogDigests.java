package io.synod.replication.log;

import io.synod.api.format.QuickHash;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Invariant;
import io.synod.api.model.LogPoint;
import io.synod.api.model.Value;
import io.synod.api.plugin.FixedLimit;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.SnapshotContent;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Running digests of the decided log, one for each of the last instances. They depend on the log
 * alone and are part of snapshots, so all replicas have the same.
 *
 * <p>Snapshots of an {@link LogKind#OLD} log have no digests, so all its instances have the same
 * one. That still tells it from the log of a release that took its entries for malformed.
 */
public final class LogDigests {
  /** Two logs can be compared if the shorter one is behind by at most this number of instances. */
  public static final int MAX = 1 << 16;

  /** The first instance and the number of digests, with which a snapshot begins. */
  public static final int HEADER = Long.BYTES + Integer.BYTES;

  private static final long OF_OLD_LOG = 0x4F4C442D4C4F4721L;
  /** Follows an old snapshot of a log that was still empty; it matches every digest. */
  private static final long UNKNOWN = 0x554E4B4E4F574E21L;
  private static final int FEWEST = 1 << 6;
  private static final FixedLimit KEPT = new FixedLimit(MAX, FEWEST);

  /** The digest after instance i is at index i modulo the length, which is a power of two. */
  private long[] digests = new long[FEWEST];
  private final int kept;
  private long first;
  private long last;
  private LogKind kind = LogKind.EMPTY;

  public LogDigests() {
    this(Settings.DEFAULTS);
  }

  public LogDigests(Settings settings) {
    this.kept = KEPT.in(settings);
  }

  /** How many digests a long log keeps at least. */
  public int kept() {
    return kept;
  }

  public LogPoint last() {
    return new LogPoint(InstanceId.of(last), at(last));
  }

  private long at(long instance) {
    return digests[(int) instance & digests.length - 1];
  }

  /** Whether the log contains that instance and its digest is still known. */
  public boolean knows(InstanceId instance) {
    return instance.number() >= first && instance.number() <= last;
  }

  /** Whether this log is equal up to that point; its instance must be known. */
  public boolean has(LogPoint point) {
    return match(at(point.instance().number()), point.digest());
  }

  /** Whether two digests of one instance may be those of the same log. */
  public static boolean match(long one, long other) {
    return one == other || one == UNKNOWN || other == UNKNOWN;
  }

  /** Whether the digest was computed from values; all logs without digests share the others. */
  public static boolean dependsOnLog(long digest) {
    return digest != UNKNOWN && digest != OF_OLD_LOG;
  }

  /** The digest at a known instance. */
  public LogPoint at(InstanceId instance) {
    return new LogPoint(instance, at(instance.number()));
  }

  /** Adds the next value of the log. */
  public void add(InstanceId instance, Value value) {
    if (kind != LogKind.NUMBERED) {
      kind = kind.after(value);
    }
    add(instance, QuickHash.of(value.bytes()));
  }

  /** Adds the next value of the log, given its {@link QuickHash}. */
  public void add(InstanceId instance, long hash) {
    Invariant.check(
        instance.number() == last + 1, "the digest of instance %s follows %s", instance, last);
    long before = at(last);
    append(kind == LogKind.OLD ? OF_OLD_LOG
        : before == UNKNOWN ? UNKNOWN : QuickHash.append(before, hash));
  }

  private void append(long digest) {
    if (last - first + 1 == digests.length) {
      if (digests.length < kept) {
        grow();
      } else {
        first++;
      }
    }
    last++;
    digests[(int) last & digests.length - 1] = digest;
  }

  private void grow() {
    long[] more = new long[2 * digests.length];
    for (long i = first; i <= last; i++) {
      more[(int) i & more.length - 1] = at(i);
    }
    digests = more;
  }

  /** A snapshot that begins with the current digests. */
  public SnapshotContent before(SnapshotContent rest) {
    int count = (int) (last - first + 1);
    ByteBuffer own = ByteBuffer.allocate(HEADER + count * Long.BYTES).putLong(first).putInt(count);
    for (long i = first; i <= last; i++) {
      own.putLong(at(i));
    }
    return SnapshotContent.prefixed(own.array(), rest);
  }

  /** The digests were read from a snapshot of this kind of log. */
  public void restored(LogKind of) {
    kind = of;
  }

  /** Replaces all digests after a snapshot up to {@code upTo} that has none. */
  public void restoredOld(InstanceId upTo, LogKind of) {
    kind = of;
    first = upTo.number();
    last = first - 1;
    append(first == 0 ? 0 : of == LogKind.OLD ? OF_OLD_LOG : UNKNOWN);
  }

  /** Replaces all digests by those that follow the {@link #HEADER} of a snapshot. */
  public void readFrom(ByteBuffer header, DataInputStream in) throws IOException {
    long from = header.getLong();
    int count = header.getInt();
    if (from < 0 || count < 1 || count > MAX) {
      throw new IOException(
          "the snapshot has " + count + " digests of the log from instance " + from + " on");
    }
    Arrays.fill(digests, 0);
    first = from;
    last = from - 1;
    for (int i = 0; i < count; i++) {
      append(in.readLong());
    }
  }

  /** Becomes a copy of those, which keep as many digests. */
  public void replaceBy(LogDigests other) {
    digests = other.digests.clone();
    first = other.first;
    last = other.last;
    kind = other.kind;
  }
}
