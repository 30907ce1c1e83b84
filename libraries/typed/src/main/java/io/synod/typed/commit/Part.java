package io.synod.typed.commit;

import io.synod.api.replication.CommandRejectedException;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Keyed;
import java.util.List;

/**
 * What a transaction does in one group, implemented by a record. Its keys are locked from
 * {@link #prepare} until the transaction ends. Each replica's state machine calls both methods,
 * and they must be as deterministic as {@link Command#apply}.
 *
 * <p>A part can also be submitted alone, as a command.
 *
 * @param <S> the state that the part needs
 * @param <R> what it reads, of any type that a command can return; {@link Void} if nothing
 */
public interface Part<S, R> extends Command<S, R>, Keyed {
  /**
   * Checks that {@link #commit} is possible, and returns a value for the caller, or null. Must
   * change nothing. In a transaction, a write to a table is refused, and aborts it.
   *
   * @throws CommandRejectedException to abort the transaction. Every other exception stops the
   *     replica
   */
  R prepare(S state, Context context) throws CommandRejectedException;

  /**
   * Changes the state, once, after all groups have prepared. What the keys cover is as it was in
   * {@link #prepare}; the context has a later number and time, but the same version. Every
   * exception stops the group until this method is corrected.
   *
   * <p>If parts of one transaction share a key, the group also calls this method on a copy of the
   * state while it prepares, so that each part is checked after those before it.
   */
  void commit(S state, Context context);

  /** As {@link Command#events}, right after {@link #commit}. */
  default List<?> events(S state) {
    return List.of();
  }

  /** Not called in a transaction, which does not store the value; see {@link #events(Object)}. */
  @Override
  default List<?> events(S state, R result) {
    return events(state);
  }

  @Override
  default R apply(S state, Context context) {
    R value = prepare(state, context);
    Finish.commit(this, state, context);
    return value;
  }
}
