package io.synod.testkit.oracle.era;

import io.synod.api.model.Value;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.BallotView;
import io.synod.testkit.oracle.history.ConfigurationHistory;
import io.synod.testkit.oracle.history.ProposalWatcher;

/**
 * A hand-over reads from no acceptor, so the 1c of (n, p, k+1) must take over from (n, p, k)
 * every safe value of its 1c and every value proposed in it, except below {@code low}, where
 * everything is known to be chosen.
 */
public final class NextBallotKeepsWindow extends Oracle implements ProposalWatcher {
  private final ConfigurationHistory eras;

  /** Reports to {@code reporter} what {@code eras} show. */
  public NextBallotKeepsWindow(ViolationReporter reporter, ConfigurationHistory eras) {
    super(reporter);
    this.eras = eras;
    eras.ballots().watch(this);
  }

  @Override
  public void safe(BallotView view) {
    BallotView before = eras.handedOver(view);
    if (before == null) {
      return;
    }
    for (long i = view.low(); i <= before.lastProposed(); i++) {
      Value inherited = before.value(i);
      if (inherited != null && !inherited.equals(view.safe(i))) {
        violated(
            "ballot " + before.ballot() + " treated " + inherited + " as safe at instance " + i,
            "the 1c of its successor " + view.ballot() + " has " + view.safe(i) + " there");
        return;
      }
    }
  }
}
