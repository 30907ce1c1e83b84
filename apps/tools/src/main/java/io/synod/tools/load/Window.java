package io.synod.tools.load;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** One thread keeps a number of commands outstanding. An answer only makes room for the next. */
public final class Window extends ThreadedTraffic {
  private final int outstanding;
  private final Semaphore room;
  private final Duration think;

  /** Sends nothing yet. The place of an answered command stays empty for about {@code think}. */
  public Window(Function<byte[], ? extends CompletionStage<?>> sender, int outstanding, int payload,
      Duration think) {
    super(sender, 1, payload);
    this.outstanding = outstanding;
    this.room = new Semaphore(outstanding);
    this.think = think;
  }

  @Override
  void sendNext() throws InterruptedException {
    room.acquire();
    long sentAt = System.nanoTime();
    send().whenComplete((outcome, thrown) -> {
      long pause = pauseNanos(count(outcome, sentAt, System.nanoTime()), think);
      if (pause == 0) {
        room.release();
      } else {
        CompletableFuture.delayedExecutor(pause, TimeUnit.NANOSECONDS, Runnable::run)
            .execute(room::release);
      }
    });
  }

  @Override
  void awaitAnswers() throws InterruptedException {
    room.acquire(outstanding);
  }
}
