package io.synod.typed;

import java.util.OptionalLong;

/**
 * A state in which something ends by itself, such as a lock. Implement it if a {@link Query}
 * compares a time in the state with {@link Context#timeMillis}.
 */
public interface Deadlines {
  /**
   * The earliest time after {@code timeMillis} at which something ends; empty if there is none. The
   * node then writes the time into the log, so that queries at all replicas notice the end even if
   * no command arrives. Called after commands, on the state machine's thread.
   */
  OptionalLong nextDeadlineMillis(long timeMillis);
}
