package io.synod.testkit.oracle.layer;

import io.synod.api.model.Vote;
import io.synod.api.register.Phase1Outcome;
import io.synod.testkit.oracle.LayerEvent;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.RegisterHistory;

/**
 * Read-commit: if read(k) commits with v ≠ ⊥ at an instance, some write(k', v) with k' &lt; k was
 * invoked there. The read returns k' together with v, so this oracle looks for exactly this write.
 */
public final class ReadCommit extends Oracle {
  private final RegisterHistory ledger;

  /** Reports to {@code reporter} what {@code ledger} shows. */
  public ReadCommit(ViolationReporter reporter, RegisterHistory ledger) {
    super(reporter);
    this.ledger = ledger;
  }

  @Override
  public void layer(NodeRun run, LayerEvent event) {
    if (event instanceof LayerEvent.ReadReturned read
        && read.outcome() instanceof Phase1Outcome.Committed done) {
      done.votes().forEach(vote -> judge(run, done, vote));
    }
  }

  private void judge(NodeRun run, Phase1Outcome.Committed read, Vote vote) {
    String returned = "read(" + read.ballot() + ") of " + run + " returned " + vote;
    if (!vote.ballot().before(read.ballot())) {
      violated(returned, "that ballot is not lower");
      return;
    }
    RegisterHistory.Written there = ledger.written(vote.ballot());
    if (there == null ? ledger.forgot(vote.ballot()) : there.forgot(vote.instance())) {
      return;
    }
    var written = there == null ? null : there.value(vote.instance());
    if (!vote.value().equals(written)) {
      violated(
          returned,
          written == null ? "no such write was invoked" : "the value written was " + written);
    }
  }
}
