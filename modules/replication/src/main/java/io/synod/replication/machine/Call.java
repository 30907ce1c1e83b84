package io.synod.replication.machine;

import java.util.OptionalLong;

/** One use of the state machine. All methods run on the loop, except {@link #run}. */
public abstract class Call {
  long queuedNanos;
  long nanos;
  boolean isOverdue;

  /** The method of the user, for the status. Called while {@link #run} may be running. */
  protected abstract String name();

  /** Returns false to drop the call. Called again if the machine has not reached it in time. */
  protected boolean begin() {
    return true;
  }

  /** On the machine's thread. An exception stops the node. */
  protected abstract void run();

  /** Takes the result of {@link #run}, which has needed that time. */
  protected abstract void end(long usedNanos);

  /** The memory that the call holds while it waits. */
  protected int bytes() {
    return 0;
  }

  /** The memory of its result, on the machine's thread after {@link #run}. */
  protected int resultBytes() {
    return 0;
  }

  /** False if only the callers of this node would miss its result for some milliseconds. */
  protected boolean isAwaited() {
    return true;
  }

  /** When the caller stops waiting. */
  protected OptionalLong deadline() {
    return OptionalLong.empty();
  }

  /** Takes the place of {@link #end} after the deadline. The call may still run. */
  protected void overdue(String why) {}
}
