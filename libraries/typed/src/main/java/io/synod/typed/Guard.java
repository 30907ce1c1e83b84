package io.synod.typed;

import io.synod.api.replication.CommandRejectedException;

/**
 * A field of the state that protects keys; see {@link Keyed}. Its methods run on the state
 * machine's thread. They must change nothing, and be as deterministic as {@link Command#apply}.
 */
public interface Guard {
  /**
   * Called before each command.
   *
   * @param restoredAt 0, unless this cluster was made from a backup or a survivor, or is a
   *     group with the name of a deleted one. Then each {@link Context#number} up to this one is
   *     of the earlier cluster
   * @throws CommandRejectedException to reject it. Every other exception stops the replica
   */
  void check(Command<?, ?> command, long restoredAt) throws CommandRejectedException;

  /**
   * Called before each query. An exception fails this query only, and a
   * {@link CommandRejectedException} makes that failure temporary.
   */
  default void check(Query<?, ?> query) {}
}
