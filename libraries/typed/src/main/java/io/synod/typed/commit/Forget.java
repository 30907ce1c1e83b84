package io.synod.typed.commit;

import io.synod.typed.Executed;
import io.synod.typed.Execution;
import io.synod.typed.Extension;
import java.util.List;

/**
 * Deletes the records with these {@linkplain TransactionId#key keys}, if they have expired. The
 * sender has seen that they have aborted, or that all their groups have finished. Returns the keys
 * of those that remain.
 *
 * @param proven the keys of records to mark as {@link Ledger.Entry#local}, because a group of these
 *     hosts has shown a record for each of their names
 */
record Forget(List<String> records, @Extension List<String> proven)
    implements Executed<Transactions.In, List<String>> {
  Forget(List<String> records) {
    this(records, List.of());
  }

  @Override
  public List<String> execute(Transactions.In state, Execution execution) {
    Ledger ledger = Ledger.of(state);
    new LockQueue(ledger, execution.log().timeMillis()).dropExpired();
    proven.forEach(ledger::markLocal);
    if (BackupHold.allowsStep(ledger, execution.log())) {
      records.forEach(key -> ledger.forget(key, execution.context()));
    }
    return records.stream().filter(ledger.entries()::containsKey).toList();
  }
}
