package io.synod.replication.apply;

import io.synod.api.message.ReplicationMessage.ResultList;
import io.synod.api.model.InstanceId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The hashes of the last instances that had results, oldest first. They share one array: as
 * objects in a map, they would cost more than applying a small instance. Searches begin with the
 * newest, because peers ask for those. Loop thread only.
 */
final class KeptHashes {
  /** An instance is its number, its hash, the sum after it, and its entries between two lengths. */
  private static final int HASH_AT = Long.BYTES;
  private static final int SUM_AT = 2 * Long.BYTES;
  private static final int LENGTH_AT = 3 * Long.BYTES;
  private static final int ENTRIES_AT = LENGTH_AT + Integer.BYTES;
  private static final int FRAME = ENTRIES_AT + Integer.BYTES;
  /** What an instance counts besides its entries. It takes that much as part of a message. */
  private static final int OBJECT_BYTES = 160;

  private ByteBuffer array = ByteBuffer.allocate(0);
  private int start;
  private long bytes;
  private long forgotten;
  private long forgottenSum;

  /** Keeps the instances after that one, with sums from there on. */
  KeptHashes(InstanceId origin) {
    forgotten = origin.number();
  }

  void add(InstanceId instance, long hash, long sumAfter, byte[] entries, int length) {
    if (array.remaining() < FRAME + length) {
      moveToFront(FRAME + length);
    }
    array.putLong(instance.number()).putLong(hash).putLong(sumAfter)
        .putInt(length).put(entries, 0, length).putInt(length);
    bytes += OBJECT_BYTES + length;
  }

  /** Leaves at least a fifth of the array free, so that this is seldom needed. */
  private void moveToFront(int more) {
    int needed = array.flip().position(start).remaining() + more;
    boolean fits = array.capacity() >= needed + needed / 4 && array.capacity() <= 2 * needed;
    array = fits ? array.compact() : ByteBuffer.allocate(needed + needed / 2).put(array);
    start = 0;
  }

  /** Forgets the oldest instances until the others count at most so many bytes. */
  void forgetAbove(long limit) {
    while (bytes > limit) {
      forgotten = array.getLong(start);
      forgottenSum = array.getLong(start + SUM_AT);
      bytes -= OBJECT_BYTES + length(start);
      start += FRAME + length(start);
    }
    if (array.capacity() / 2 > limit) {
      moveToFront(0);
    }
  }

  /** All later instances are kept. */
  InstanceId forgotten() {
    return InstanceId.of(forgotten);
  }

  /** The sum up to an instance that is not before {@link #forgotten}. */
  long sumAt(InstanceId instance) {
    int next = firstAfter(instance.number());
    return next == start ? forgottenSum : array.getLong(before(next) + SUM_AT);
  }

  /** The first instances after that one, until they count so many bytes. */
  List<ResultList.Hashes> after(InstanceId instance, int maxBytes) {
    List<ResultList.Hashes> found = new ArrayList<>();
    int at = firstAfter(instance.number());
    for (int size = 0; size < maxBytes && at < array.position(); at += FRAME + length(at)) {
      found.add(read(at));
      size += OBJECT_BYTES + length(at);
    }
    return found;
  }

  Optional<ResultList.Hashes> of(InstanceId instance) {
    int at = firstAfter(instance.number() - 1);
    return at < array.position() && array.getLong(at) == instance.number()
        ? Optional.of(read(at)) : Optional.empty();
  }

  private ResultList.Hashes read(int at) {
    byte[] entries = new byte[length(at)];
    array.get(at + ENTRIES_AT, entries);
    return new ResultList.Hashes(
        InstanceId.of(array.getLong(at)), array.getLong(at + HASH_AT), entries);
  }

  private int firstAfter(long instance) {
    int at = array.position();
    while (at > start && array.getLong(before(at)) > instance) {
      at = before(at);
    }
    return at;
  }

  private int before(int at) {
    return at - FRAME - array.getInt(at - Integer.BYTES);
  }

  private int length(int at) {
    return array.getInt(at + LENGTH_AT);
  }
}
