package io.synod.runtime.host;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** Runs its tasks one after the other, on threads that it shares. It has none while it is idle. */
final class Lane extends AbstractExecutorService {
  private final Executor threads;
  private final Queue<Runnable> tasks = new ArrayDeque<>(1);
  private boolean running;
  private boolean shutdown;

  Lane(Executor threads) {
    this.threads = threads;
  }

  @Override
  public synchronized void execute(Runnable task) {
    if (shutdown) {
      throw new RejectedExecutionException("it is shut down");
    }
    tasks.add(task);
    if (!running) {
      running = true;
      threads.execute(this::runNext);
    }
  }

  /** One task at a time, so that a long copy does not keep a thread from the others. */
  private void runNext() {
    Runnable task;
    synchronized (this) {
      task = tasks.remove();
    }
    try {
      task.run();
    } finally {
      synchronized (this) {
        running = !tasks.isEmpty();
        if (running) {
          threads.execute(this::runNext);
        } else {
          notifyAll();
        }
      }
    }
  }

  @Override
  public synchronized void shutdown() {
    shutdown = true;
  }

  /** Tasks of a store must not be dropped, so this is the same as {@link #shutdown}. */
  @Override
  public List<Runnable> shutdownNow() {
    shutdown();
    return List.of();
  }

  @Override
  public synchronized boolean isShutdown() {
    return shutdown;
  }

  @Override
  public synchronized boolean isTerminated() {
    return shutdown && !running;
  }

  @Override
  public synchronized boolean awaitTermination(long timeout, TimeUnit unit)
      throws InterruptedException {
    long end = System.nanoTime() + unit.toNanos(timeout);
    while (!isTerminated() && end - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
    }
    return isTerminated();
  }
}
