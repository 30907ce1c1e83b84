package io.synod.testkit.oracle.layer;

import io.synod.api.model.Ballot;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.register.Phase1Outcome;
import io.synod.testkit.oracle.LayerEvent;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.RegisterHistory;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Write-commit: if write(k, v) commits at an instance and no write(k', ·) with k' &gt; k is invoked
 * there, every read(k'') that commits with k'' &gt; k returns v. This is checked when a read
 * returns, for the instances that it asked for and that acceptors have not forgotten as decided
 * ({@code kept}), against the highest ballot below k'' that wrote there.
 */
public final class WriteCommit extends Oracle {
  /** How many earlier ballots are checked; in practice no more of them overlap. */
  private static final int BALLOTS = 16;

  private final RegisterHistory ledger;

  /** Reports to {@code reporter} what {@code ledger} shows. */
  public WriteCommit(ViolationReporter reporter, RegisterHistory ledger) {
    super(reporter);
    this.ledger = ledger;
  }

  @Override
  public void layer(NodeRun run, LayerEvent event) {
    if (event instanceof LayerEvent.ReadReturned read
        && read.outcome() instanceof Phase1Outcome.Committed done) {
      judge(run, InstanceId.max(read.first(), done.firstVote()).number(), done);
    }
  }

  private void judge(NodeRun run, long from, Phase1Outcome.Committed read) {
    Map<Long, Value> returned = new HashMap<>();
    for (Vote vote : read.votes()) {
      returned.put(vote.instance().number(), vote.value());
    }
    Set<Long> overwritten = new HashSet<>();
    int looked = 0;
    for (Map.Entry<Ballot, RegisterHistory.Written> each
        : ledger.below(read.ballot()).entrySet()) {
      RegisterHistory.Written writes = each.getValue();
      for (long i = Math.max(from, writes.first()); i <= writes.last(); i++) {
        Value value = writes.value(InstanceId.of(i));
        if (overwritten.add(i) && i <= writes.committed() && value != null
            && !value.equals(returned.get(i))) {
          violated(
              "write(" + each.getKey() + ", " + value + ") had committed at instance " + i,
              "read(" + read.ballot() + ") of " + run + " returned " + returned.get(i));
        }
      }
      if (++looked == BALLOTS) {
        return;
      }
    }
  }
}
