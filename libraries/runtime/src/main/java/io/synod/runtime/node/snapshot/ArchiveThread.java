package io.synod.runtime.node.snapshot;

import io.synod.api.effect.EventLog;
import io.synod.api.model.InstanceId;
import io.synod.api.storage.SnapshotInfo;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.files.LogFiles;
import io.synod.files.OsDisk;
import io.synod.files.QueuedArchive;
import io.synod.serving.LoopTask;
import io.synod.serving.space.DiskSpace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Writes and reads the log files of a node, away from the loop. */
public final class ArchiveThread implements QueuedArchive.Worker {
  private static final long TRIM_SECONDS = 5;
  private static final long CLOSE_SECONDS = 10;

  private final Path store;
  private final Consumer<LoopTask> poster;
  private final QueuedArchive archive;
  private final ScheduledExecutorService thread;
  private final ArchiveBudget budget;
  /** Nothing may follow half of a record. Its own thread only. */
  private boolean failed;

  private ArchiveThread(
      String name, Path store, LogFiles files, ArchiveBudget budget, Consumer<LoopTask> poster) {
    this.budget = budget;
    this.store = store;
    this.poster = poster;
    this.archive = new QueuedArchive(files, this);
    this.thread = Executors.newSingleThreadScheduledExecutor(task -> {
      Thread background = new Thread(task, name + "-log-files");
      background.setDaemon(true);
      return background;
    });
    budget.join();
    trimLater();
  }

  /** Empty if the node keeps no log files. */
  public static Optional<ArchiveThread> open(String name, Storage storage, LongSupplier keepBytes,
      ArchiveBudget budget, DiskSpace space, EventLog log, Consumer<LoopTask> poster)
      throws StorageException {
    if (keepBytes.getAsLong() == 0 || storage.filesDirectory().isEmpty()) {
      return Optional.empty();
    }
    Path store = storage.filesDirectory().get();
    InstanceId snapshot =
        storage.snapshots().newest().map(SnapshotInfo::last).orElse(InstanceId.NONE);
    try {
      return Optional.of(new ArchiveThread(name, store,
          new LogFiles(new OsDisk(), store, snapshot, keepBytes, space::isShort, log),
          budget, poster));
    } catch (IOException e) {
      throw failure(store, e);
    }
  }

  /** For a node that keeps no log files: deletes those of earlier runs. */
  public static void deleteFiles(Path store, EventLog log) throws StorageException {
    Path directory = store.resolve(LogFiles.NAME);
    if (Files.exists(directory)) {
      log.info("deleting " + directory + ", because synod.log.keep-bytes is 0");
      try {
        new OsDisk().deleteTree(directory);
      } catch (IOException e) {
        throw failure(store, e);
      }
    }
  }

  private static StorageException failure(Path store, Throwable cause) {
    return new StorageException("the log files in " + store.resolve(LogFiles.NAME)
        + " cannot be used (" + cause + "): free some space or repair the disk, and start the node"
        + " again", cause);
  }

  /** A node whose disk is full appends nothing, but must still delete. */
  @SuppressWarnings("FutureReturnValueIgnored") // posting does not fail
  private void trimLater() {
    thread.scheduleWithFixedDelay(
        () -> poster.accept(archive::flush), TRIM_SECONDS, TRIM_SECONDS, TimeUnit.SECONDS);
  }

  QueuedArchive archive() {
    return archive;
  }

  @Override
  public long memory() {
    return budget.memoryOfOne();
  }

  @Override
  public void submit(long bytes, QueuedArchive.Work work) {
    Runnable release = budget.hold(bytes);
    thread.execute(() -> {
      try {
        if (!failed) {
          poster.accept(work.run()::run);
        }
      } catch (IOException | RuntimeException | Error e) {
        failed = true;
        poster.accept(() -> {
          throw failure(store, e);
        });
      } finally {
        release.run();
      }
    });
  }

  /** Returns false if the disk is still busy after the time limit. */
  boolean close() throws InterruptedException {
    budget.leave();
    thread.shutdown();
    return thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
  }
}
