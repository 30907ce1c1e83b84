package io.synod.typed;

import io.synod.api.replication.CommandRejectedException;
import java.util.List;

/**
 * A command that changes the state, implemented by a record. {@link Types} gives it its number.
 *
 * @param <S> the state that the command needs
 * @param <R> the result; {@link Void} if there is none
 */
@FunctionalInterface
public interface Command<S, R> {
  /**
   * Changes the state and returns the result. Every replica calls this once, on the thread of its
   * state machine. What it does may depend only on the state, the fields of the command and the
   * context: not on a clock, random numbers or the order of a hash map.
   *
   * @throws CommandRejectedException to reject the command; the state must be unchanged. Every
   *     other exception stops the replica
   */
  R apply(S state, Context context) throws CommandRejectedException;

  /**
   * The events of this command, for those who follow the log: records of {@link Types}. Called
   * right after {@link #apply} has returned. As deterministic as that, but must change nothing.
   * Every exception stops the replica.
   *
   * <p>Keep these records in the types of later releases. The check of the {@link Layout} cannot
   * tell which records are events, so it misses one that you remove together with a query that
   * returns it.
   */
  default List<?> events(S state, R result) {
    return List.of();
  }
}
