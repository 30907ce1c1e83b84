package io.synod.typed;

import io.synod.api.effect.Timers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;

/** Runs the timers of clients in the common pool. Any thread may call. */
public final class Delays {
  /** Given the pool itself, the JDK starts a thread for each task on two processors. */
  private static final Executor POOL = ForkJoinPool.commonPool()::execute;

  private Delays() {}

  /** A cancelled timer frees its task at once. */
  public static Timers.Timer after(long nanos, Runnable task) {
    CompletableFuture<Boolean> due = new CompletableFuture<>();
    due.completeOnTimeout(true, nanos, TimeUnit.NANOSECONDS).thenAccept(runs -> {
      if (runs) {
        POOL.execute(task);
      }
    });
    return () -> due.complete(false);
  }
}
