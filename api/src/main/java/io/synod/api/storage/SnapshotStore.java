package io.synod.api.storage;

import io.synod.api.model.InstanceId;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Stores snapshots. A snapshot has a checksum, is committed atomically, and replaces older ones.
 * All calls may block; one thread at a time (the runtime's snapshot thread, or the recovery).
 */
public interface SnapshotStore extends AutoCloseable {
  /** The newest committed snapshot, if there is one. */
  Optional<SnapshotInfo> newest() throws StorageException;

  /** Starts a snapshot up to {@code last}; it does not exist for readers before the commit. */
  Sink create(InstanceId last) throws StorageException;

  /**
   * Opens the newest snapshot for reading from its start. Checks the checksum first; if it is
   * wrong, the exception names the file and the offset.
   */
  InputStream openNewest() throws StorageException;

  /**
   * Reads a part of the snapshot up to {@code last} into {@code into}; returns the number of bytes,
   * 0 at its end, -1 if that snapshot does not exist (any more). A peer trusts these bytes, so the
   * store should check them too.
   */
  int read(InstanceId last, long offset, ByteBuffer into) throws StorageException;

  /** Deletes all snapshots older than {@code last}; never the newest one. */
  void deleteOlderThan(InstanceId last) throws StorageException;

  /**
   * Deletes the snapshot up to {@code last}, if it exists, because it cannot be restored. Implement
   * it: the default serves plugins of earlier releases, and leaves the work to the operator.
   */
  default void delete(InstanceId last) throws StorageException {
    throw new StorageException(getClass().getName() + " does not implement delete: remove the"
        + " snapshot as of instance " + last + " by hand");
  }

  @Override
  void close();

  /** A snapshot that is being written. */
  interface Sink extends AutoCloseable {
    /** The stream for the content. */
    OutputStream stream();

    /** Forces the content to disk and makes this snapshot the newest; returns its length. */
    SnapshotInfo commit() throws StorageException;

    /** Deletes the incomplete snapshot if it was not committed. */
    @Override
    void close();
  }
}
