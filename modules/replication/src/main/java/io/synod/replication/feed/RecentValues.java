package io.synod.replication.feed;

import io.synod.api.effect.AppliedValue;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;

/**
 * A queue of applied values. Small ones share arrays: as ten objects each, they would be most of
 * the work of the garbage collector in a host. Large ones are not copied. Loop thread only.
 */
final class RecentValues {
  private static final int LARGEST_PACKED = 2 << 10;
  private static final int ARRAY_BYTES = 16 << 10;
  /** The length of a packed value, and its {@link AppliedValue#size}. */
  private static final int HEADER = 2 * Integer.BYTES;

  private final ArrayDeque<Run> runs = new ArrayDeque<>();
  /** The array of the run that was dropped last, for the next one; null if it is in use. */
  private ByteBuffer free;
  private int count;
  private long bytes;

  /** Consecutive values, at least one. */
  private sealed interface Run {
    int count();

    /** Returns the size of the first value. The caller drops a run that had no other. */
    long removeFirst();

    List<AppliedValue> newest(int wanted);
  }

  int count() {
    return count;
  }

  /** The sum of {@link AppliedValue#size}. */
  long bytes() {
    return bytes;
  }

  void add(AppliedValue value) {
    long length = HEADER + AppliedBytes.length(value);
    if (length > LARGEST_PACKED) {
      runs.add(new Large(value));
    } else {
      roomFor((int) length).add(value, (int) length);
    }
    count++;
    bytes += value.size();
  }

  /** Arrays grow slowly, because a host has thousands of short logs. */
  private Packed roomFor(int length) {
    long capacity = 0;
    if (runs.peekLast() instanceof Packed last) {
      if (last.array.remaining() >= length) {
        return last;
      }
      capacity = Math.min(Math.min(ARRAY_BYTES, bytes / 4), 2L * last.array.capacity());
    }
    boolean isReused = free != null && free.capacity() >= Math.max(length, capacity / 2);
    Packed next = new Packed(
        isReused ? free.clear() : ByteBuffer.allocate((int) Math.max(length, capacity)));
    free = null;
    runs.add(next);
    return next;
  }

  void removeFirst() {
    Run first = runs.getFirst();
    if (first.count() == 1 && runs.remove() instanceof Packed dropped) {
      free = dropped.array.capacity() <= bytes ? dropped.array : null;
    }
    bytes -= first.removeFirst();
    count--;
  }

  void clear() {
    runs.clear();
    free = null;
    count = 0;
    bytes = 0;
  }

  /** So many of the newest values, in order. The queue must not change while they are read. */
  Iterator<AppliedValue> newest(int wanted) {
    ArrayDeque<Supplier<List<AppliedValue>>> found = new ArrayDeque<>();
    Iterator<Run> older = runs.descendingIterator();
    for (int missing = wanted; missing > 0; ) {
      Run run = older.next();
      int taken = Math.min(missing, run.count());
      found.addFirst(() -> run.newest(taken));
      missing -= taken;
    }
    return found.stream().flatMap(run -> run.get().stream()).iterator();
  }

  private record Large(AppliedValue value) implements Run {
    @Override
    public int count() {
      return 1;
    }

    @Override
    public long removeFirst() {
      return value.size();
    }

    @Override
    public List<AppliedValue> newest(int wanted) {
      return List.of(value);
    }
  }

  private static final class Packed implements Run {
    private final ByteBuffer array;
    private int start;
    private int count;

    Packed(ByteBuffer array) {
      this.array = array;
    }

    void add(AppliedValue value, int length) {
      AppliedBytes.write(value, array.putInt(length).putInt((int) value.size()));
      count++;
    }

    @Override
    public int count() {
      return count;
    }

    @Override
    public long removeFirst() {
      int size = array.getInt(start + Integer.BYTES);
      start += array.getInt(start);
      count--;
      return size;
    }

    @Override
    public List<AppliedValue> newest(int wanted) {
      List<AppliedValue> values = new ArrayList<>(wanted);
      int at = start;
      for (int left = count; left > 0; left--) {
        if (left <= wanted) {
          values.add(AppliedBytes.read(array.slice(at + HEADER, array.getInt(at) - HEADER)));
        }
        at += array.getInt(at);
      }
      return values;
    }
  }
}
