package io.synod.typed.commit;

import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Housekeeping;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Asks a group about transactions. Where it has no vote, it votes no. An answer is empty if that
 * vote cannot be stored now.
 */
record Resolve(String group, List<TransactionId> ids)
    implements Command<Transactions.In, List<Optional<Phase>>>, Housekeeping {
  @Override
  public List<Optional<Phase>> apply(Transactions.In state, Context context) {
    Ledger ledger = Ledger.of(state);
    List<Optional<Phase>> phases = new ArrayList<>();
    for (TransactionId id : ids) {
      Optional<Phase> phase = ledger.phase(id, group, context);
      if (phase.isEmpty() && ledger.obstacle(id, context).isEmpty()) {
        ledger.vote(id, group, Phase.ABORTED);
        phase = Optional.of(Phase.ABORTED);
      }
      phases.add(phase);
    }
    return phases;
  }
}
