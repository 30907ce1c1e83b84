package io.synod.replication.machine;

import java.util.OptionalLong;
import java.util.function.Consumer;

/** One use of the state machine. All methods run on the loop, except {@link #run}. */
public abstract class Call {
  /** The one field that the machine's thread writes. */
  long usedNanos;
  long queuedNanos;
  boolean isOfLog;
  boolean isOverdue;

  /** A call of {@code code} whose result {@code then} gets; {@code name} is the user's method. */
  public static <T> FunctionCall<T> of(String name, FunctionCall.Code<T> code, Consumer<T> then) {
    return new FunctionCall<>(name, code, then);
  }

  /** Runs {@code then} on the loop when the calls before it in its queue have ended. */
  public static Call marker(Runnable then) {
    return of("", () -> then, Runnable::run);
  }

  /** The method of the user, for the status. Called while {@link #run} may be running. */
  protected abstract String name();

  /** Returns false to drop the call. Called again if the machine has not reached it in time. */
  protected boolean begin() {
    return true;
  }

  /** On the machine's thread. An exception stops the node. */
  protected abstract void run();

  /** Takes the result of {@link #run}, which has needed that time. */
  protected abstract void end(long nanos);

  /** The memory that the call holds while it waits. */
  protected int bytes() {
    return 0;
  }

  /** The memory of its result, on the machine's thread after {@link #run}. */
  protected int resultBytes() {
    return 0;
  }

  /**
   * False for a routine call: only the callers of this node would miss its result for some
   * milliseconds, and the machine's thread may run {@link #end} while the loop sleeps.
   */
  protected boolean isAwaited() {
    return true;
  }

  /** For a query: whether the apply queue must wait for it. */
  protected boolean precedesLog() {
    return false;
  }

  /** For a query: when its caller stops waiting. */
  protected OptionalLong deadline() {
    return OptionalLong.empty();
  }

  /** Takes the place of {@link #end} after the deadline. The call may still run. */
  protected void overdue(String why) {}

  final boolean isLate(long now) {
    return !isOverdue && deadline().isPresent() && deadline().getAsLong() - now <= 0;
  }
}
