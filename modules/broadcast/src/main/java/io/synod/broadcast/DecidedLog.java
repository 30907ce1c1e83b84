package io.synod.broadcast;

import io.synod.api.model.InstanceId;
import io.synod.api.model.Invariant;
import io.synod.api.model.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/**
 * The decided values in memory, without gaps. Values that a snapshot contains are removed when the
 * total size exceeds {@code retainBytes}.
 *
 * <p>The values are stored as bytes in large arrays that are reused. As separate objects, values
 * that stay until the next snapshot would cost the garbage collector more than everything else: it
 * would copy each of them several times, and the heap would grow until it finds the removed ones.
 */
final class DecidedLog {
  private static final int SMALLEST = 4 << 10;
  private static final int LARGEST = 1 << 20;
  /** The largest number of free arrays: this many for each array in use, plus {@link #FREE}. */
  private static final int FREE_PER_USED = 2;
  private static final int FREE = 16;

  private final long retainBytes;
  private final ArrayDeque<Chunk> chunks = new ArrayDeque<>();
  private final ArrayDeque<Chunk> free = new ArrayDeque<>();
  /** The newest values, as they arrived, until they are taken for delivery. */
  private final ArrayDeque<Value> undelivered = new ArrayDeque<>();
  /** The number of removed values at the start of the first chunk. */
  private int removed;
  private long first = 1;
  private long last;
  private long snapshot;
  private long bytes;

  /** Consecutive values. */
  private static final class Chunk {
    private final byte[] bytes;
    /** The end of each value. */
    private int[] ends = new int[8];
    private int count;

    Chunk(byte[] bytes) {
      this.bytes = bytes;
    }

    int start(int index) {
      return index == 0 ? 0 : ends[index - 1];
    }

    boolean fits(int length) {
      return start(count) + length <= bytes.length;
    }
  }

  DecidedLog(long retainBytes) {
    this.retainBytes = retainBytes;
  }

  InstanceId retained() {
    return InstanceId.of(first);
  }

  InstanceId decided() {
    return InstanceId.of(last);
  }

  void append(InstanceId instance, Value value) {
    Invariant.check(
        instance.minus(decided()) == 1, "decision of %s after %s", instance, decided());
    Chunk chunk;
    if (value.size() > LARGEST) {
      chunk = new Chunk(value.bytes()); // a copy could not be reused either
      chunks.add(chunk);
    } else {
      chunk = chunkFor(value.size());
      System.arraycopy(value.bytes(), 0, chunk.bytes, chunk.start(chunk.count), value.size());
    }
    int at = chunk.start(chunk.count);
    if (chunk.count == chunk.ends.length) {
      chunk.ends = Arrays.copyOf(chunk.ends, 2 * chunk.count);
    }
    chunk.ends[chunk.count++] = at + value.size();
    undelivered.add(value);
    last++;
    bytes += value.size();
    trim();
  }

  /** Each chunk is larger than the one before, so that a short log takes little memory. */
  private Chunk chunkFor(int length) {
    Chunk newest = chunks.peekLast();
    if (newest != null && newest.fits(length)) {
      return newest;
    }
    int usual = newest == null ? SMALLEST : Math.min(LARGEST, 2 * newest.bytes.length);
    Chunk next = free.isEmpty() ? new Chunk(new byte[Math.max(length, usual)]) : free.pop();
    chunks.add(next);
    return next;
  }

  /** Takes a decided value for delivery. Earlier values can no longer be taken. */
  Value take(InstanceId instance) {
    while (undelivered.size() > decided().minus(instance) + 1) {
      undelivered.remove();
    }
    return undelivered.remove();
  }

  /** Copies of the decisions from {@code from} on: at least one, then as many as fit. */
  List<Value> from(InstanceId from, int maxBytes) {
    List<Value> found = new ArrayList<>();
    long size = 0;
    int at = removed + (int) (from.number() - first);
    Iterator<Chunk> rest = chunks.iterator();
    while (rest.hasNext()) {
      Chunk chunk = rest.next();
      for (; at < chunk.count; at++) {
        size += chunk.ends[at] - chunk.start(at);
        if (size > maxBytes && !found.isEmpty()) {
          return found;
        }
        found.add(Value.of(Arrays.copyOfRange(chunk.bytes, chunk.start(at), chunk.ends[at])));
      }
      at -= chunk.count;
    }
    return found;
  }

  /** A snapshot contains everything up to that instance. */
  void snapshotAt(InstanceId upTo) {
    snapshot = Math.max(snapshot, upTo.number());
    trim();
  }

  /** A snapshot replaces everything up to that instance; later decisions are kept. */
  void install(InstanceId upTo) {
    snapshot = Math.max(snapshot, upTo.number());
    if (upTo.before(decided())) {
      while (first <= upTo.number()) {
        removeFirst();
      }
    } else {
      chunks.clear();
      undelivered.clear();
      removed = 0;
      bytes = 0;
      first = upTo.number() + 1;
      last = upTo.number();
    }
  }

  private void trim() {
    while (first <= snapshot && bytes > retainBytes && first <= last) {
      removeFirst();
    }
  }

  private void removeFirst() {
    Chunk chunk = chunks.element();
    bytes -= chunk.ends[removed] - chunk.start(removed);
    removed++;
    first++;
    if (removed == chunk.count) {
      removed = 0;
      release(chunks.remove());
    }
  }

  private void release(Chunk chunk) {
    if (chunk.bytes.length == LARGEST) {
      chunk.count = 0;
      free.push(chunk);
    }
    while (free.size() > FREE + FREE_PER_USED * chunks.size()) {
      free.pop();
    }
  }
}
