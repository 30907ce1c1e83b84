package io.synod.storage.disk;

import io.synod.api.storage.StorageException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A thread for the operations of one disk. An operation may block it forever: callers wait only for
 * a limited time.
 */
final class AbandonableThread {
  private final ExecutorService thread;
  private final String place;
  private final String key;

  /**
   * Starts a thread for the disk at {@code place}.
   *
   * @param key the setting that limits the waiting time, for error messages
   */
  AbandonableThread(String place, String key) {
    this.thread = Executors.newSingleThreadExecutor(work -> {
      Thread made = new Thread(work, "synod-disk " + place);
      made.setDaemon(true);
      return made;
    });
    this.place = place;
    this.key = key;
  }

  /**
   * Runs {@code operation} on the thread and waits for its result. An operation that takes longer
   * than {@code timeout} continues, but its result is lost.
   */
  <T> T call(Duration timeout, Callable<T> operation) throws StorageException {
    Future<T> done = thread.submit(operation);
    try {
      return done.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new StorageException("the disk at " + place + " did not answer within "
          + timeout.toMillis() + "ms (" + key + ")", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StorageException("interrupted while waiting for the disk at " + place, e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof StorageException known) {
        throw known;
      }
      throw new IllegalStateException("at the disk " + place + ": " + e.getCause(), e.getCause());
    }
  }

  /**
   * Runs {@code last} after the current operation, then ends the thread. Waits up to {@code
   * timeout} for that.
   */
  void end(Duration timeout, Runnable last) {
    if (thread.isShutdown()) {
      return;
    }
    thread.execute(last);
    thread.shutdown();
    try {
      thread.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
