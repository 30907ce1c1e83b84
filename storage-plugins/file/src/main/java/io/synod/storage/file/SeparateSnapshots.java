package io.synod.storage.file;

import io.synod.api.model.InstanceId;
import io.synod.api.storage.SnapshotInfo;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.Disk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Snapshots in a directory without a store. The first snapshot creates the directory. */
public final class SeparateSnapshots implements SnapshotStore {
  private final Disk disk;
  private final Path directory;
  private final StoreIdentity identity;
  /** Null until the directory is seen to exist. */
  private FileSnapshotStore files;
  private boolean nameIsDurable;
  private volatile boolean closed;

  /** Changes nothing. The parent of the directory must exist. */
  public SeparateSnapshots(Disk disk, Path directory, StoreIdentity identity) {
    this.disk = new StoreFiles(directory).guardedOn(disk);
    this.directory = directory;
    this.identity = identity;
  }

  private boolean exists() throws StorageException {
    if (files == null && Files.exists(directory)) {
      StoreFiles names = new StoreFiles(directory);
      names.deleteLeftovers(disk);
      files = new FileSnapshotStore(disk, names, identity);
    }
    return files != null;
  }

  @Override
  public Optional<SnapshotInfo> newest() throws StorageException {
    return exists() ? files.newest() : Optional.empty();
  }

  @Override
  public Sink create(InstanceId last) throws StorageException {
    if (closed) { // otherwise the directory of a removed replica could return
      throw new StorageException("the snapshots in " + directory + " are closed");
    }
    if (!nameIsDurable) { // even if it exists: whoever made it may not have forced its parent
      try {
        disk.created(directory);
      } catch (IOException e) {
        throw FileErrorMessages.unwritable(directory, e);
      }
      nameIsDurable = true;
    }
    return existing().create(last);
  }

  @Override
  public InputStream openNewest() throws StorageException {
    return existing().openNewest();
  }

  private FileSnapshotStore existing() throws StorageException {
    if (!exists()) {
      throw new StorageException("there is no snapshot in " + directory);
    }
    return files;
  }

  @Override
  public int read(InstanceId last, long offset, ByteBuffer into) throws StorageException {
    if (!exists()) {
      return -1;
    }
    int bytes = files.read(last, offset, into);
    // Thousands of replicas must not each keep a file open after a transfer.
    files.closeIfReadUpTo(offset + bytes);
    return bytes;
  }

  @Override
  public void deleteOlderThan(InstanceId last) throws StorageException {
    if (exists()) {
      files.deleteOlderThan(last);
    }
  }

  @Override
  public void delete(InstanceId last) throws StorageException {
    if (exists()) {
      files.delete(last);
    }
  }

  @Override
  public void close() {
    closed = true;
    if (files != null) {
      files.close();
    }
  }
}
