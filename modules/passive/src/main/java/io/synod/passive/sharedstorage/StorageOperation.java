package io.synod.passive.sharedstorage;

import io.synod.api.model.InstanceId;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.storage.DurableRecord;
import java.util.List;
import java.util.Optional;

/**
 * The next operation on the storage. One at a time; the caller reports its result before it asks
 * for the next one.
 */
public sealed interface StorageOperation {
  /** Read the lock record. */
  record ReadLock() implements StorageOperation {}

  /** Write the lock record at once: the time limit for the write has started. */
  record WriteLock(LockRecord record) implements StorageOperation {}

  /** Read the request record. */
  record ReadLockRequest() implements StorageOperation {}

  /** Write the request record; a failure does no harm. */
  record WriteLockRequest(LockRecord record) implements StorageOperation {}

  /** Wait for that time. */
  record Pause(long nanos) implements StorageOperation {}

  /** Read the block without holding the lease. */
  record ReadUnlocked(Optional<InstanceId> votesFrom) implements StorageOperation {}

  /** Read without the lease the part of the block that is certainly durable. */
  record ReadDurable() implements StorageOperation {}

  /**
   * Read the block under the lease, before the first write; everything that is read must be
   * durable.
   */
  record ReadLocked() implements StorageOperation {}

  /** Add these records to the block at once, and force them. */
  record Write(List<DurableRecord> records) implements StorageOperation {
    /** Copies the list. */
    public Write {
      records = List.copyOf(records);
    }
  }

  /** The step is done; {@code merged} is the content of the block. */
  record Done(MergedBlocks merged) implements StorageOperation {}
}
