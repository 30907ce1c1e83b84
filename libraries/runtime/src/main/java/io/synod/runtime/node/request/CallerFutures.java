package io.synod.runtime.node.request;

import io.synod.api.log.AppliedCommand;
import io.synod.api.log.LogOutcome;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import io.synod.callbacks.CallbackExecutor;
import io.synod.runtime.node.loop.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The stages that one turn of the loop completes, given to the user's executor as one batch. Loop
 * thread only, unless a method says otherwise.
 */
public final class CallerFutures {
  private static final long BASE_SIZE = 64;
  /** Each idle replica of a host keeps an empty batch. */
  private static final int MOST_EXPECTED = 32;

  private final CallbackExecutor callbacks;
  private final EventLoop loop;
  private final AtomicLong waiting;
  private Batch batch = new Batch(1);

  public CallerFutures(CallbackExecutor callbacks, EventLoop loop) {
    this(callbacks, loop, new AtomicLong());
  }

  /** {@code waiting} counts the bytes of results for all loops that share the executor. */
  public CallerFutures(CallbackExecutor callbacks, EventLoop loop, AtomicLong waiting) {
    this.waiting = waiting;
    this.loop = loop;
    this.callbacks = callbacks;
  }

  /** Bytes of results whose callbacks have not run yet. May be called on any thread. */
  long waiting() {
    return waiting.get();
  }

  /** The same, including the results of the current turn. */
  long waitingWithTurn() {
    return waiting.get() + batch.bytes;
  }

  public <T> void add(CompletableFuture<T> stage, T value) {
    batch.stages.add(stage);
    batch.values.add(value);
    batch.bytes += size(value);
  }

  private static long size(Object value) {
    if (value instanceof Outcome.Applied applied) {
      return BASE_SIZE + applied.result().length;
    } else if (value instanceof LogOutcome.Commands page) {
      return BASE_SIZE + page.commands().stream().mapToLong(AppliedCommand::size).sum();
    }
    return value instanceof ReadOutcome.Answer answer ? BASE_SIZE + answer.result().length
        : BASE_SIZE;
  }

  public void fail(CompletableFuture<?> stage, Throwable cause) {
    batch.stages.add(stage);
    batch.values.add(new Failed(cause));
  }

  /** Adds a task that runs in order with the stages. */
  public void run(Runnable task) {
    batch.stages.add(null);
    batch.values.add(task);
  }

  public void handOver() {
    if (batch.stages.isEmpty()) {
      return;
    }
    Batch full = batch;
    batch = new Batch(Math.min(full.size(), MOST_EXPECTED));
    waiting.addAndGet(full.bytes);
    callbacks.run(loop.wakeUp().after(full));
  }

  private record Failed(Throwable cause) {}

  private final class Batch implements CallbackExecutor.Batch {
    private final List<CompletableFuture<?>> stages;
    private final List<Object> values;
    private long bytes;

    Batch(int expected) {
      stages = new ArrayList<>(expected);
      values = new ArrayList<>(expected);
    }

    @Override
    public int size() {
      return stages.size();
    }

    @Override
    public void run(int index) {
      if (index == size() - 1) {
        waiting.addAndGet(-bytes);
      }
      if (stages.get(index) == null) {
        ((Runnable) values.get(index)).run();
      } else {
        complete(stages.get(index), values.get(index));
      }
    }

    @SuppressWarnings("unchecked") // add() got the value with a stage of its type
    private static void complete(CompletableFuture<?> stage, Object value) {
      if (value instanceof Failed failed) {
        stage.completeExceptionally(failed.cause);
      } else {
        ((CompletableFuture<Object>) stage).complete(value);
      }
    }
  }
}
