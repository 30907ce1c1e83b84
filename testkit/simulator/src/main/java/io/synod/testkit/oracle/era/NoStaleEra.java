package io.synod.testkit.oracle.era;

import io.synod.api.model.Era;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.BallotView;
import io.synod.testkit.oracle.history.ConfigurationHistory;
import io.synod.testkit.oracle.history.ProposalWatcher;

/** Once ballot d has made an era active, no ballot above d uses a lower era. */
public final class NoStaleEra extends Oracle implements ProposalWatcher {
  private final ConfigurationHistory eras;

  /** Reports to {@code reporter} what {@code eras} show. */
  public NoStaleEra(ViolationReporter reporter, ConfigurationHistory eras) {
    super(reporter);
    this.eras = eras;
    eras.ballots().watch(this);
  }

  @Override
  public void safe(BallotView view) {
    eras.active().forEach((era, ballot) -> {
      if (ballot.before(view.ballot()) && view.phase1c().era().compareTo(era) < 0) {
        violated(active(era, ballot.toString()), uses(view));
      }
    });
  }

  @Override
  public void active(BallotView view) {
    Era era = view.phase1c().era();
    if (era.equals(Era.ZERO)) {
      return;
    }
    for (BallotView higher : eras.ballots().above(view.ballot())) {
      if (higher.phase1c().era().compareTo(era) < 0) {
        violated(uses(higher), active(era, view.ballot().toString()));
      }
    }
  }

  private static String active(Era era, String ballot) {
    return "era " + era + " is active by ballot " + ballot;
  }

  private static String uses(BallotView view) {
    return "the 1c of ballot " + view.ballot() + " uses era " + view.phase1c().era();
  }
}
