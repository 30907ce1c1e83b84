package io.synod.api.effect;

/**
 * Receives rare events for the log, or for the trace of a simulation: changes of the leader,
 * catch-up, snapshots. The algorithms do not log in any other way.
 */
public interface EventLog {
  /** Ignores everything. */
  EventLog NONE = line -> {};

  /** Logs one sentence; called on the loop thread, must not block. */
  void info(String line);

  /** As {@link #info}, for an event that needs action; the sentence says what to do. */
  default void warn(String line) {
    info(line);
  }

  /** As {@link #warn(String)}, for an exception of user code; a log adds the stack trace. */
  default void warn(String line, Throwable cause) {
    info(line);
  }

  /** Says why the node stops, and what to do. Without a level of its own, it is a warning. */
  default void error(String line) {
    warn(line);
  }
}
