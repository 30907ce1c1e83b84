package io.synod.tools.load;

import io.synod.testkit.cluster.Wait;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

/** Each thread sends a command and blocks. The latency ends when the thread runs again. */
public final class BlockingThreads extends ThreadedTraffic {
  private final Duration think;

  /** Sends nothing yet. After an answer, a thread pauses for about {@code think}. */
  public BlockingThreads(Function<byte[], ? extends CompletionStage<?>> sender, int threads,
      int payload, Duration think) {
    super(sender, threads, payload);
    this.think = think;
  }

  @Override
  void sendNext() throws InterruptedException {
    long sentAt = System.nanoTime();
    Object outcome;
    try {
      outcome = send().toCompletableFuture().get();
    } catch (ExecutionException e) {
      outcome = null;
    }
    long pause = pauseNanos(count(outcome, sentAt, System.nanoTime()), think);
    if (pause > 0) {
      Wait.pause(Duration.ofNanos(pause));
    }
  }

  @Override
  void awaitAnswers() {}
}
