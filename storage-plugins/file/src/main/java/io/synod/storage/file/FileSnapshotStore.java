package io.synod.storage.file;

import io.synod.api.model.InstanceId;
import io.synod.api.storage.SnapshotInfo;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.Disk;
import io.synod.security.SafeLog;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Snapshots as files; the newest is the one of the highest instance. */
final class FileSnapshotStore implements SnapshotStore {
  private static final SafeLog LOG = SafeLog.of(FileSnapshotStore.class);

  private final Disk disk;
  private final StoreFiles files;
  private final StoreIdentity identity;
  /**
   * The snapshot that was read last. It stays open, because a transfer reads the next parts soon.
   */
  private SnapshotReader partly;

  FileSnapshotStore(Disk disk, StoreFiles files, StoreIdentity identity) {
    this.disk = disk;
    this.files = files;
    this.identity = identity;
  }

  Path directory() {
    return files.directory();
  }

  @Override
  public Optional<SnapshotInfo> newest() throws StorageException {
    Map.Entry<Long, Path> newest = files.snapshots().lastEntry();
    if (newest == null) {
      return Optional.empty();
    }
    try (SnapshotReader reader = open(newest)) {
      return Optional.of(new SnapshotInfo(InstanceId.of(newest.getKey()), reader.length()));
    }
  }

  @Override
  public Sink create(InstanceId last) throws StorageException {
    return new SnapshotSink(disk, files, identity, last);
  }

  @Override
  public InputStream openNewest() throws StorageException {
    Map.Entry<Long, Path> newest = files.snapshots().lastEntry();
    if (newest == null) {
      throw new StorageException("there is no snapshot in " + files.directory());
    }
    SnapshotReader reader = open(newest);
    try {
      reader.verify();
      return reader.stream();
    } catch (StorageException e) {
      reader.close();
      throw e;
    }
  }

  @Override
  public int read(InstanceId last, long offset, ByteBuffer into) throws StorageException {
    if (partly == null || partly.last() != last.number()) {
      closePartly();
      Path path = files.snapshots().get(last.number());
      if (path == null) {
        return -1;
      }
      partly = open(Map.entry(last.number(), path));
    }
    return partly.read(offset, into);
  }

  private SnapshotReader open(Map.Entry<Long, Path> snapshot) throws StorageException {
    return SnapshotReader.open(disk, snapshot.getValue(), identity, snapshot.getKey());
  }

  @Override
  public void deleteOlderThan(InstanceId last) throws StorageException {
    TreeMap<Long, Path> snapshots = files.snapshots();
    snapshots.pollLastEntry();
    for (Map.Entry<Long, Path> older : snapshots.headMap(last.number()).entrySet()) {
      try {
        delete(older.getKey(), older.getValue());
      } catch (StorageException e) {
        // On Windows a backup or a virus scanner that reads the file may prevent it.
        LOG.warn("{} is no longer needed but cannot be deleted; the node tries again after the"
            + " next snapshot: {}", older.getValue(), String.valueOf(e.getCause()));
      }
    }
  }

  @Override
  public void delete(InstanceId last) throws StorageException {
    Path path = files.snapshots().get(last.number());
    if (path != null) {
      delete(last.number(), path);
    }
  }

  private void delete(long last, Path path) throws StorageException {
    if (partly != null && partly.last() == last) {
      closePartly();
    }
    try {
      disk.delete(path);
    } catch (IOException e) {
      throw FileErrorMessages.unwritable(path, e);
    }
  }

  /** Closes the snapshot that was read last, if it ends at this offset. */
  void closeIfReadUpTo(long offset) {
    if (partly != null && offset >= partly.length()) {
      closePartly();
    }
  }

  private void closePartly() {
    if (partly != null) {
      partly.close();
      partly = null;
    }
  }

  @Override
  public void close() {
    closePartly();
  }
}
