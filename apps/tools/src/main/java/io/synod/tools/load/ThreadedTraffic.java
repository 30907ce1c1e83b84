package io.synod.tools.load;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A load that sends from threads of its own, and never from those of the system. */
abstract class ThreadedTraffic extends Traffic {
  private final int threads;
  private final CountDownLatch ended;
  private volatile boolean ending;
  private volatile Throwable failure;

  ThreadedTraffic(Function<byte[], ? extends CompletionStage<?>> sender, int threads, int payload) {
    super(sender, payload);
    this.threads = threads;
    this.ended = new CountDownLatch(threads);
  }

  /** Blocks until it is time for a command, and sends it. Each thread repeats this. */
  abstract void sendNext() throws InterruptedException;

  /** Blocks until the commands that this thread has sent are answered. */
  abstract void awaitAnswers() throws InterruptedException;

  @Override
  public Traffic begin() {
    for (int i = 0; i < threads; i++) {
      Thread thread = new Thread(this::sendAll, "bench-load-" + i);
      thread.setDaemon(true);
      thread.start();
    }
    return this;
  }

  private void sendAll() {
    try {
      while (!ending) {
        sendNext();
      }
      awaitAnswers();
    } catch (InterruptedException | RuntimeException | Error e) {
      failure = e;
    } finally {
      ended.countDown();
    }
  }

  @Override
  void checkRunning() {
    if (failure != null) {
      throw new IllegalStateException("the load ended unexpectedly", failure);
    }
  }

  /** Interrupts no thread, because that could close a channel of the system. */
  @Override
  public void close() {
    ending = true;
    try {
      ended.await(1, TimeUnit.MINUTES);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
