package io.synod.typed.commit;

import io.synod.api.replication.CommandRejectedException;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Housekeeping;
import java.util.List;
import java.util.Optional;

/**
 * Commits or aborts a part if it is still prepared. The sender has seen the votes. The result is
 * the events of the part.
 */
record Finish(TransactionId id, boolean commits)
    implements Command<Transactions.In, List<Object>>, Housekeeping {
  @Override
  public List<Object> apply(Transactions.In state, Context context) {
    Optional<Part<Object, ?>> committed =
        Ledger.of(state).finish(id, commits ? Phase.COMMITTED : Phase.ABORTED)
            .filter(part -> commits).map(Prepare::forAnyState);
    committed.ifPresent(part -> commit(part, state, context));
    return committed.map(part -> eventsOf(part, state)).orElse(List.of());
  }

  @Override
  public List<?> events(Transactions.In state, List<Object> result) {
    return result;
  }

  private static List<Object> eventsOf(Part<Object, ?> part, Object state) {
    try {
      return List.copyOf(part.events(state));
    } catch (CommandRejectedException e) {
      throw new IllegalStateException("events() cannot reject a part that is committed", e);
    }
  }

  static <S> void commit(Part<S, ?> part, S state, Context context) {
    try {
      part.commit(state, context);
    } catch (CommandRejectedException e) {
      throw new IllegalStateException(part.getClass().getName()
          + " has rejected in commit(): each check belongs into prepare()", e);
    }
  }
}
