package io.synod.replication.apply;

import io.synod.api.effect.AppliedValue;
import io.synod.api.format.QuickHash;
import io.synod.api.message.ReplicationMessage.ResultList;
import io.synod.api.model.InstanceId;
import io.synod.replication.log.LogPosition;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * A running hash of the results, rejections and events since this replica has started or restored a
 * snapshot. It is a sum, so that two replicas can compare any instances that both have applied,
 * and no snapshot has to store it. The last instances are kept one by one. Loop thread only.
 */
public final class ResultHashes {
  private static final int ENTRY_BYTES = 2;
  /** Of later entries, only the instance is known. So an instance fits into any message. */
  private static final int MAX_ENTRIES = 4 << 10;
  private static final int LIST_BYTES = 32 << 10;
  private static final long SPREAD = 0x9E3779B97F4A7C15L;

  private final LongSupplier maxBytes;
  private KeptHashes kept = new KeptHashes(InstanceId.NONE);
  private InstanceId origin = InstanceId.NONE;
  private InstanceId last = InstanceId.NONE;
  private long sum;
  /** These three concern the instance that is being applied. */
  private long open;
  private byte[] entries = {};
  private int length;

  public ResultHashes(LongSupplier maxBytes) {
    this.maxBytes = maxBytes;
  }

  void result(int index, byte[] result) {
    add(index, QuickHash.of(result));
  }

  void rejection(int index, String reason) {
    add(index, ~QuickHash.of(reason.getBytes(StandardCharsets.UTF_8)));
  }

  void events(List<AppliedValue.Event> events) {
    for (int i = 0; i < events.size(); i++) {
      add(events.get(i).index(), QuickHash.of(events.get(i).bytes()));
    }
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

  /** That instance is applied. Its number counts, or two exchanged results would have one sum. */
  void end(InstanceId instance) {
    last = instance;
    if (length > 0) {
      long hash = chained(instance.number(), open);
      sum += hash;
      shrink();
      kept.add(instance, hash, sum, entries, length);
      Arrays.fill(entries, 0, length, (byte) 0);
      length = 0;
      open = 0;
    }
  }

  /** Gives memory back if there is less of it now. */
  public void shrink() {
    kept.forgetAbove(maxBytes.getAsLong());
  }

  /** A snapshot up to that instance has replaced the state. */
  void beginAfter(InstanceId snapshot) {
    kept = new KeptHashes(snapshot);
    origin = snapshot;
    last = snapshot;
    sum = 0;
  }

  /** The sum begins after this instance. */
  public InstanceId origin() {
    return origin;
  }

  public InstanceId last() {
    return last;
  }

  /** The sum up to that instance; empty if that is not applied yet, or forgotten. */
  public OptionalLong sumAt(InstanceId instance) {
    if (instance.equals(origin)) {
      return OptionalLong.of(0);
    } else if (instance.before(kept.forgotten()) || last.before(instance)) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(kept.sumAt(instance));
  }

  /** Whether all applied instances after that one are still kept. */
  public boolean keepsAllAfter(InstanceId instance) {
    return !instance.before(kept.forgotten());
  }

  /** As many of the kept instances after that one as fit into a message. */
  public ResultList after(InstanceId instance) {
    return new ResultList(
        InstanceId.max(instance, kept.forgotten()), kept.after(instance, LIST_BYTES));
  }

  /** Names the first command that differs; empty if that instance is equal, or not kept. */
  public Optional<String> differenceTo(ResultList.Hashes theirs) {
    return kept.of(theirs.instance())
        .filter(own -> own.sum() != theirs.sum()).map(own -> {
          int at = Arrays.mismatch(own.entries(), theirs.entries());
          return at < 0 ? "a command of instance " + own.instance()
              : "command " + new LogPosition(own.instance(), at / ENTRY_BYTES);
        });
  }
}
