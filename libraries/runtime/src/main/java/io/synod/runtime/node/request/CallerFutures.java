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
 * The stages that one turn of the loop completes, given to the user's executor as one batch. If
 * threads block for all of them, and no earlier callback is left, these threads are woken directly.
 * Loop thread only, unless a method says otherwise.
 */
public final class CallerFutures {
  private static final long BASE_SIZE = 64;
  /** Each idle replica of a host keeps an empty batch. */
  private static final int MOST_EXPECTED = 32;
  private static final Runnable NOTHING = () -> {};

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
    take().run();
  }

  /** As {@link #handOver}, but leaves it to the result to wake blocked threads, on any thread. */
  public Runnable take() {
    if (batch.stages.isEmpty()) {
      return NOTHING;
    }
    Batch full = batch;
    batch = new Batch(Math.min(full.size(), MOST_EXPECTED));
    if (callbacks.isIdle() && full.isOnlyAwaited()) {
      return new BlockedCallers(full.publish(), callbacks,
          full.size() == 1 ? NOTHING : loop.wakeUp().whileWaking())::wake;
    }
    waiting.addAndGet(full.bytes);
    callbacks.run(loop.wakeUp().after(full));
    return NOTHING;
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

    boolean isOnlyAwaited() {
      for (CompletableFuture<?> stage : stages) {
        if (!(stage instanceof CallerStage<?> own && own.isOnlyAwaited())) {
          return false;
        }
      }
      return true;
    }

    /** Before the first thread wakes, so that each one finds the earlier stages done. */
    @SuppressWarnings("unchecked") // add() got each value with a stage of its type
    List<CallerStage<?>> publish() {
      List<CallerStage<?>> published = new ArrayList<>(size());
      for (int i = 0; i < size(); i++) {
        CallerStage<Object> stage = (CallerStage<Object>) stages.get(i);
        stage.publish(values.get(i));
        published.add(stage);
      }
      return published;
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
