package io.synod.typed;

import io.synod.api.log.Position;
import io.synod.api.replication.CommandRejectedException;

/**
 * A command that needs its position in the log. Implement it in place of {@link Command}.
 *
 * @param <S> the state that the command needs
 * @param <R> the result; {@link Void} if there is none
 */
public interface Positioned<S, R> extends Command<S, R> {
  /**
   * As {@link Command#apply}.
   *
   * @param position the instance and the index that a consumer sees for this command, without
   *     cluster and digest. Reading the log after it begins with the next command
   */
  R apply(S state, Context context, Position position) throws CommandRejectedException;

  /** A state machine never calls it, and it always throws. */
  @Override
  default R apply(S state, Context context) {
    throw new UnsupportedOperationException(getClass().getSimpleName() + " needs its position");
  }
}
