package io.synod.typed.commit;

import io.synod.typed.CommandFailedException;
import io.synod.typed.QueryFailedException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Repeats a blocking request while a transaction has locked its keys. Any thread may call. */
public final class LockWait {
  /** The end of the reason, which is all that a rejection tells a client. */
  static final String ADVICE = ": try again when that transaction has ended";

  /** Longer than a {@link Finisher} needs for the transaction of a dead client. */
  private static final long PATIENCE_NANOS = Duration.ofSeconds(3).toNanos();
  private static final long FIRST_PAUSE_NANOS = Duration.ofMillis(1).toNanos();
  private static final long LONGEST_PAUSE_NANOS = Duration.ofMillis(100).toNanos();

  private LockWait() {}

  /** Throws what the last attempt has thrown. An interrupt ends the waiting. */
  public static <R> R repeat(Supplier<R> request) {
    long began = System.nanoTime();
    for (long pause = FIRST_PAUSE_NANOS;; pause = Math.min(2 * pause, LONGEST_PAUSE_NANOS)) {
      try {
        return request.get();
      } catch (CommandFailedException | QueryFailedException e) {
        if (!isLocked(e) || System.nanoTime() - began > PATIENCE_NANOS) {
          throw e;
        }
        LockSupport.parkNanos(pause);
        if (Thread.currentThread().isInterrupted()) {
          throw e;
        }
      }
    }
  }

  private static boolean isLocked(RuntimeException failure) {
    boolean mayHaveEffect = failure instanceof CommandFailedException failed
        && failed.effect() != CommandFailedException.Effect.NONE;
    return !mayHaveEffect && String.valueOf(failure.getMessage()).endsWith(ADVICE);
  }
}
