package io.synod.replication.apply;

import io.synod.api.message.ReplicationMessage.ResultList;
import io.synod.api.model.InstanceId;
import io.synod.replication.log.LogPosition;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * A running hash of the results, rejections and events since this replica has started or restored a
 * snapshot. It is a sum, so that two replicas can compare any instances that both have applied,
 * and no snapshot has to store it. The last instances are kept one by one. Loop thread only.
 */
public final class ResultHashes {
  private static final int LIST_BYTES = 32 << 10;

  private final LongSupplier maxBytes;
  private KeptHashes kept = new KeptHashes(InstanceId.NONE);
  private InstanceId origin = InstanceId.NONE;
  private InstanceId last = InstanceId.NONE;
  private long sum;

  public ResultHashes(LongSupplier maxBytes) {
    this.maxBytes = maxBytes;
  }

  void add(ResultHasher.Hashed results) {
    last = results.instance();
    if (results.entries().length > 0) {
      sum += results.hash();
      shrink();
      kept.add(last, results.hash(), sum, results.entries(), results.entries().length);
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

  /** The instances up to this one are not kept. */
  public InstanceId forgotten() {
    return kept.forgotten();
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
              : "command " + new LogPosition(own.instance(), at / ResultHasher.ENTRY_BYTES);
        });
  }
}
