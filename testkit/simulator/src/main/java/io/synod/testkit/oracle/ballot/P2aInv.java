package io.synod.testkit.oracle.ballot;

import io.synod.api.model.Ballot;
import io.synod.api.model.Value;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.BallotHistory;
import io.synod.testkit.oracle.history.BallotView;
import io.synod.testkit.oracle.history.ProposalWatcher;

/**
 * P2aInv: before a 2a, a 1c of the same ballot was sent that declares its value safe: the value in
 * the window, or any value behind the window. There is no 2a for an instance below the window.
 */
public final class P2aInv extends Oracle implements ProposalWatcher {
  private final BallotHistory ledger;

  /** Reports to {@code reporter} what {@code ledger} shows. */
  public P2aInv(ViolationReporter reporter, BallotHistory ledger) {
    super(reporter);
    this.ledger = ledger;
    ledger.watch(this);
  }

  @Override
  public void proposed(Ballot ballot, long instance, Value value) {
    BallotView view = ledger.view(ballot);
    if (view == null) {
      violated(
          "a 2a of ballot " + ballot + " for " + value + " at instance " + instance,
          "no 1c of that ballot was sent before");
    } else if (instance < view.low()) {
      violated(
          "a 2a of ballot " + ballot + " at instance " + instance,
          "its 1c says that everything below " + view.low() + " is chosen already");
    }
  }

  @Override
  public void twoValues(BallotView view, long instance, Value first, Value second) {
    if (view.inWindow(instance)) {
      violated(
          "the 1c of ballot " + view.ballot() + " declares " + first + " safe at instance "
              + instance,
          "its 2a proposes " + second + " there");
    }
  }
}
