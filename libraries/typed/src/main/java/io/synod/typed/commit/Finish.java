package io.synod.typed.commit;

import io.synod.api.replication.CommandRejectedException;
import io.synod.typed.Command;
import io.synod.typed.Context;

/** Commits or aborts a part if it is still prepared. The sender has seen the votes. */
record Finish(TransactionId id, boolean commits)
    implements Command<Transactions.In, Void>, Keyless {
  @Override
  public Void apply(Transactions.In state, Context context) {
    Ledger.of(state).finish(id, commits ? Phase.COMMITTED : Phase.ABORTED).filter(part -> commits)
        .ifPresent(part -> commit(Prepare.forAnyState(part), state, context));
    return null;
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
