package io.synod.serving.snapshot;

import io.synod.api.effect.EventLog;
import io.synod.api.effect.LogArchive;
import io.synod.api.effect.Snapshots;
import io.synod.api.format.Feature;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.replication.ReplicatedStateMachine.Reader;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.SnapshotInfo;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.StorageException;
import io.synod.files.QueuedArchive;
import io.synod.replication.SnapshotPolicy;
import io.synod.serving.LoopTask;
import io.synod.serving.space.DiskSpace;
import io.synod.serving.space.LogSpace;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Writes, receives and reads snapshots on the store's thread, in the order of the calls, and
 * posts the results to the loop. A failure is posted as a task that throws, which stops the node.
 * Snapshot code of the user runs in the steps of a {@link NewSnapshot}, so that reading and
 * receiving snapshots never wait for it.
 */
public final class StoredSnapshots implements Snapshots {
  /** For a broadcast plugin that does not name the source of a copy. */
  private static final NodeId UNKNOWN_PEER = NodeId.of("peer");
  private static final long LEAST_WASTE = 64 << 10;
  /** While the disk has space, a snapshot may keep this part of its size in deleted files. */
  private static final int WASTED_PART = 8;

  /** Work of the background thread; the returned task runs on the loop. */
  private interface Work {
    LoopTask run() throws IOException;
  }

  private final StatePlace place;
  private final Optional<QueuedArchive> logFiles;
  private final SnapshotStore store;
  private final OlderSnapshots older;
  private final DiskSpace space;
  private final LogSpace logSpace;
  private final SnapshotWorkers workers;
  private final EventLog log;
  /** The snapshot that a new one should replace. Loop thread only. */
  private Optional<SnapshotInfo> wasteful = Optional.empty();
  /** Only the loop writes these two. */
  private volatile Optional<SnapshotInfo> newest = Optional.empty();
  private volatile long rewrittenBytes;
  private InstanceId lastSent = InstanceId.NONE;
  /** Loop thread only; null if none was written yet. */
  private NewSnapshot writing;
  /** From the machine's thread to the next write; null if there is none. */
  private StatePlace.Begun captured;
  /** Background thread only: the snapshot that is being received. */
  private IncomingSnapshot receiving;

  /** {@code log} is used on any thread. */
  public StoredSnapshots(StatePlace place, Optional<QueuedArchive> logFiles, DiskSpace space,
      LogSpace logSpace, SnapshotWorkers workers, EventLog log) throws StorageException {
    this.logSpace = logSpace;
    this.space = space;
    this.place = place;
    this.logFiles = logFiles;
    this.store = place.store();
    this.older = new OlderSnapshots(store);
    this.workers = workers;
    this.log = log;
    store.newest().ifPresent(this::becameNewest);
  }

  @Override
  public Optional<SnapshotInfo> newest() {
    return newest;
  }

  /** On the machine's thread, before its first other call. */
  public void start() throws StorageException {
    try {
      place.start(this::stopNode);
    } catch (StorageException e) {
      throw e;
    } catch (IOException e) {
      throw new StorageException("the state on disk cannot be opened: " + e, e);
    }
  }

  private void stopNode(StorageException damage) {
    workers.post(() -> {
      throw damage;
    });
  }

  /** The journal is replayed, and has the snapshot that it needs. */
  public void replayed() {
    submit(() -> {
      place.tidy();
      return () -> {};
    });
  }

  @Override
  public long rewrittenBytes() {
    return rewrittenBytes;
  }

  /**
   * Lets the state machine free some space, and tells the loop if the newest snapshot keeps that
   * occupied. Returns whether more work is ready. Blocks; for a thread of its own.
   */
  public boolean reclaimSpace() throws IOException {
    Optional<SnapshotInfo> seen = newest;
    long deleted = place.deletedBytes();
    if (seen.isPresent()
        && deleted >= Math.max(LEAST_WASTE, SnapshotPolicy.usualGain(rewrittenBytes))
        && (deleted >= seen.get().length() / WASTED_PART || space.isShort())) {
      workers.post(() -> wasteful = seen);
    }
    return place.reclaimSpace(space.forCompaction(), space.isFull());
  }

  @Override
  public boolean keepsDeletedFiles() {
    return wasteful.isPresent() && wasteful.equals(newest);
  }

  @Override
  public boolean isDiskFull() {
    return space.wasFull();
  }

  @Override
  public LogArchive archive() {
    return logFiles.isPresent() ? logFiles.get() : LogArchive.NONE;
  }

  @Override
  public long readAheadBytes() {
    return place.readAheadBytes(logMemory());
  }

  @Override
  public Optional<UnfinishedCopy> unfinishedCopy() {
    return place.unfinishedCopy();
  }

  @Override
  public Optional<String> refusalReason(long bytes) {
    return space.refusalReason(bytes);
  }

  @Override
  public long logMemory() {
    return logSpace.memory();
  }

  @Override
  public long logDiskSpace() {
    return Math.min((long) (logShare() * space.forLog(rewrittenBytes)),
        Math.max(logSpace.journal(), SnapshotPolicy.usualGain(rewrittenBytes)));
  }

  @Override
  public double logShare() {
    return logSpace.share();
  }

  @Override
  public void captureFiles(int level) {
    captured = beginFiles(level);
  }

  @Override
  public void write(InstanceId last, SnapshotContent content, Writing then) {
    StatePlace.Begun files = captured != null ? captured : beginFiles(Feature.HIGHEST_LEVEL);
    captured = null;
    CountDownLatch forced = new CountDownLatch(logFiles.isPresent() ? 1 : 0);
    logFiles.ifPresent(archive -> archive.force(forced::countDown));
    workers.atStore(() -> {
      if (receiving != null) {
        receiving.giveWayTo(last);
      }
    });
    writing = new NewSnapshot(new NewSnapshot.NodeAccess(place, older, workers, space, log),
        last, new NewSnapshot.Parts(content, files, forced), this::becameNewest, then);
    workers.write(writing);
  }

