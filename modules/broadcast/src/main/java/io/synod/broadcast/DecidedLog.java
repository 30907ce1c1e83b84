package io.synod.broadcast;

import io.synod.api.model.InstanceId;
import io.synod.api.model.Invariant;
import io.synod.api.model.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The decided values in memory, without gaps. Values that a snapshot contains are removed when the
 * total size exceeds {@code retainBytes}. Others are removed only by {@link #shrinkTo}.
 *
 * <p>The values are stored as bytes in arrays that are reused. As separate objects, values
 * that stay until the next snapshot would cost the garbage collector more than everything else: it
 * would copy each of them several times, and the heap would grow until it finds the removed ones.
 */
final class DecidedLog {
  private static final int FEWEST = 64;

  private final long retainBytes;
  private final ByteQueue bytes = new ByteQueue();

  /** Where the value of instance i ends is at index i modulo the length, a power of two. */
  private long[] ends = new long[FEWEST];

  /** The newest values, as they arrived, until they are taken for delivery. */
  private final ArrayDeque<Value> undelivered = new ArrayDeque<>();
  private long first = 1;
  private InstanceId decided = InstanceId.NONE;
  private long snapshot;
  private BooleanSupplier kept = () -> false;

  DecidedLog(long retainBytes) {
    this.retainBytes = retainBytes;
  }

  InstanceId retained() {
    return InstanceId.of(first);
  }

  InstanceId decided() {
    return decided;
  }

  private long last() {
    return decided.number();
  }

  void append(InstanceId instance, Value value) {
    Invariant.check(
        instance.minus(decided()) == 1, "decision of %s after %s", instance, decided());
    if (last() - first + 1 == ends.length) {
      resize(2 * ends.length);
    }
    bytes.append(value.bytes());
    decided = instance;
    ends[(int) last() & ends.length - 1] = bytes.end();
    undelivered.add(value);
    trim();
  }

  private void resize(int length) {
    long[] other = new long[length];
    for (long i = first; i <= last(); i++) {
      other[(int) i & length - 1] = end(i);
    }
    ends = other;
  }

  private long end(long instance) {
    return ends[(int) instance & ends.length - 1];
  }

  /** Whether {@link #take} has that decided value. */
  boolean canTake(InstanceId instance) {
    return undelivered.size() > decided().minus(instance);
  }

  /** No value so far will be taken, so they need not be kept twice. */
  void dropUndelivered() {
    undelivered.clear();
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
    long start = from.number() == first ? bytes.start() : end(from.number() - 1);
    ByteQueue.Reader reader = bytes.read(start);
    for (long i = from.number(); i <= last(); i++) {
      if (end(i) - start > maxBytes && !found.isEmpty()) {
        break;
      }
      found.add(Value.of(reader.upTo(end(i))));
    }
    return found;
  }

  /** The size of the values after the first instance, up to the second; all must be in memory. */
  long bytesBetween(InstanceId after, InstanceId upTo) {
    return end(upTo.number()) - (after.number() < first ? bytes.start() : end(after.number()));
  }

  /** A snapshot or the archive contains everything up to that instance. */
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
      bytes.removeBefore(bytes.end());
      undelivered.clear();
      first = upTo.number() + 1;
      decided = upTo;
    }
  }

  /** While that is true, {@link #shrinkTo} removes only what a snapshot contains. */
  void keepWhile(BooleanSupplier needed) {
    kept = needed;
  }

  /** The total size of the values. */
  long size() {
    return bytes.end() - bytes.start();
  }

  /**
   * Removes the oldest values above that total size, also if no snapshot contains them yet. The
   * journal still has them, and they can still be taken for delivery. The newest value stays,
   * unless it is large and a snapshot contains it.
   */
  void shrinkTo(long maxBytes) {
    shrinkTo(maxBytes, decided);
  }

  /** The same, but keeps all values after that instance. */
  void shrinkTo(long maxBytes, InstanceId upTo) {
    while (size() > maxBytes && first < last() && first <= upTo.number()
        && (first <= snapshot || !kept.getAsBoolean())) {
      removeFirst();
    }
    if (size() > Math.max(maxBytes, ByteQueue.CHUNK) && last() <= snapshot) {
      removeFirst();
    }
    bytes.shrinkTo(maxBytes);
    while (ends.length > FEWEST && last() - first < ends.length / 4) {
      resize(ends.length / 2);
    }
  }

  private void trim() {
    while (first <= snapshot && size() > retainBytes && first <= last()) {
      removeFirst();
    }
  }

  private void removeFirst() {
    bytes.removeBefore(end(first));
    first++;
  }
}
