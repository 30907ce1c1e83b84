package io.synod.runtime.node.snapshot;

import io.synod.api.replication.DiskStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.callbacks.Watchdog;
import io.synod.files.FilePool;
import io.synod.files.OsDisk;
import io.synod.replication.apply.UserCode;
import io.synod.runtime.node.monitor.HeapWatch;
import io.synod.runtime.node.monitor.LogMemory;
import io.synod.runtime.wiring.NodeLog;
import io.synod.security.SafeLog;
import io.synod.serving.LoopTask;
import io.synod.serving.snapshot.NewSnapshot;
import io.synod.serving.snapshot.SnapshotWorkers;
import io.synod.serving.snapshot.StateOnDisk;
import io.synod.serving.snapshot.StatePlace;
import io.synod.serving.snapshot.StoredSnapshots;
import io.synod.serving.space.DiskSpace;
import io.synod.serving.space.LogSpace;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Gives {@link StoredSnapshots} the threads of this process, and ends them. */
public final class SnapshotThread implements SnapshotWorkers {
  private static final SafeLog LOG = SafeLog.of(SnapshotThread.class);
  private static final long CLOSE_SECONDS = 10;

  private final String name;
  private final StatePlace place;
  private final Optional<ArchiveThread> logFiles;
  private final StoredSnapshots stored;
  private final Consumer<LoopTask> poster;
  private final Watchdog watchdog;
  private final ExecutorService thread;
  private final HashThreads hashes;
  private Optional<Reclaimer> reclaimer = Optional.empty();
  /** Loop thread only; null if none was written yet. */
  private SnapshotWriter writing;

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
      Watchdog watchdog, Consumer<LoopTask> poster, ExecutorService thread, LogSpace logSpace)
      throws StorageException {
    this.name = name;
    this.place = place;
    this.logFiles = logFiles;
    this.watchdog = watchdog;
    this.poster = poster;
    this.hashes = new HashThreads(name + "-state-hash", poster);
    this.thread = thread;
    this.stored = new StoredSnapshots(place, logFiles.map(ArchiveThread::archive), space,
        logSpace, this, new NodeLog(LOG, space.node()));
    if (place instanceof StateOnDisk onDisk) {
      onDisk.withoutLinks().ifPresent(why -> LOG.warn("[{}] the file system has no hard links ({})."
          + " So each snapshot and each start copies the whole state, and the disk must hold it"
          + " four times. Move synod.data to a file system that has them", space.node(), why));
    }
  }

  /** Where that machine has its state in that store. */
  public static StatePlace placeOf(StateMachine machine, Storage storage) throws StorageException {
    if (!(machine instanceof DiskStateMachine onDisk)) {
      return storage::snapshots;
    }
    FilePool pool = FilePool.in(storage.filesDirectory().orElseThrow(() -> new StorageException(
        "the state machine keeps its state on disk, but the storage of this node has no directory"
            + " for it: set synod.storage = file or rocksdb")), new OsDisk()).guarded();
    return new StateOnDisk(onDisk, storage.snapshots(), pool,
        new FileCheck(pool, "synod-" + storage.identity().node()));
  }

  /** Starts the thread with its first task. */
  public static ExecutorService ownThread(String name) {
    return Executors.newSingleThreadExecutor(task -> {
      Thread background = new Thread(task, name);
      background.setDaemon(true);
      return background;
    });
  }

  /** Lets a state on disk give the space of deleted data back. Call it before the loop starts. */
  public void reclaimOn(ReclaimThreads threads) {
    if (place instanceof StateOnDisk) {
      reclaimer = Optional.of(new Reclaimer(name, threads, stored::reclaimSpace));
      reclaimer.get().start();
    }
  }

  public StoredSnapshots stored() {
    return stored;
  }

  @Override
  public void atStore(Runnable task) {
    thread.execute(task);
  }

  @Override
  public <T> T awaitStore(Callable<T> task) throws ExecutionException, InterruptedException {
    return thread.submit(task).get();
  }

  @Override
  public void write(NewSnapshot snapshot) {
    writing = new SnapshotWriter(name + "-snapshot-writer", snapshot, watchdog);
    writing.start();
  }

  @Override
  public void hash(SnapshotContent content, Consumer<String> then, Consumer<Throwable> failed) {
    hashes.hash(content, then, failed);
  }

  @Override
  public void post(LoopTask result) {
    poster.accept(result);
  }

  /**
   * Waits for running work, and deletes an unfinished snapshot. Snapshot code of the user that does
   * not return keeps running, but can write nothing more.
   *
   * @param machine makes the last call of the state machine on its thread, or fails to
   * @return false if the store is still busy after the time limit, so that it must not be closed
   */
  public boolean close(Consumer<Runnable> machine) {
    endViews();
    stored.discardUnfinished();
    thread.shutdown();
    place.endChecks();
    machine.accept(this::closeMachine);
    try {
      boolean idle = logFiles.isEmpty() || logFiles.get().close();
      return thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS) && idle;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** As {@link #close}, but only for the state machine. Peers can still copy the snapshots. */
  public void closeMachine(Consumer<Runnable> machine) {
    endViews();
    machine.accept(this::closeMachine);
  }

  private void endViews() {
    reclaimer.ifPresent(Reclaimer::close);
    hashes.close();
    if (writing != null) {
      writing.abandon();
    }
  }

  private void closeMachine() {
    try {
      if (!place.close(Duration.ofSeconds(CLOSE_SECONDS))) {
        LOG.warn("{}: the state machine is not closed, because finish() of its snapshot does not"
            + " return. End this process before you start the node again", name);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException | RuntimeException | Error e) {
      LOG.warn("{}: {}", name, UserCode.threw("close() of the state machine", e), e);
    }
  }
}