  /** Leaves a failure to the writer, which names its cause and deletes the files. */
  private StatePlace.Begun beginFiles(int level) {
    try {
      return place.begin(level);
    } catch (Throwable e) { // user code may throw anything
      return () -> {
        throw e;
      };
    }
  }

  @Override
  public void hash(SnapshotContent content, Consumer<String> then, Consumer<Throwable> failed) {
    workers.hash(content, then, failed);
  }

  @Override
  public void readChunk(InstanceId last, long offset, int maxBytes, Consumer<byte[]> then) {
    if (offset == 0) {
      if (last.equals(lastSent)) { // a peer begins again if a file has arrived damaged
        place.suspectDamage();
      }
      lastSent = last;
    }
    submit(() -> {
      ByteBuffer into = ByteBuffer.allocate(maxBytes);
      int length = store.read(last, offset, into);
      byte[] bytes = length < 0 ? null : Arrays.copyOf(into.array(), length);
      return () -> then.accept(bytes);
    });
  }

  @Override
  public void keep(Set<InstanceId> copied) {
    submit(() -> {
      older.keep(copied);
      return () -> {};
    });
  }

  @Override
  public void beginReceive(InstanceId last, long length) {
    beginReceive(UNKNOWN_PEER, last, length);
  }

  @Override
  public void beginReceive(NodeId source, InstanceId last, long length) {
    submit(() -> {
      forgetReceived();
      receiving = new IncomingSnapshot(place, source, last, length, log);
      return () -> {};
    });
  }

  @Override
  public void cancelReceive() {
    submit(() -> {
      forgetReceived();
      return () -> {};
    });
  }

  @Override
  public void receiveChunk(byte[] bytes, Consumer<Long> then) {
    submit(() -> {
      if (receiving == null) {
        throw new IllegalStateException("a part of a snapshot arrived before its beginning");
      }
      long reached = receiving.append(bytes);
      return () -> then.accept(reached);
    });
  }

  @Override
  public void commitReceived(Consumer<Boolean> then) {
    submit(() -> {
      Optional<SnapshotInfo> info = receiving == null ? Optional.empty() : receiving.commit();
      forgetReceived();
      return () -> {
        info.ifPresent(this::becameNewest);
        then.accept(info.isPresent());
      };
    });
  }

  @Override
  public void restoreReceived(Reader reader) {
    InstanceId last = newest.orElseThrow().last();
    try {
      restoreLatest(reader);
    } catch (RuntimeException | Error e) {
      log.error("the snapshot as of instance " + last + ", which a peer sent, cannot be restored."
          + " The node deletes it and keeps the older data: start the node again. If this happens"
          + " again, compare restore() of the state machine with its snapshot code");
      delete(last);
      throw e;
    }
    submit(() -> {
      older.replacedBy(last);
      return () -> {};
    });
  }

  private void delete(InstanceId last) {
    try {
      workers.awaitStore(() -> {
        store.delete(last);
        return null;
      });
    } catch (ExecutionException e) {
      log.warn("that snapshot could not be deleted", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void restoreLatest(Reader reader) {
    readStored(stored -> reader.read(place.restore(stored)));
  }

  @Override
  public void readLatest(Reader reader) {
    readStored(stored -> reader.read(place.withoutFiles(stored)));
  }

  private void readStored(Reader reader) {
    try (InputStream stored = workers.awaitStore(store::openNewest)) {
      reader.read(stored);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (ExecutionException e) {
      throw new IllegalStateException("the newest snapshot cannot be opened: "
          + e.getCause().getMessage(), e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while a snapshot was being restored", e);
    }
  }

  /**
   * Opens the newest snapshot. The stream can be read in any thread, also when a newer snapshot has
   * replaced this one. One of the two functions is called on the loop.
   */
  public void open(BiConsumer<SnapshotInfo, InputStream> then, Consumer<StorageException> failed) {
    submit(() -> {
      try {
        SnapshotInfo info = store.newest().orElseThrow();
        InputStream content = place.openWhole(this::stopNode);
        return () -> then.accept(info, content);
      } catch (StorageException e) {
        return () -> failed.accept(e);
      }
    });
  }

  /** Deletes the snapshots that are being written or received. The last call. */
  public void discardUnfinished() {
    workers.atStore(() -> {
      forgetReceived();
      if (writing != null) {
        writing.discard();
      }
    });
  }

  /** Ignored if a newer snapshot has arrived in the meantime. */
  private void becameNewest(SnapshotInfo info) {
    if (newest.isEmpty() || newest.get().last().before(info.last())) {
      newest = Optional.of(info);
      rewrittenBytes = info.length() - place.sharedBytes(info.last());
    }
  }

  private void forgetReceived() {
    if (receiving != null) {
      receiving.close();
      receiving = null;
    }
  }

  private void submit(Work work) {
    try {
      workers.atStore(() -> workers.post(outcome(work)));
    } catch (RejectedExecutionException e) {
      throw new IllegalStateException("snapshots are closed", e);
    }
  }

  private static LoopTask outcome(Work work) {
    try {
      return work.run();
    } catch (StorageException e) {
      return () -> {
        throw e;
      };
    } catch (IOException e) {
      return () -> {
        throw new StorageException("a snapshot failed (" + e + "): free some space or repair the"
            + " disk, and start the node again", e);
      };
    } catch (RuntimeException | Error e) {
      return () -> {
        throw new StorageException("a snapshot failed: " + e, e);
      };
    }
  }
}
