package io.synod.replication.apply;

import io.synod.api.effect.AppliedValue;
import io.synod.api.format.QuickHash;
import io.synod.api.model.InstanceId;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Hashes the results and events of each instance, on the machine's thread. */
final class ResultHasher {
  static final int ENTRY_BYTES = 2;
  /** Of later entries, only the instance is known. So an instance fits into any message. */
  private static final int MAX_ENTRIES = 4 << 10;
  private static final long SPREAD = 0x9E3779B97F4A7C15L;
  private static final byte[] NO_ENTRIES = {};

  private final Consumer<Hashed> receiver;
  private long open;
  private byte[] entries = NO_ENTRIES;
  private int length;

  /** The hash of an instance, and two bytes of that of each entry; none if it has no result. */
  record Hashed(InstanceId instance, long hash, byte[] entries) {}

  ResultHasher(Consumer<Hashed> receiver) {
    this.receiver = receiver;
  }

  void result(int index, byte[] result) {
    add(index, QuickHash.of(result));
  }

  void rejection(int index, String reason) {
    add(index, ~QuickHash.of(reason.getBytes(StandardCharsets.UTF_8)));
  }

  private void add(int index, long hash) {
    open = chained(open + index, hash);
    int at = Math.min(index, MAX_ENTRIES) * ENTRY_BYTES;
    length = Math.max(length, at + ENTRY_BYTES);
    if (entries.length < length) {
      entries = Arrays.copyOf(entries, 2 * length);
    }
    if (index < MAX_ENTRIES) {
      long ofEntry = chained(entries[at] << Byte.SIZE ^ entries[at + 1] & 0xFF, hash);
      entries[at] = (byte) (ofEntry >>> Byte.SIZE);
      entries[at + 1] = (byte) ofEntry;
    }
  }

  private static long chained(long before, long next) {
    long mixed = (before * SPREAD ^ next) * SPREAD;
    return mixed ^ mixed >>> Integer.SIZE;
  }

  void end(InstanceId instance, List<AppliedValue.Event> events) {
    for (int i = 0; i < events.size(); i++) {
      add(events.get(i).index(), QuickHash.of(events.get(i).bytes()));
    }
    receiver.accept(new Hashed(instance, chained(instance.number(), open),
        length == 0 ? NO_ENTRIES : Arrays.copyOf(entries, length)));
    Arrays.fill(entries, 0, length, (byte) 0);
    length = 0;
    open = 0;
  }
}
