package io.synod.testkit.oracle.era;

import io.synod.api.model.Era;
import io.synod.api.model.Phase1c;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.BallotView;
import io.synod.testkit.oracle.history.ConfigurationHistory;
import io.synod.testkit.oracle.history.ProposalWatcher;

/**
 * A new leader uses no era below the highest one adopted in any 1b that it used. It is not
 * visible which 1b's it used. But among those that were sent, there must be a read quorum of its
 * era whose 1b's had adopted no higher era.
 */
public final class NoLowerThanAdopted extends Oracle implements ProposalWatcher {
  private final ConfigurationHistory eras;

  /** Reports to {@code reporter} what {@code eras} show. */
  public NoLowerThanAdopted(ViolationReporter reporter, ConfigurationHistory eras) {
    super(reporter);
    this.eras = eras;
    eras.ballots().watch(this);
  }

  @Override
  public void safe(BallotView view) {
    Phase1c phase1c = view.phase1c();
    Era era = phase1c.era();
    if (eras.handedOver(view) == null
        && eras.readQuorum(phase1c.ballot(), phase1c.configuration(), promise -> true)
        && !eras.readQuorum(
            phase1c.ballot(), phase1c.configuration(),
            promise -> promise.adopted().compareTo(era) <= 0)) {
      violated(
          "every read quorum that answered in ballot " + phase1c.ballot()
              + " has adopted an era above " + era,
          "its 1c uses era " + era);
    }
  }
}
