package io.synod.runtime.node.snapshot;

import io.synod.api.storage.StorageException;
import io.synod.files.FilePool;
import io.synod.files.SnapshotFile;
import io.synod.files.StoreWithFiles;
import io.synod.security.SafeLog;
import io.synod.serving.snapshot.StateOnDisk;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Checks the hashes of the newest snapshot's files: soon after the start, once a day, and when
 * asked. The start itself checks only lengths, so that its time does not grow with the state.
 */
final class FileCheck implements StateOnDisk.Check {
  private static final SafeLog LOG = SafeLog.of(FileCheck.class);
  private static final long FIRST_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final long LATER_NANOS = TimeUnit.DAYS.toNanos(1);
  /** It rests this many times as long as it has worked. */
  private static final int REST = 9;

  private final FilePool pool;
  private final String name;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Semaphore asked = new Semaphore(0);

  FileCheck(FilePool pool, String name) {
    this.pool = pool;
    this.name = name;
  }

  @Override
  public void start(StoreWithFiles store, Consumer<StorageException> damaged) {
    Thread thread = new Thread(() -> {
      try {
        for (long pause = FIRST_NANOS; isDueAfter(pause); pause = LATER_NANOS) {
          checkAll(store);
        }
      } catch (StorageException e) {
        damaged.accept(e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }, name + "-file-check");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void soon() {
    asked.release();
  }

  private boolean isDueAfter(long nanos) throws InterruptedException {
    if (asked.tryAcquire(nanos, TimeUnit.NANOSECONDS)) {
      asked.drainPermits();
    }
    return closed.getCount() > 0;
  }

  private boolean rests(long nanos) throws InterruptedException {
    return !closed.await(nanos, TimeUnit.NANOSECONDS);
  }

  private void checkAll(StoreWithFiles store) throws StorageException, InterruptedException {
    for (SnapshotFile file : store.newestFiles()) {
      long began = System.nanoTime();
      try {
        pool.check(file);
      } catch (IOException e) {
        if (store.newestFiles().contains(file)) { // otherwise a later snapshot has deleted it
          report(file, e);
        }
      }
      if (!rests(REST * (System.nanoTime() - began))) {
        return;
      }
    }
  }

  private void report(SnapshotFile file, IOException failure) throws StorageException {
    if (failure instanceof StorageException damage) {
      throw damage;
    }
    LOG.warn("{} could not be checked: check the disk", pool.of(file), failure);
  }

  @Override
  public void close() {
    closed.countDown();
    asked.release();
  }
}
