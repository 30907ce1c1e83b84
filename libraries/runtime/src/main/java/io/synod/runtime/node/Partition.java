package io.synod.runtime.node;

import io.synod.api.storage.StorageException;

/** A state machine that may hold only a fixed part of a larger data set, as a shard does. */
public interface Partition {
  /** Names the part in backups; empty if the machine may hold anything. */
  String part();

  /**
   * Called when the machine has read a backup, before a replica can start from it.
   *
   * @throws StorageException if the backup is of another part
   */
  void requireOwn(BackupHeader backup) throws StorageException;
}
