package io.synod.typed;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.ReadOutcome;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Repeats a query and reports each answer that differs from the one before; see
 * {@link TypedClient#watch}. Any thread may close it.
 */
public final class Watch implements AutoCloseable {
  private final Function<InstanceId, CompletionStage<ReadOutcome>> query;
  private final Consumer<ReadOutcome.Answer> changed;
  private final Executor later;
  private volatile boolean closed;
  private byte[] last;
  private InstanceId index = InstanceId.NONE;

  /** {@code query} reads a state that is at least as new as the index that it gets. */
  Watch(Function<InstanceId, CompletionStage<ReadOutcome>> query,
      Consumer<ReadOutcome.Answer> changed, Duration interval) {
    this.query = query;
    this.changed = changed;
    this.later = CompletableFuture.delayedExecutor(
        TimeUnit.NANOSECONDS.convert(interval), TimeUnit.NANOSECONDS); // does not overflow
    ask();
  }

  private void ask() {
    if (!closed) {
      query.apply(index).whenComplete((outcome, failure) -> {
        if (outcome instanceof ReadOutcome.Answer answer) {
          compare(answer);
        }
        later.execute(this::ask); // without an answer, a later read may succeed
      });
    }
  }

  /** The next read begins after this one, so the fields need no lock. */
  private void compare(ReadOutcome.Answer answer) {
    index = answer.index();
    if (!closed && !Arrays.equals(last, answer.result())) {
      last = answer.result();
      report(answer);
    }
  }

  /** An exception of the listener does not end the watch. */
  private void report(ReadOutcome.Answer answer) {
    try {
      changed.accept(answer);
    } catch (RuntimeException e) {
      Thread thread = Thread.currentThread();
      thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
    }
  }

  /** Stops the calls. One that has begun may still run. */
  @Override
  public void close() {
    closed = true;
  }
}
