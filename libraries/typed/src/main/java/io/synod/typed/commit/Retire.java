package io.synod.typed.commit;

import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Housekeeping;

/** Lets a group be deleted: it has no vote that others may need, and gives none from now on. */
public record Retire() implements Command<Transactions.In, Void>, Housekeeping {
  @Override
  public Void apply(Transactions.In state, Context context) {
    Ledger.of(state).retire();
    return null;
  }
}
