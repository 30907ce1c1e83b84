package io.synod.host.journal;

import io.synod.host.journal.SharedRecord.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * A queue that says where the records of one owner are in one journal, in their original order. A
 * journal may have millions, so each is kept as its difference from the one before, in a few bytes.
 */
final class Places {
  private static final List<Kind> KINDS = List.of(Kind.values());
  private static final int BITS = 7;
  private static final int MORE = 1 << BITS;

  private byte[] bytes = new byte[0];
  private int start;
  private int end;
  /** Null if the queue is empty. The bytes have those after it. */
  private Place first;
  private Place last;

  /**
   * One record.
   *
   * @param position the one that its owner knows
   * @param at its position in the journal that has it now
   * @param length of its body
   */
  record Place(long position, long at, Kind kind, int length) {
    static Place of(long position, long at, SharedRecord record) {
      return new Place(position, at, record.kind(), record.body().remaining());
    }
  }

  Places copy() {
    Places copy = new Places();
    copy.bytes = Arrays.copyOfRange(bytes, start, end);
    copy.end = end - start;
    copy.first = first;
    copy.last = last;
    return copy;
  }

  boolean isEmpty() {
    return first == null;
  }

  boolean hasUpTo(long position) {
    return !isEmpty() && first.position <= position;
  }

  /** -1 if the queue is empty. */
  long lastPosition() {
    return isEmpty() ? -1 : last.position;
  }

  void add(Place place) {
    if (isEmpty()) {
      first = place;
    } else {
      write(place.position - last.position);
      write(place.at - last.at);
      write((long) place.length * KINDS.size() + place.kind.ordinal());
    }
    last = place;
  }

  Place remove() {
    Place removed = first;
    if (start == end) {
      first = null;
    } else {
      long position = removed.position + read();
      long at = removed.at + read();
      long rest = read();
      first = new Place(
          position, at, KINDS.get((int) (rest % KINDS.size())), (int) (rest / KINDS.size()));
    }
    return removed;
  }

  void dropBefore(long position) {
    while (!isEmpty() && first.position < position) {
      remove();
    }
  }

  void drainTo(Consumer<Place> receiver) {
    while (!isEmpty()) {
      receiver.accept(remove());
    }
  }

  private void write(long number) {
    long rest = number;
    do {
      if (end == bytes.length) {
        bytes = Arrays.copyOfRange(bytes, start, end + (end - start) / 2 + Long.BYTES);
        end -= start;
        start = 0;
      }
      bytes[end++] = (byte) (rest >= MORE ? rest | MORE : rest);
      rest >>>= BITS;
    } while (rest != 0);
  }

  private long read() {
    long number = 0;
    int shift = 0;
    do {
      number |= (long) (bytes[start] & (MORE - 1)) << shift;
      shift += BITS;
    } while (bytes[start++] < 0);
    return number;
  }
}
