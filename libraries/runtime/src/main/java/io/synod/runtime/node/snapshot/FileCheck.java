package io.synod.runtime.node.snapshot;

import io.synod.api.storage.StorageException;
import io.synod.files.FilePool;
import io.synod.files.SnapshotFile;
import io.synod.security.SafeLog;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Checks the hashes of the newest snapshot's files: soon after the start, once a day, and when
 * asked. The start itself checks only lengths, so that its time does not grow with the state.
 */
final class FileCheck {
  private static final SafeLog LOG = SafeLog.of(FileCheck.class);
  private static final long FIRST_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final long LATER_NANOS = TimeUnit.DAYS.toNanos(1);
  /** It rests this many times as long as it has worked. */
  private static final int REST = 9;

  private final FilePool pool;
  private final Supplier<List<SnapshotFile>> newest;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Semaphore asked = new Semaphore(0);

  FileCheck(FilePool pool, Supplier<List<SnapshotFile>> newest) {
    this.pool = pool;
    this.newest = newest;
  }

  void start(String name, Consumer<StorageException> damaged) {
    Thread thread = new Thread(() -> {
      try {
        for (long pause = FIRST_NANOS; isDueAfter(pause); pause = LATER_NANOS) {
          checkAll();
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

  /** Any thread. */
  void soon() {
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

  private void checkAll() throws StorageException, InterruptedException {
    for (SnapshotFile file : newest.get()) {
      long began = System.nanoTime();
      try {
        pool.check(file);
      } catch (IOException e) {
        if (newest.get().contains(file)) { // otherwise a later snapshot has deleted it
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

  void close() {
    closed.countDown();
    asked.release();
  }
}
