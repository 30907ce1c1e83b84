package io.synod.testkit.simulator.passive;

import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.storage.DurableRecord;
import io.synod.passive.sharedstorage.LockRecord;
import io.synod.passive.sharedstorage.SharedBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Shared storage without compare-and-swap: records that are overwritten, and one area for all
 * processes.
 */
final class SimulatedSharedStorage {
  private final Set<NodeId> known = new TreeSet<>();
  private LockRecord lease = LockRecord.NONE;
  private LockRecord lockRequest = LockRecord.NONE;
  private Log log = new Log(List.of());
  private long runs;

  /**
   * The area as one holder has written it; later writes to the log of an earlier holder have no
   * effect.
   */
  static final class Log {
    private final List<DurableRecord> records = new ArrayList<>();
    private final SharedBlock area = new SharedBlock();

    Log(List<DurableRecord> first) {
      first.forEach(this::add);
    }

    void add(DurableRecord record) {
      records.add(record);
      area.apply(record);
    }

    /** An immutable copy. */
    List<DurableRecord> records() {
      return List.copyOf(records);
    }
  }

  /** Whether this process opens the storage for the first time. */
  boolean meets(NodeId process) {
    return known.add(process);
  }

  /** A number that is unique for each run of a process. */
  long newRun() {
    runs++;
    return runs;
  }

  LockRecord lease() {
    return lease;
  }

  void lease(LockRecord record) {
    lease = record;
  }

  LockRecord lockRequest() {
    return lockRequest;
  }

  void lockRequest(LockRecord record) {
    lockRequest = record;
  }

  Log log() {
    return log;
  }

  /** Replaces the current log. */
  void log(Log begun) {
    log = begun;
  }

  MergedBlocks view(Optional<InstanceId> votesFrom) {
    return log.area.view(votesFrom);
  }
}
