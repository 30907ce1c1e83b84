package io.synod.runtime.node.snapshot;

import io.synod.api.effect.LogArchive;
import io.synod.api.effect.Snapshots;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.replication.ReplicatedStateMachine.Reader;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.SnapshotInfo;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.StorageException;
import io.synod.callbacks.Watchdog;
import io.synod.replication.apply.UserCode;
import io.synod.runtime.node.loop.LoopTask;
import io.synod.runtime.node.monitor.DiskSpace;
import io.synod.runtime.node.monitor.HeapWatch;
import io.synod.runtime.node.monitor.LogMemory;
import io.synod.security.SafeLog;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Writes, receives and reads snapshots on one background thread, in the order of the calls, and
 * posts the results to the loop. A failure is posted as a task that throws, which stops the node.
 * Snapshot code of the user runs on the thread of a {@link SnapshotWriter}, so that reading and
 * receiving snapshots never wait for it.
 */
public final class SnapshotThread implements Snapshots {
  private static final SafeLog LOG = SafeLog.of(SnapshotThread.class);
  private static final long CLOSE_SECONDS = 10;
  /** For a broadcast plugin that does not name the source of a copy. */
  private static final NodeId UNKNOWN_PEER = NodeId.of("peer");

  /** Work of the background thread; the returned task runs on the loop. */
  private interface Work {
    LoopTask run() throws IOException;
  }

  private final String name;
  private final StatePlace place;
  private final Optional<ArchiveThread> logFiles;
  private final SnapshotStore store;
  private final OlderSnapshots older;
  private final Consumer<LoopTask> poster;
  private final DiskSpace space;
  private final LongSupplier logMemory;
  private final Watchdog watchdog;
  private final ExecutorService thread;
  private final HashThreads hashes;
  /** Loop thread only. */
  private Optional<SnapshotInfo> newest = Optional.empty();
  private long rewrittenBytes;
  private InstanceId lastSent = InstanceId.NONE;
  /** Loop thread only; null if none was written yet. */
  private SnapshotWriter writing;
  /** Background thread only: the snapshot that is being received. */
  private IncomingSnapshot receiving;

  /** With a thread of its own, and all the memory for logs. */
  public SnapshotThread(
      String name, StatePlace place, Optional<ArchiveThread> logFiles, DiskSpace space,
      Watchdog watchdog, Consumer<LoopTask> poster) throws StorageException {
    this(name, place, logFiles, space, watchdog, poster, ownThread(name + "-snapshots"),
        new LogMemory(HeapWatch.oldPools())::bytes);
  }

  /** {@code thread} runs its tasks one after the other, and is shut down by {@link #close}. */
  public SnapshotThread(
      String name, StatePlace place, Optional<ArchiveThread> logFiles, DiskSpace space,
      Watchdog watchdog, Consumer<LoopTask> poster, ExecutorService thread, LongSupplier logMemory)
      throws StorageException {
    this.logMemory = logMemory;
    this.space = space;
    this.name = name;
    this.place = place;
    this.logFiles = logFiles;
    this.store = place.store();
    this.older = new OlderSnapshots(store);
    this.watchdog = watchdog;
    this.poster = poster;
    this.hashes = new HashThreads(name + "-state-hash", poster);
    store.newest().ifPresent(this::becameNewest);
    this.thread = thread;
  }

  /** Starts the thread with its first task. */
  public static ExecutorService ownThread(String name) {
    return Executors.newSingleThreadExecutor(task -> {
      Thread background = new Thread(task, name);
      background.setDaemon(true);
      return background;
    });
  }

  @Override
  public Optional<SnapshotInfo> newest() {
    return newest;
  }

  /** On the loop, before the journal is replayed. */
  public void start() throws StorageException {
    try {
      place.start(name, this::stopNode);
    } catch (StorageException e) {
      throw e;
    } catch (IOException e) {
      throw new StorageException("the state on disk cannot be opened: " + e, e);
    }
  }

  private void stopNode(StorageException damage) {
    poster.accept(() -> {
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

  @Override
  public LogArchive archive() {
    return logFiles.isPresent() ? logFiles.get().archive() : LogArchive.NONE;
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
    return logMemory.getAsLong();
  }

  @Override
  public long logDiskSpace() {
    return space.forLog(rewrittenBytes);
  }

  @Override
  public void write(InstanceId last, SnapshotContent content, Writing then) {
    StatePlace.Begun files = beginFiles();
    CountDownLatch forced = new CountDownLatch(logFiles.isPresent() ? 1 : 0);
    logFiles.ifPresent(log -> log.archive().force(forced::countDown));
    thread.execute(() -> {
      if (receiving != null) {
        receiving.giveWayTo(last);
      }
    });
    writing = new SnapshotWriter(
        new SnapshotWriter.NodeAccess(
            name + "-snapshot-writer", place, older, thread, space, watchdog, poster),
        last, new SnapshotWriter.Parts(content, files, forced), this::becameNewest, then);
    writing.start();
  }

  /** Leaves a failure to the writer, which names its cause and deletes the files. */
  private StatePlace.Begun beginFiles() {
    try {
      return place.begin();
    } catch (Throwable e) { // user code may throw anything
      return () -> {
        throw e;
      };
    }
  }

  @Override
  public void hash(SnapshotContent content, Consumer<String> then, Consumer<Throwable> failed) {
    hashes.hash(content, then, failed);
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
      receiving = new IncomingSnapshot(place, source, last, length);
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
      LOG.error("{}: the snapshot as of instance {}, which a peer sent, cannot be restored. The"
          + " node deletes it and keeps the older data: start the node again. If this happens"
          + " again, compare restore() of the state machine with its snapshot code", name, last);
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
      thread.submit(() -> {
        store.delete(last);
        return null;
      }).get();
    } catch (ExecutionException e) {
      LOG.error("{}: that snapshot could not be deleted", name, e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void restoreLatest(Reader reader) {
    Future<InputStream> opening = thread.submit(store::openNewest);
    try (InputStream content = opening.get()) {
      reader.read(place.restore(content));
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

  /**
   * Waits for running work, and deletes an unfinished snapshot. Snapshot code of the user that does
   * not return keeps running, but can write nothing more.
   *
   * @return false if the store is still busy after the time limit, so that it must not be closed
   */
  public boolean close() {
    hashes.close();
    if (writing != null) {
      writing.abandon();
    }
    thread.execute(() -> {
      forgetReceived();
      if (writing != null) {
        writing.discard();
      }
    });
    thread.shutdown();
    try {
      closeMachine();
      boolean idle = logFiles.isEmpty() || logFiles.get().close();
      return thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS) && idle;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void closeMachine() throws InterruptedException {
    try {
      if (!place.close(Duration.ofSeconds(CLOSE_SECONDS))) {
        LOG.warn("{}: the state machine is not closed, because finish() of its snapshot does not"
            + " return. End this process before you start the node again", name);
      }
    } catch (IOException | RuntimeException | Error e) {
      LOG.warn("{}: {}", name, UserCode.threw("close() of the state machine", e), e);
    }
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
      thread.execute(() -> poster.accept(outcome(work)));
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
