package io.synod.typed.commit;

import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Housekeeping;
import java.util.List;

/**
 * Deletes the records with these {@linkplain TransactionId#key keys}, if they have expired. The
 * sender has seen that they have aborted, or that all their groups have finished. Returns the keys
 * of those that remain.
 */
record Forget(List<String> records)
    implements Command<Transactions.In, List<String>>, Housekeeping {
  @Override
  public List<String> apply(Transactions.In state, Context context) {
    Ledger ledger = Ledger.of(state);
    records.forEach(key -> ledger.forget(key, context));
    return records.stream().filter(ledger.entries()::containsKey).toList();
  }
}
