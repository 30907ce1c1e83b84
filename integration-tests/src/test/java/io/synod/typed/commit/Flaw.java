package io.synod.typed.commit;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.ReadMode;
import io.synod.typed.Command;
import io.synod.typed.TypedClient;
import java.util.List;

/** Mutants: each adds a step that a rule of the protocol forbids. */
enum Flaw {
  NONE,
  /** A group aborts a prepared part without asking the others. */
  TIMEOUT_ABORTS,
  /** Ordinary commands pass the locks. */
  LOCKS_IGNORED,
  /** A group forgets at the expiry without asking the others. */
  FORGETS_ALONE,
  /** Groups forget when all have finished, without waiting for the expiry. */
  FORGETS_BEFORE_EXPIRY;

  void meddle(TypedClient<Bank> group) {
    if (this == TIMEOUT_ABORTS || this == FORGETS_ALONE) {
      group.queryAsync(ReadMode.STALE, InstanceId.NONE, new Due(this == TIMEOUT_ABORTS, 100, ""))
          .thenAccept(page -> page.forEach(entry -> group.submitAsync(alone(entry.id()))));
    }
  }

  private Command<Transactions.In, ?> alone(TransactionId id) {
    return this == TIMEOUT_ABORTS ? new Finish(id, false) : new Forget(List.of(id.key()));
  }

  void finished(TransactionId id, SimulatedLinks links) {
    if (this == FORGETS_BEFORE_EXPIRY) {
      id.groups().forEach(group -> links.client(group).submitAsync(new Bank.ForgetEarly(id)));
    }
  }
}
