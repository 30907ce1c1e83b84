package io.synod.replication.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * A call that runs a function, and passes its result to the loop. Unless it is given other values,
 * it has no deadline, and an exception stops the node.
 */
public final class FunctionCall<T> extends Call {
  private final String name;
  private final Code<T> code;
  private final Consumer<T> then;
  /** Null if an exception stops the node. */
  private Consumer<Throwable> failed;
  private OptionalLong deadline = OptionalLong.empty();
  private boolean precedesLog;
  private boolean isAwaited = true;
  private T result;
  private Throwable thrown;

  /** Code of the user, for the machine's thread. */
  public interface Code<T> {
    T call() throws IOException;
  }

  FunctionCall(String name, Code<T> code, Consumer<T> then) {
    this.name = name;
    this.code = code;
    this.then = then;
  }

  /** The node outlasts an exception of the function, and {@code handler} gets it. */
  public FunctionCall<T> onFailure(Consumer<Throwable> handler) {
    failed = handler;
    return this;
  }

  /**
   * Without a result at {@code deadlineNanos}, the call fails with a {@link MachineBusyException}.
   */
  public FunctionCall<T> until(long deadlineNanos) {
    deadline = OptionalLong.of(deadlineNanos);
    return this;
  }

  /** The function prepares the state, so no call of the apply queue may overtake it. */
  public FunctionCall<T> beforeLog() {
    precedesLog = true;
    return this;
  }

  /** With false, the call is routine: see {@link #isAwaited}. */
  public FunctionCall<T> awaited(boolean isNeededNow) {
    isAwaited = isNeededNow;
    return this;
  }

  @Override
  protected boolean isAwaited() {
    return isAwaited;
  }

  @Override
  protected String name() {
    return name;
  }

  @Override
  protected boolean precedesLog() {
    return precedesLog;
  }

  @Override
  protected OptionalLong deadline() {
    return deadline;
  }

  @Override
  protected void run() {
    if (failed != null) {
      try {
        result = code.call();
      } catch (Throwable e) { // user code may throw anything
        thrown = e;
      }
      return;
    }
    try {
      result = code.call();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  protected void end(long usedNanos) {
    if (thrown == null) {
      then.accept(result);
    } else {
      failed.accept(thrown);
    }
  }

  @Override
  protected void overdue(String why) {
    var busy = new MachineBusyException(name + " got no answer in time: " + why);
    if (failed == null) {
      throw busy;
    }
    failed.accept(busy);
  }
}
