package io.synod.typed;

/**
 * A question about the state, implemented by a record. {@link Types} gives it its number.
 *
 * @param <S> the state that the query needs
 * @param <R> the answer
 */
@FunctionalInterface
public interface Query<S, R> {
  /**
   * Answers without changing the state. One replica calls this, on the thread of its state machine.
   * An exception fails this query only.
   */
  R answer(S state, Context context);
}
