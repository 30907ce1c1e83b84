package io.synod.testkit.oracle.ballot;

import io.synod.api.model.Phase1c;
import io.synod.api.model.Value;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.BallotHistory;
import io.synod.testkit.oracle.history.BallotView;
import io.synod.testkit.oracle.history.ProposalWatcher;

/**
 * One value per ballot and instance: all 2a's for an instance contain the same value, and a ballot
 * has one 1c. ({@link P2aInv} checks a 2a against the window of its 1c.)
 */
public final class OneValuePerBallot extends Oracle implements ProposalWatcher {
  /** Reports to {@code reporter} what {@code ledger} shows. */
  public OneValuePerBallot(ViolationReporter reporter, BallotHistory ledger) {
    super(reporter);
    ledger.watch(this);
  }

  @Override
  public void twoValues(BallotView view, long instance, Value first, Value second) {
    if (!view.inWindow(instance)) {
      violated(
          "ballot " + view.ballot() + " proposed " + first + " at instance " + instance,
          "it also proposed " + second + " there");
    }
  }

  @Override
  public void twoOneCs(BallotView view, Phase1c second) {
    violated("the 1c of ballot " + view.ballot() + " is " + view.phase1c(), "it is also " + second);
  }
}
