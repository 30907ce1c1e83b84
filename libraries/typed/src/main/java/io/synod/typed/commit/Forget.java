package io.synod.typed.commit;

import io.synod.typed.Command;
import io.synod.typed.Context;
import java.util.List;

/**
 * Deletes the records with these {@linkplain TransactionId#key keys}, if they have expired. The
 * sender has seen that all their groups have finished.
 */
record Forget(List<String> records) implements Command<Transactions.In, Void>, Keyless {
  @Override
  public Void apply(Transactions.In state, Context context) {
    records.forEach(key -> Ledger.of(state).forget(key, context));
    return null;
  }
}
