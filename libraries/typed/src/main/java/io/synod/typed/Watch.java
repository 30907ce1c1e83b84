package io.synod.typed;

import io.synod.api.effect.Timers;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Reports each answer of a query that differs from the one before. Each read waits at the node for
 * the next entry of the log; see {@link TypedClient#watch}. Any thread may close it.
 */
public final class Watch implements AutoCloseable {
  private static final long RETRY_NANOS = Duration.ofMillis(100).toNanos();

  private final BiFunction<ReadMode, InstanceId, CompletionStage<ReadOutcome>> query;
  private final Consumer<ReadOutcome.Answer> changed;
  private final long intervalNanos;
  private final Timers timers;
  private volatile boolean closed;
  private byte[] last;
  private InstanceId index = InstanceId.NONE;

  Watch(BiFunction<ReadMode, InstanceId, CompletionStage<ReadOutcome>> query,
      Consumer<ReadOutcome.Answer> changed, Duration interval, Timers timers) {
    this.timers = timers;
    this.query = query;
    this.changed = changed;
    this.intervalNanos = TimeUnit.NANOSECONDS.convert(interval); // does not overflow
    ask(ReadMode.STALE, index);
  }

  private void ask(ReadMode mode, InstanceId least) {
    if (!closed) {
      query.apply(mode, least).whenComplete((outcome, failure) -> {
        if (!(outcome instanceof ReadOutcome.Answer answer)) {
          // Nothing has happened for a request time-out, or a later read may succeed.
          askAfter(Math.max(RETRY_NANOS, intervalNanos), InstanceId.NONE);
        } else if (mode == ReadMode.STALE && answer.index().before(index)) {
          // This node is behind, or the log has begun again with a restore.
          ask(ReadMode.LINEARIZABLE, InstanceId.NONE);
        } else {
          compare(answer);
          askAfter(intervalNanos, index.next());
        }
      });
    }
  }

  private void askAfter(long nanos, InstanceId least) {
    timers.after(nanos, () -> ask(ReadMode.STALE, least));
  }

  /** The next read begins after this one, so the fields need no lock. */
  private void compare(ReadOutcome.Answer answer) {
    index = answer.index();
    if (!closed && !Codec.isHeldBack(answer.result())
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
   * Stops the calls. One that has begun may still run. The last read stays outstanding until the
   * log grows or it times out.
   */
  @Override
  public void close() {
    closed = true;
  }
}
