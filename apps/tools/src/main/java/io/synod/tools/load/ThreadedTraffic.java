package io.synod.tools.load;

import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** A load that sends from threads of its own, and never from those of the system. */
abstract class ThreadedTraffic extends Traffic {
  private final int threads;
  private volatile Throwable failure;

  ThreadedTraffic(Function<byte[], ? extends CompletionStage<?>> sender, int threads, int payload) {
    super(sender, threads, payload);
    this.threads = threads;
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
      while (!isEnding()) {
        sendNext();
      }
      awaitAnswers();
    } catch (InterruptedException | RuntimeException | Error e) {
      failure = e;
    } finally {
      callerEnded();
    }
  }

  @Override
  void checkRunning() {
    if (failure != null) {
      throw new IllegalStateException("the load ended unexpectedly", failure);
    }
  }
}
