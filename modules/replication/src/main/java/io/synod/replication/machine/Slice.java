package io.synod.replication.machine;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * An immutable batch of calls. The loop hands it to the machine's thread, and gets a {@link Result}
 * back. In between, that thread owns the state machine, the {@code Applier} and the sessions.
 */
public final class Slice {
  /** Results wait for the end of their slice, so it ends after this time or so many bytes. */
  private static final long NANOS = Duration.ofMillis(2).toNanos();
  private static final int RESULT_BYTES = 64 << 10;

  private final Call[] calls;
  private final Consumer<Call> showRunning;

  /**
   * How far the machine's thread has come.
   *
   * @param made how many calls have returned; the others go back into their queues
   * @param isComplete whether these are all calls
   * @param failure what the next call has thrown
   */
  public record Result(int made, boolean isComplete, Optional<Throwable> failure) {}

  /** {@code showRunning} gets each call before it is made, and null after the last one. */
  Slice(List<Call> calls, Consumer<Call> showRunning) {
    this.calls = calls.toArray(new Call[calls.size()]);
    this.showRunning = showRunning;
  }

  int size() {
    return calls.length;
  }

  boolean isRoutine() {
    for (Call call : calls) {
      if (call.isAwaited()) {
        return false;
      }
    }
    return true;
  }

  Call get(int index) {
    return calls[index];
  }

  /**
   * Makes the first calls, on the machine's thread. Does not throw.
   *
   * @param nanos a clock for that thread
   * @param isStopping whether no further call should begin
   */
  public Result run(LongSupplier nanos, BooleanSupplier isStopping) {
    long began = nanos.getAsLong();
    long last = began;
    long bytes = 0;
    int made = 0;
    try {
      while (made < calls.length && last - began < NANOS && bytes < RESULT_BYTES
          && !isStopping.getAsBoolean()) {
        Call call = calls[made];
        showRunning.accept(call);
        call.run();
        call.usedNanos = nanos.getAsLong() - last;
        last += call.usedNanos;
        bytes += call.resultBytes();
        made++;
      }
      return new Result(made, made == calls.length, Optional.empty());
    } catch (RuntimeException | Error e) {
      return new Result(made, false, Optional.of(e));
    } finally {
      showRunning.accept(null);
    }
  }
}
