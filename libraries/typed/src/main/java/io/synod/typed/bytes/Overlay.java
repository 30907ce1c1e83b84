package io.synod.typed.bytes;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/** Changes in the heap that readers see, but that the store below has not got yet. One thread. */
public final class Overlay implements SortedBytes.Store {
  private static final byte[] DELETED = new byte[0];
  private static final int ENTRY_BYTES = 80;

  private SortedBytes below;
  private final TreeMap<byte[], byte[]> changes = new TreeMap<>(Arrays::compareUnsigned);
  private long bytes;

  public Overlay(SortedBytes below) {
    this.below = below;
  }

  /** The changes lie over this content from now on. */
  public void moveOver(SortedBytes other) {
    below = other;
  }

  /** A copy of these changes, over other content. Any thread, while nothing is changed. */
  public Overlay over(SortedBytes other) {
    Overlay copy = new Overlay(other);
    copy.changes.putAll(changes);
    copy.bytes = bytes;
    return copy;
  }

  @Override
  public byte[] get(byte[] key) {
    byte[] value = changes.get(key);
    return value == null ? below.get(key) : value == DELETED ? null : value;
  }

  @Override
  public void put(byte[] key, byte[] value) {
    byte[] stored = value == null ? DELETED : value;
    byte[] before = changes.put(key, stored);
    bytes += size(key, stored) - (before == null ? 0 : size(key, before));
  }

  private static long size(byte[] key, byte[] value) {
    return (long) ENTRY_BYTES + key.length + value.length;
  }

  /** The approximate memory of the changes. */
  public long bytes() {
    return bytes;
  }

  /** Passes changes on in order, until at most so many bytes are left. */
  public void drain(long leftBytes, BiConsumer<byte[], byte[]> store) {
    while (bytes > leftBytes) {
      Map.Entry<byte[], byte[]> change = changes.pollFirstEntry();
      bytes -= size(change.getKey(), change.getValue());
      store.accept(change.getKey(), change.getValue() == DELETED ? null : change.getValue());
    }
  }

  /** Forgets all changes. */
  public void discard() {
    changes.clear();
    bytes = 0;
  }

  /** Forgets the changes from {@code from} to before {@code to}. */
  public void discard(byte[] from, byte[] to) {
    changes.subMap(from, to).forEach((key, value) -> bytes -= size(key, value));
    changes.subMap(from, to).clear();
  }

  @Override
  public void scan(byte[] from, byte[] to, BiPredicate<byte[], byte[]> more) {
    if (Arrays.compareUnsigned(from, to) < 0) {
      Merge merge = new Merge(from, more);
      below.scan(from, to, merge::stored);
      merge.changesBefore(to);
    }
  }

  /** Visits the changes between the entries from below. */
  private final class Merge {
    private final BiPredicate<byte[], byte[]> more;
    private Map.Entry<byte[], byte[]> next;
    private boolean goesOn = true;

    Merge(byte[] from, BiPredicate<byte[], byte[]> more) {
      this.more = more;
      this.next = changes.ceilingEntry(from);
    }

    boolean stored(byte[] key, byte[] value) {
      changesBefore(key);
      boolean changed = next != null && Arrays.equals(next.getKey(), key);
      goesOn = goesOn && (changed || more.test(key, value));
      return goesOn;
    }

    void changesBefore(byte[] key) {
      while (goesOn && next != null && Arrays.compareUnsigned(next.getKey(), key) < 0) {
        goesOn = next.getValue() == DELETED || more.test(next.getKey(), next.getValue());
        next = changes.higherEntry(next.getKey());
      }
    }
  }
}
