package io.synod.typed.commit;

import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Extension;
import io.synod.typed.Housekeeping;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Asks a group about transactions. Where it has no vote, it votes no. An answer is empty if that
 * vote cannot be stored now.
 *
 * @param unsure the positions of those for which the name may mean another group. Only a record
 *     shows that it means this one, so without a record the answer is empty, and there is no vote
 */
record Resolve(String group, List<TransactionId> ids, @Extension List<Integer> unsure)
    implements Command<Transactions.In, List<Optional<Phase>>>, Housekeeping {
  Resolve(String group, List<TransactionId> ids) {
    this(group, ids, List.of());
  }

  @Override
  public List<Optional<Phase>> apply(Transactions.In state, Context context) {
    Ledger ledger = Ledger.of(state);
    List<Optional<Phase>> phases = new ArrayList<>();
    Set<Integer> onlyRecorded = new TreeSet<>(unsure);
    for (TransactionId id : ids) {
      if (onlyRecorded.contains(phases.size())) {
        phases.add(ledger.recorded(id, group));
        continue;
      }
      Optional<Phase> phase = ledger.phase(id, group, context);
      if (phase.isEmpty() && ledger.obstacle(id, context).isEmpty()) {
        ledger.vote(id, group, Phase.ABORTED, false);
        phase = Optional.of(Phase.ABORTED);
      }
      phases.add(phase);
    }
    return phases;
  }
}
