package io.synod.files;

import io.synod.api.effect.Snapshots;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.storage.ForwardingSnapshotStore;
import io.synod.api.storage.SnapshotInfo;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.StorageException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Adds files to the snapshots of a store. Lengths and {@link #read} include their contents, so
 * peers copy such a snapshot like any other. The commit of the inner store makes the snapshot; its
 * files are durable before. One thread at a time, unless a method says otherwise.
 */
public final class StoreWithFiles extends ForwardingSnapshotStore {
  private final FilePool pool;
  private final IncomingFiles incoming;
  private final Path reading;
  private final ConcurrentSkipListMap<InstanceId, Manifest> manifests =
      new ConcurrentSkipListMap<>();
  private long backups;

  /** Older snapshots than the newest one of {@code inner} are never used again. */
  public StoreWithFiles(SnapshotStore inner, FilePool pool) throws StorageException {
    super(inner);
    this.pool = pool;
    try {
      pool.create();
      incoming = new IncomingFiles(pool);
      reading = pool.disk().emptied(pool.reading());
      Optional<InstanceId> newest = inner.newest().map(SnapshotInfo::last);
      if (newest.isPresent()) {
        int length = Manifest.lengthIn(start(newest.get(), Manifest.HEAD));
        manifests.put(newest.get(), Manifest.parse(start(newest.get(), length)));
      }
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private byte[] start(InstanceId last, int length) throws StorageException {
    ByteBuffer start = ByteBuffer.allocate(length);
    int count = length;
    while (count > 0 && start.hasRemaining()) {
      count = inner.read(last, start.position(), start);
    }
    return Arrays.copyOf(start.array(), start.position());
  }

  private StorageException failure(IOException cause) {
    return cause instanceof StorageException known ? known : new StorageException("the files in "
        + pool.root() + " cannot be used (" + cause + "): free some space or repair the disk, and"
        + " start the node again", cause);
  }

  /** The files of that snapshot. Any thread. */
  public Manifest manifest(InstanceId last) {
    return manifests.getOrDefault(last, Manifest.NONE);
  }

  /** The files of the newest snapshot. Any thread. */
  public List<SnapshotFile> newestFiles() {
    return Optional.ofNullable(manifests.lastEntry()).map(Map.Entry::getValue)
        .orElse(Manifest.NONE).files();
  }

  /** Reads all files of the newest snapshot, and fails if one is damaged. */
  public void verify() throws StorageException {
    try {
      for (SnapshotFile file : newestFiles()) {
        pool.check(file);
      }
    } catch (IOException e) {
      throw failure(e);
    }
  }

  /** Any thread. */
  public Optional<Snapshots.UnfinishedCopy> unfinishedCopy() {
    return incoming.unfinished();
  }

  @Override
  public Optional<SnapshotInfo> newest() throws StorageException {
    return inner.newest().map(this::withFiles);
  }

  private SnapshotInfo withFiles(SnapshotInfo stored) {
    return new SnapshotInfo(stored.last(), stored.length() + manifest(stored.last()).fileBytes());
  }

  /** Starts a snapshot with these files. The sink takes the stream of the state. */
  public Sink create(InstanceId last, WorkingDirectory.Staged staged) throws IOException {
    return create(last, staged.manifest(), file -> staged.directory().resolve(file.name()));
  }

  Sink create(InstanceId last, Manifest manifest, Function<SnapshotFile, Path> places)
      throws IOException {
    Sink sink = inner.create(last);
    try {
      sink.stream().write(manifest.bytes());
    } catch (IOException e) {
      sink.close();
      throw e;
    }
    return new Sink() {
      @Override
      public OutputStream stream() {
        return sink.stream();
      }

      @Override
      public SnapshotInfo commit() throws StorageException {
        try {
          pool.add(manifest, places);
          SnapshotInfo stored = sink.commit();
          manifests.put(last, manifest);
          incoming.reached(last);
          return withFiles(stored);
        } catch (IOException e) {
          throw failure(e);
        }
      }

      @Override
      public void close() {
        sink.close();
      }
    };
  }

  /** Starts to take the bytes that {@link #read} gives at that peer. */
  public SnapshotCopy receive(NodeId source, InstanceId last) {
    return new CopyWithFiles(this, incoming, source, last);
  }

  @Override
  public int read(InstanceId last, long offset, ByteBuffer into) throws StorageException {
    Manifest manifest = manifests.get(last);
    if (manifest == null || offset < 0) {
      return -1;
    }
    int from = into.position();
    try {
      int before;
      do {
        before = into.position();
        readPart(last, manifest, offset + before - from, into);
      } while (into.hasRemaining() && into.position() > before);
    } catch (IOException e) {
      throw failure(e);
    }
    return into.position() - from;
  }

  private void readPart(InstanceId last, Manifest manifest, long offset, ByteBuffer into)
      throws IOException {
    byte[] list = manifest.bytes();
    Optional<Map.Entry<Long, SnapshotFile>> file = manifest.fileAt(offset);
    if (offset < list.length) {
      into.put(list, (int) offset, Math.min(into.remaining(), list.length - (int) offset));
    } else if (file.isPresent()) {
      pool.read(file.get().getValue(), offset - file.get().getKey(), into);
    } else {
      inner.read(last, offset - manifest.fileBytes(), into);
    }
  }

  /** The newest snapshot with its files. Any thread may read it, also after it is deleted. */
  public InputStream openWhole(Consumer<StorageException> damaged) throws StorageException {
    try {
      return WholeSnapshot.open(
          pool, inner.openNewest(), reading.resolve("" + ++backups), damaged);
    } catch (IOException e) {
      throw failure(e);
    }
  }

  @Override
  public void deleteOlderThan(InstanceId last) throws StorageException {
    inner.deleteOlderThan(last);
    manifests.keySet().removeIf(older -> older.before(last) && older.before(manifests.lastKey()));
    deleteUnused();
  }

  /** Its files stay until later: after a crash the snapshot may be there again. */
  @Override
  public void delete(InstanceId last) throws StorageException {
    inner.delete(last);
    manifests.remove(last);
  }

  /** Deletes the files that no snapshot has. */
  public void deleteUnused() throws StorageException {
    try {
      pool.retain(manifests.values());
    } catch (IOException e) {
      throw failure(e);
    }
  }
}
