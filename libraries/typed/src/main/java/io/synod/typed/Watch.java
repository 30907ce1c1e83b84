package io.synod.typed;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.typed.codec.Codec;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Reports each answer of a query that differs from the one before. Each read waits at the node for
 * the next entry of the log; see {@link TypedClient#watch}. Any thread may call; none blocks.
 */
public final class Watch implements AutoCloseable {
  private static final long FIRST_PAUSE_NANOS = Duration.ofMillis(100).toNanos();
  private static final long LONGEST_PAUSE_NANOS = 20 * FIRST_PAUSE_NANOS;

  private final BiFunction<ReadMode, InstanceId, CompletionStage<ReadOutcome>> query;
  private final Consumer<ReadOutcome.Answer> changed;
  private final long intervalNanos;
  private final ClientTime time;
  private final String name;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile Optional<String> problem = Optional.empty();
  private long pauseNanos = FIRST_PAUSE_NANOS;
  private byte[] last;
  private InstanceId index = InstanceId.NONE;

  Watch(String name, BiFunction<ReadMode, InstanceId, CompletionStage<ReadOutcome>> query,
      Consumer<ReadOutcome.Answer> changed, Duration interval, ClientTime time) {
    this.name = name;
    this.time = time;
    this.query = query;
    this.changed = changed;
    this.intervalNanos = TimeUnit.NANOSECONDS.convert(interval); // does not overflow
    ask(ReadMode.STALE, index);
  }

  private void ask(ReadMode mode, InstanceId least) {
    if (!ended.isDone()) {
      CompletableFuture.completedFuture(mode).thenCompose(any -> query.apply(mode, least))
          .exceptionally(failure -> new ReadOutcome.Unavailable(String.valueOf(failure.getCause())))
          .thenAccept(outcome -> onOutcome(mode, least, outcome)).exceptionally(error -> {
            end(error.getCause());
            return null;
          });
    }
  }

  private void onOutcome(ReadMode mode, InstanceId least, ReadOutcome outcome) {
    if (outcome instanceof ReadOutcome.Answer answer) {
      onAnswer(mode, answer);
    } else if (!(outcome instanceof ReadOutcome.Unavailable unavailable)) {
      onFailure(((ReadOutcome.Failed) outcome).detail());
    } else if (unavailable.closed()) {
      end(new QueryFailedException(false, unavailable.detail()));
    } else if (least.equals(InstanceId.NONE)) {
      onFailure(unavailable.detail());
    } else {
      // Nothing has happened for a request time-out. Only a quorum can tell that the log is idle.
      askAfter(FIRST_PAUSE_NANOS, ReadMode.LINEARIZABLE, InstanceId.NONE);
    }
  }

  private void onAnswer(ReadMode mode, ReadOutcome.Answer answer) {
    if (mode == ReadMode.STALE && answer.index().before(index)) {
      // This node is behind, or the log has begun again with a restore.
      ask(ReadMode.LINEARIZABLE, InstanceId.NONE);
    } else {
      problem = Optional.empty();
      pauseNanos = FIRST_PAUSE_NANOS;
      compare(answer);
      // A read keeps its place in the queue for locks only while it is repeated.
      askAfter(Codec.isHeldBack(answer.result()) ? 0 : intervalNanos, ReadMode.STALE, index.next());
    }
  }

  /** Even a group that is deleted may come back, from a backup. */
  private void onFailure(String reason) {
    problem = Optional.of(reason);
    long pause = pauseNanos;
    pauseNanos = Math.min(2 * pause, LONGEST_PAUSE_NANOS);
    if (pause < pauseNanos && pauseNanos == LONGEST_PAUSE_NANOS) {
      time.warnings()
          .accept("the watch of " + name + " gets no answer, and goes on asking: " + reason);
    }
    // A node that is cut off would answer a stale read, and so end the problem.
    askAfter(Math.max(pause, intervalNanos),
        last == null ? ReadMode.STALE : ReadMode.LINEARIZABLE, InstanceId.NONE);
  }

  private void end(Throwable reason) {
    if (!ended.isDone()) {
      problem = Optional.of(reason.toString());
      time.warnings().accept("the watch of " + name + " has ended: " + reason);
      ended.completeExceptionally(reason);
    }
  }

  private void askAfter(long nanos, ReadMode mode, InstanceId least) {
    time.timers().after(nanos, () -> ask(mode, least));
  }

  /** The next read begins after this one, so the fields need no lock. */
  private void compare(ReadOutcome.Answer answer) {
    index = answer.index();
    if (!ended.isDone() && !Codec.isHeldBack(answer.result())
        && (last == null || !ContextUse.isSameAnswer(last, answer.result()))) {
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

  /**
   * Why the last read has failed, so that the last answer may be old; else empty. A node that is
   * cut off from its cluster shows here after about two request time-outs, plus the interval.
   */
  public Optional<String> problem() {
    return problem;
  }

  /**
   * Completes when this watch is closed. Fails with a {@link QueryFailedException} if its node or
   * client has ended before, as a replica does that is moved to another host. Completes on any
   * thread.
   */
  public CompletionStage<Void> ended() {
    return ended.minimalCompletionStage();
  }

  /**
   * Stops the calls. One that has begun may still run. The last read stays outstanding until the
   * log grows or it times out.
   */
  @Override
  public void close() {
    ended.complete(null);
  }
}
