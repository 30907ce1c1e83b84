package io.synod.testkit.oracle.era;

import io.synod.api.model.Ballot;
import io.synod.api.model.Value;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.BallotHistory;
import io.synod.testkit.oracle.history.BallotView;
import io.synod.testkit.oracle.history.ProposalWatcher;

/**
 * A leader closes (n, p, k) before it opens (n, p, k+1): after it has sent the 1c of the latter,
 * it proposes nothing new in the former. (It may send earlier proposals again.)
 */
public final class BallotClosedBeforeNext extends Oracle implements ProposalWatcher {
  private final BallotHistory ledger;

  /** Reports to {@code reporter} what {@code ledger} shows. */
  public BallotClosedBeforeNext(ViolationReporter reporter, BallotHistory ledger) {
    super(reporter);
    this.ledger = ledger;
    ledger.watch(this);
  }

  @Override
  public void proposed(Ballot ballot, long instance, Value value) {
    BallotView view = ledger.view(ballot);
    if (view != null && view.closed()) {
      violated(
          "the 1c of ballot " + ballot.nextForSameLeader() + " was sent",
          "ballot " + ballot + " then proposed " + value + " at instance " + instance);
    }
  }
}
