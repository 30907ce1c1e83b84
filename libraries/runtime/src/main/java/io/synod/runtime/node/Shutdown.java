package io.synod.runtime.node;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import io.synod.node.store.StoreRefusedException;
import io.synod.replication.apply.ApplyFailedException;
import io.synod.runtime.config.check.MemoryNeeds;
import io.synod.runtime.node.loop.EventLoop;
import io.synod.runtime.node.request.CallerFutures;
import io.synod.security.SafeLog;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Ends a node that was closed, was killed or has failed. The loop itself closes the resources.
 * Every wait has a limit; what does not end is logged with its stack trace.
 */
final class Shutdown {
  /** What must be closed. What was opened last is closed first. */
  record Resources(
      Runnable network, Journal journal, Runnable snapshotsAndStore, Runnable callers,
      BooleanSupplier isInMachine) {}

  private static final SafeLog LOG = SafeLog.of(Shutdown.class);
  private static final long LAST_FORCE_SECONDS = 10;
  private static final long LOOK_MILLIS = 100;
  /** Longest time for the current turn of the loop, which may be held up by a plugin. */
  private static final long TURN_SECONDS = 10;
  /** Longest time for everything; each resource also has a shorter limit. */
  private static final long ALL_SECONDS = 40;

  private final String self;
  private final EventLoop loop;
  private final CallerFutures completions;
  private final NodeThreads threads;
  private final Resources resources;
  private final boolean shared;
  private final AtomicBoolean orderly = new AtomicBoolean();
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private final CompletableFuture<Optional<Throwable>> done = new CompletableFuture<>();
  private final CountDownLatch released = new CountDownLatch(1);

  Shutdown(String self, NodeThreads threads, Resources resources) {
    this.self = self;
    this.loop = threads.loop();
    this.completions = threads.completions();
    this.threads = threads;
    this.resources = resources;
    this.shared = threads.shared();
  }

  /** Keeps the process running until the node has ended, or until {@code close} has given up. */
  void keepProcessAlive() {
    Thread keepAlive = new Thread(() -> {
      try {
        released.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }, "synod-" + self + "-alive");
    keepAlive.setDaemon(false);
    keepAlive.start();
  }

  /** The stage that callers get; completed on their executor. */
  CompletionStage<Void> stopped() {
    return stopped;
  }

  /** Completed by the loop at its very end, with the exception that ended it, if there was one. */
  CompletableFuture<Optional<Throwable>> done() {
    return done;
  }

  void close() {
    orderly.set(true);
    stopAndWait();
  }

  void kill() {
    stopAndWait();
  }

  /** Whether the calling thread is one for which the end of the node waits. */
  boolean isInside() {
    return loop.isCurrent() || resources.isInMachine.getAsBoolean();
  }

  private void stopAndWait() {
    loop.stop();
    if (isInside()) {
      return; // the node ends after this call
    }
    long start = System.nanoTime();
    boolean interrupted = false;
    while (!done.isDone()) {
      try {
        done.get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
      } catch (InterruptedException e) {
        interrupted = true;
      } catch (TimeoutException | ExecutionException e) {
        if (givesUp(System.nanoTime() - start)) {
          break;
        }
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean givesUp(long waitedNanos) {
    long seconds = TimeUnit.NANOSECONDS.toSeconds(waitedNanos);
    if (seconds < (loop.hasEnded() ? ALL_SECONDS : TURN_SECONDS)) {
      return false;
    }
    LOG.error("[{}] close() gives up after {} s: the stack trace shows what does not end. Nothing"
        + " that was acknowledged is lost. The data directory stays locked until this process"
        + " ends", self, seconds, loop.where());
    released.countDown();
    return true;
  }

  /** Called on the loop after its last turn. */
  void ended(Optional<Throwable> thrown) {
    Optional<Throwable> failure = thrown.map(cause -> cause instanceof UncheckedIOException wrapper
        && wrapper.getCause() instanceof StorageException storage ? storage : cause);
    attempt(() -> failure.ifPresent(this::report));
    attempt(resources.network);
    if (failure.isEmpty() && orderly.get()) {
      attempt(this::forceTheRest);
    }
    attempt(resources.snapshotsAndStore);
    attempt(resources.callers);
    if (failure.isPresent()) {
      completions.fail(stopped, new IllegalStateException(
          "node " + self + " stopped: " + reason(failure.get()), failure.get()));
    } else {
      if (!shared) {
        LOG.info("[{}] stopped", self);
      }
      completions.add(stopped, null);
    }
    attempt(completions::handOver);
    attempt(threads::close);
    done.complete(failure);
    released.countDown();
  }

  /** Without a stack trace if the message already says everything. */
  private void report(Throwable cause) {
    if (cause instanceof NotListening) {
      return; // the caller that starts the node gets the exception
    }
    if (cause instanceof StoreRefusedException
        || cause instanceof StorageException && cause.getCause() == null) {
      LOG.error("[{}] stopped: {}", self, cause.getMessage());
    } else {
      LOG.error("[{}] stopped: {}", self, reason(cause), cause);
    }
  }

  private static String reason(Throwable cause) {
    return cause instanceof StorageException || cause instanceof StoreRefusedException
        || cause instanceof ApplyFailedException
        ? cause.getMessage() : MemoryNeeds.advice(cause).orElseGet(cause::toString);
  }

  /**
   * No acknowledgement depends on the records that are not forced yet; forcing them shortens the
   * next catch-up.
   */
  private void forceTheRest() {
    CountDownLatch forced = new CountDownLatch(1);
    resources.journal.sync(new Journal.SyncListener() {
      @Override
      public void durable(long position) {
        forced.countDown();
      }

      @Override
      public void failed(StorageException cause) {
        LOG.warn("[{}] the last fsync failed: {}", self, cause.getMessage());
        forced.countDown();
      }
    });
    try {
      if (!forced.await(LAST_FORCE_SECONDS, TimeUnit.SECONDS)) {
        LOG.warn("[{}] the last fsync took too long; closing without it", self);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Closes one resource; a failure does not keep the others open. */
  private void attempt(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | Error e) {
      LOG.warn("[{}] while stopping: {}", self, e.toString(), e);
    }
  }
}
