package io.synod.typed.commit;

import io.synod.api.effect.Timers;
import io.synod.typed.RequestFailedException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Repeats the requests of one client while transactions have locked their keys. That keeps their
 * places in the {@link LockQueue}. Any thread may call.
 */
public final class LockWait {
  static final long LONGEST_PAUSE_MILLIS = 25;

  /** Longer than a {@link Finisher} needs for the transaction of a dead client. */
  private static final long PATIENCE_NANOS = Duration.ofSeconds(3).toNanos();
  private static final long FIRST_PAUSE_NANOS = Duration.ofMillis(1).toNanos();
  private static final long LONGEST_PAUSE_NANOS = LONGEST_PAUSE_MILLIS * FIRST_PAUSE_NANOS;

  private final LongSupplier clock;
  private final Timers timers;
  /** For each thread its last command, while that has no result. */
  private final Map<Thread, Sending> last = new ConcurrentHashMap<>();

  public LockWait(LongSupplier clock, Timers timers) {
    this.clock = clock;
    this.timers = timers;
  }

  /** Blocks. Throws what the last attempt has thrown. An interrupt ends the waiting. */
  public static <R> R repeat(Supplier<R> request) {
    return repeat(request, LockWait::isLocked, LONGEST_PAUSE_NANOS, pause -> pause);
  }

  private static <R> R repeat(Supplier<R> request, Predicate<RequestFailedException> mayPass,
      long longestPause, LongUnaryOperator jitter) {
    Backoff backoff = new Backoff(System::nanoTime, longestPause);
    while (true) {
      try {
        return request.get();
      } catch (RequestFailedException e) {
        if (!mayPass.test(e) || backoff.isOver()) {
          throw e;
        }
        LockSupport.parkNanos(jitter.applyAsLong(backoff.nextPause()));
        if (Thread.currentThread().isInterrupted()) {
          throw e;
        }
      }
    }
  }

  /**
   * Blocks until one of these transactions has committed, or throws. The pauses are random, because
   * two transactions on the same keys can abort each other.
   */
  public static TransactionResult commit(Supplier<Transaction> next) {
    return repeat(() -> next.get().commit().orThrow(), RequestFailedException::isRetryable,
        PATIENCE_NANOS / 20, pause -> ThreadLocalRandom.current().nextLong(2 * pause));
  }

  /** As {@link #repeat}, without blocking, for a request whose order does not matter. */
  public <R> CompletionStage<R> repeatAsync(Supplier<CompletionStage<R>> request) {
    return repeatAfter(request.get(), () -> Optional.of(request.get()));
  }

  /**
   * The same for a command. Those of one thread take effect in their order, so it is repeated only
   * until its thread submits the next one.
   */
  public <R> CompletionStage<R> repeatInOrder(Supplier<CompletionStage<R>> command) {
    Thread thread = Thread.currentThread();
    Sending own = new Sending();
    CompletableFuture<Void> first = own.begin().orElseThrow();
    CompletionStage<R> result = repeatAfter(
        after(last.put(thread, own), () -> send(command, first)),
        () -> own.begin().map(next -> send(command, next)));
    result.whenComplete((value, failure) -> last.remove(thread, own));
    return result;
  }

  /** Sends a command once, behind the earlier ones of this thread. The caller waits for it. */
  public <R> CompletionStage<R> onceInOrder(Supplier<CompletionStage<R>> command) {
    return after(last.get(Thread.currentThread()), command);
  }

  private static <R> CompletionStage<R> after(Sending earlier, Supplier<CompletionStage<R>> send) {
    return earlier == null ? send.get() : earlier.end().thenCompose(sent -> send.get());
  }

  private static <R> CompletionStage<R> send(
      Supplier<CompletionStage<R>> command, CompletableFuture<Void> sent) {
    try {
      return command.get();
    } finally {
      sent.complete(null);
    }
  }

  private <R> CompletionStage<R> repeatAfter(
      CompletionStage<R> first, Supplier<Optional<CompletionStage<R>>> again) {
    Repetition<R> repetition = new Repetition<>(again);
    repetition.await(first);
    return repetition.result;
  }

  private static boolean isLocked(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof RequestFailedException failed && failed.isRetryable()
        && Reasons.kindOf(failed.getMessage()) == RequestFailedException.Kind.CONFLICT;
  }

  /** When one request is repeated, and for how long. */
  private static final class Backoff {
    private final LongSupplier clock;
    private final long began;
    private final long longestPause;
    private long pause;

    Backoff(LongSupplier clock, long longestPause) {
      this.clock = clock;
      this.began = clock.getAsLong();
      this.longestPause = longestPause;
    }

    boolean isOver() {
      return clock.getAsLong() - began > PATIENCE_NANOS;
    }

    long nextPause() {
      pause = Math.max(FIRST_PAUSE_NANOS, Math.min(2 * pause, longestPause));
      return pause;
    }
  }

  /** The attempts of one request. {@code again} is empty if it may not be sent any more. */
  private final class Repetition<R> {
    private final CompletableFuture<R> result = new CompletableFuture<>();
    private final Backoff backoff = new Backoff(clock, LONGEST_PAUSE_NANOS);
    private final Supplier<Optional<CompletionStage<R>>> again;

    Repetition(Supplier<Optional<CompletionStage<R>>> again) {
      this.again = again;
    }

    void await(CompletionStage<R> attempt) {
      attempt.whenComplete((value, failure) -> {
        if (failure == null) {
          result.complete(value);
        } else if (isLocked(failure) && !result.isDone() && !backoff.isOver()) {
          timers.after(backoff.nextPause(), () -> retry(failure));
        } else {
          result.completeExceptionally(failure);
        }
      });
    }

    private void retry(Throwable failure) {
      try {
        again.get().ifPresentOrElse(this::await, () -> result.completeExceptionally(failure));
      } catch (RuntimeException e) {
        result.completeExceptionally(e);
      }
    }
  }

  /** The right to send one command. Sending may block, so no monitor is held meanwhile. */
  private static final class Sending {
    private CompletableFuture<Void> sent;
    private boolean ended;

    /** The sender completes the result when the node or client has the command. */
    synchronized Optional<CompletableFuture<Void>> begin() {
      if (ended) {
        return Optional.empty();
      }
      sent = new CompletableFuture<>();
      return Optional.of(sent);
    }

    /** Completes when the next command can be sent. */
    synchronized CompletableFuture<Void> end() {
      ended = true;
      return sent;
    }
  }
}
