package io.synod.passive.sharedstorage;

import io.synod.api.model.Ballot;
import io.synod.api.model.NodeId;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.MergedBlocks;
import java.util.List;
import java.util.Optional;

/**
 * The access of one process, from its start to its end, to an acceptor in plain storage (see the
 * package description). Writes need a lease, which the process takes from the storage itself. It
 * keeps the lease while it has something to write and no other process requests the lease. What it
 * read when it took the lease stays valid while it holds it, so each further step is a single
 * write. A step without a write needs no lease.
 *
 * <p>Pure. The caller begins a step and then executes the operations that {@link #next} returns,
 * one after the other. It reports the result of each, with the time at which it was known, until
 * the operation is a {@link StorageOperation.Done}. Not thread-safe.
 */
public final class SharedStorageAcceptor {
  /** How often a step that contains only facts waits for another process to write them. */
  private static final int TIMEOUT = 4;
  private static final BlockUpdate NOTHING =
      new BlockUpdate(Ballot.BOTTOM, List.of(), Optional.empty());

  private final NodeId self;
  private final FischerLock lease;
  private final LockTimings times;
  private SharedBlock area;
  private BlockUpdate update = NOTHING;
  private boolean needsLease;
  /**
   * Whether a read since the last pause has looked for records that other processes may have
   * written.
   */
  private boolean sought;
  private int waited;
  private MergedBlocks merged;
  private StorageOperation.Write write;
  private long issued;

  /** Creates the access; {@code run} identifies this start of the process. */
  public SharedStorageAcceptor(NodeId self, long run, LockTimings times) {
    this.self = self;
    this.times = times;
    this.lease = new FischerLock(self, run, times);
  }

  /** Begins the next step. */
  public void begin(BlockUpdate next) {
    update = next;
    needsLease = !next.records().isEmpty();
    sought = false;
    waited = 0;
    merged = null;
  }

  /**
   * Begins a step that only takes the lease, after which everything found in the block is durable.
   */
  public void take() {
    begin(NOTHING);
    needsLease = true;
    sought = true;
  }

  /** The next operation; {@code now} is the current time of this process's clock. */
  public StorageOperation next(long now) {
    if (merged == null) {
      StorageOperation operation = needsLease ? nextUnderLease(now) : nextLook(now);
      if (operation != null) {
        return operation;
      }
      merged = area.view(update.votesFrom());
    }
    return new StorageOperation.Done(merged);
  }

  private StorageOperation nextLook(long now) {
    if (area != null && lease.holds(now)) {
      return lease.idle(now);
    }
    area = null;
    return new StorageOperation.ReadUnlocked(update.votesFrom());
  }

  private StorageOperation nextUnderLease(long now) {
    StorageOperation first = lease.next(now);
    if (!lease.holds(now)) {
      area = null;
    }
    if (first != null) {
      return withoutLease(first, now);
    } else if (area == null) {
      return new StorageOperation.ReadLocked();
    }
    write = new StorageOperation.Write(area.written(self, update));
    issued = now;
    return write.records().isEmpty() ? null : write;
  }

  /**
   * If another process has written the records meanwhile, or refuses them, the lease is not needed.
   */
  private StorageOperation withoutLease(StorageOperation first, long now) {
    if (lease.isOut() && !sought) {
      sought = true;
      return new StorageOperation.ReadDurable();
    }
    boolean waits = first instanceof StorageOperation.WriteLockRequest && waited < TIMEOUT
        && !update.records().isEmpty()
        && update.records().stream().allMatch(SharedBlock::isFact);
    if (waits) {
      waited++;
      lease.lockRequestWritten(now);
    }
    sought = sought && !waits && !(first instanceof StorageOperation.Pause)
        || update.records().isEmpty();
    return waits ? lease.next(now) : first;
  }

  /**
   * The time until which the current operations may be started; no part of them may start later.
   */
  public long writableUntil(long now) {
    return lease.writableUntil(now);
  }

  /** The lock record was read; the read began at {@code asked}. */
  public void foundLease(LockRecord record, long asked, long now) {
    lease.found(record, asked, now);
  }

  /** The lock record is written and durable. */
  public void wroteLease(long now) {
    lease.written(now);
  }

  /** The request record was read. */
  public void lockRequestRead(LockRecord lockRequest) {
    lease.lockRequestRead(lockRequest);
  }

  /** The request record is written, or the write has failed. */
  public void lockRequestWritten(long now) {
    lease.lockRequestWritten(now);
  }

  /** The block was read without the lease. */
  public void looked(MergedBlocks found) {
    merged = found;
  }

  /** The part of the block that is certainly durable was read without the lease. */
  public void found(SharedBlock durable) {
    if (durable.written(self, update).isEmpty()) {
      merged = durable.view(update.votesFrom());
    }
  }

  /** The block was read under the lease, and is durable. */
  public void took(SharedBlock found, long now) {
    area = lease.holds(now) ? found : null;
  }

  /**
   * The records are added to the block and durable. Returns false if this took so long that another
   * process may have taken the lease before: then the result of the step is unknown.
   */
  public boolean wrote(long now) {
    if (now - issued > times.write() || !lease.holds(now)) {
      failed();
      return false;
    }
    write.records().forEach(area::apply);
    merged = area.view(update.votesFrom());
    return true;
  }

  /** An operation has failed, or its result is unknown: gives the lease up. */
  public void failed() {
    lease.lose();
    area = null;
  }

  /** The operation that releases the lease at the end; empty if the process does not hold it. */
  public Optional<StorageOperation> release(long now) {
    return Optional.ofNullable(lease.release(now));
  }

  /** The content of the block, if the process holds the lease at that time. */
  public Optional<SharedBlock> area(long now) {
    return lease.holds(now) ? Optional.ofNullable(area) : Optional.empty();
  }
}
