package io.synod.broadcast;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Iterator;

/**
 * Bytes that are appended at the end and removed at the start. An offset counts all bytes that were
 * ever appended. The bytes are kept in arrays of one size, which are reused. The first one grows to
 * that size, because a host has thousands of short logs.
 */
final class ByteQueue {
  /** Far below the size from which the G1 collector gives an array whole regions of the heap. */
  static final int CHUNK = 16 << 10;

  /** The largest number of free arrays: this many for each array in use, plus {@link #FREE}. */
  private static final int FREE_PER_USED = 2;

  private static final int FREE = 1024;

  private final ArrayDeque<byte[]> chunks = new ArrayDeque<>();
  private final ArrayDeque<byte[]> free = new ArrayDeque<>();
  private long start;
  private long end;

  /** The offset of the first byte. */
  long start() {
    return start;
  }

  /** The offset behind the last byte. */
  long end() {
    return end;
  }

  void append(byte[] bytes) {
    int done = 0;
    while (done < bytes.length) {
      int at = (int) (end % CHUNK);
      if (at == 0) {
        chunks.add(free.isEmpty() ? new byte[end == 0 ? 0 : CHUNK] : free.pop());
      }
      int count = Math.min(bytes.length - done, CHUNK - at);
      if (chunks.getLast().length < at + count) {
        chunks.add(Arrays.copyOf(chunks.removeLast(), Math.min(CHUNK, 2 * (at + count))));
      }
      System.arraycopy(bytes, done, chunks.getLast(), at, count);
      done += count;
      end += count;
    }
  }

  /** Removes the bytes before this offset. */
  void removeBefore(long offset) {
    for (long i = start / CHUNK; i < offset / CHUNK; i++) {
      free.push(chunks.remove());
    }
    start = offset;
    while (free.size() > FREE + FREE_PER_USED * chunks.size()) {
      free.pop();
    }
  }

  /** Gives up free arrays while all arrays together are larger than this. */
  void shrinkTo(long bytes) {
    while (!free.isEmpty() && allocated() > bytes) {
      free.pop();
    }
  }

  /** The full size of all arrays, also of the free ones. */
  long allocated() {
    return (long) CHUNK * (chunks.size() + free.size());
  }

  /** Reads from this offset on. The queue must not change while the reader is used. */
  Reader read(long offset) {
    return new Reader(offset);
  }

  /** A position in the queue. */
  final class Reader {
    private final Iterator<byte[]> rest = chunks.iterator();
    private byte[] chunk;

    /** The offset behind {@link #chunk}. */
    private long chunkEnd = start - start % CHUNK;

    private long offset;

    private Reader(long offset) {
      this.offset = offset;
    }

    /** A copy of the bytes up to that offset. */
    byte[] upTo(long stop) {
      byte[] copy = new byte[(int) (stop - offset)];
      while (offset < stop) {
        while (chunkEnd <= offset) {
          chunk = rest.next();
          chunkEnd += CHUNK;
        }
        int count = (int) (Math.min(stop, chunkEnd) - offset);
        int done = copy.length - (int) (stop - offset);
        System.arraycopy(chunk, (int) (offset % CHUNK), copy, done, count);
        offset += count;
      }
      return copy;
    }
  }
}
