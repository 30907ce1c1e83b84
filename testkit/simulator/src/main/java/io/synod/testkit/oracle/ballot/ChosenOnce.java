package io.synod.testkit.oracle.ballot;

import io.synod.api.model.Ballot;
import io.synod.api.model.Value;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.BallotHistory;
import io.synod.testkit.oracle.history.ProposalWatcher;

/** At most one value is ever chosen at an instance, in all ballots together. */
public final class ChosenOnce extends Oracle implements ProposalWatcher {
  private final BallotHistory ledger;

  /** Reports to {@code reporter} what {@code ledger} shows. */
  public ChosenOnce(ViolationReporter reporter, BallotHistory ledger) {
    super(reporter);
    this.ledger = ledger;
    ledger.watch(this);
  }

  @Override
  public void chosen(Ballot ballot, long instance, Value value) {
    Value known = ledger.chosen(instance);
    if (known != null && value != null && !known.equals(value)) {
      violated(
          known + " was chosen at instance " + instance,
          value + " was then chosen there in ballot " + ballot);
    }
  }
}
