package io.synod.server.kv;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;

/**
 * Counts changes of keys for WATCH. Many keys share a counter, so a transaction can also fail
 * because another key has changed; the client then tries again. Part of the replicated state.
 */
final class ChangeCounts {
  private static final int BITS = 14;

  private final long[] counts = new long[1 << BITS];
  private long total;
  /** The number of all changes when all keys changed last. */
  private long ofAll;

  private static int index(ByteArrayKey key) {
    return key.hashCode() >>> Integer.SIZE - BITS;
  }

  void add(ByteArrayKey key) {
    counts[index(key)] = ++total;
  }

  /** Counts a change of every key. */
  void addAll() {
    ofAll = ++total;
  }

  /** The number of all changes when this key, or one that shares its counter, changed last. */
  long of(ByteArrayKey key) {
    return Math.max(ofAll, counts[index(key)]);
  }

  ChangeCounts copy() {
    ChangeCounts copy = new ChangeCounts();
    copy.total = total;
    copy.ofAll = ofAll;
    System.arraycopy(counts, 0, copy.counts, 0, counts.length);
    return copy;
  }

  /** Writes only what has changed since all keys changed, so that few changes need few bytes. */
  void writeTo(DataOutput out) throws IOException {
    out.writeLong(total);
    out.writeLong(ofAll);
    out.writeInt((int) Arrays.stream(counts).filter(count -> count > ofAll).count());
    for (int i = 0; i < counts.length; i++) {
      if (counts[i] > ofAll) {
        out.writeInt(i);
        out.writeLong(counts[i]);
      }
    }
  }

  static ChangeCounts readFrom(DataInput in) throws IOException {
    ChangeCounts read = new ChangeCounts();
    read.total = in.readLong();
    read.ofAll = in.readLong();
    int used = in.readInt();
    for (int i = 0; i < used; i++) {
      int index = in.readInt();
      if (index < 0 || index >= read.counts.length) {
        throw new IOException("there is no counter of changes " + index);
      }
      read.counts[index] = in.readLong();
    }
    return read;
  }
}
