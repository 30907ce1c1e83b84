package io.synod.testkit.oracle.era;

import io.synod.api.model.Era;
import io.synod.api.model.Value;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.BallotView;
import io.synod.testkit.oracle.history.ConfigurationHistory;
import io.synod.testkit.oracle.history.ConfigurationHistory.Chosen;
import io.synod.testkit.oracle.history.ProposalWatcher;

/**
 * A leader uses a new era only if a lower ballot has chosen it: for a hand-over to (n, p, k+1), a
 * ballot up to (n, p, k); for a new leader, a ballot below its own. A leader that learns of the era
 * from a higher ballot is deposed.
 */
public final class ConfigurationChosenBelowBallot extends Oracle implements ProposalWatcher {
  private final ConfigurationHistory eras;

  /** Reports to {@code reporter} what {@code eras} show. */
  public ConfigurationChosenBelowBallot(ViolationReporter reporter, ConfigurationHistory eras) {
    super(reporter);
    this.eras = eras;
    eras.ballots().watch(this);
  }

  @Override
  public void safe(BallotView view) {
    Era era = view.phase1c().era();
    Chosen chosen = era.equals(Era.ZERO) ? null : eras.made(era);
    if (chosen == null) {
      return; // Era 0, or a violation that {@link EraChosenWithPrefix} reports.
    }
    if (!chosen.inLog()) {
      judge(view, chosen);
      return;
    }
    Value any = eras.ballots().chosen(chosen.instance());
    Value below = eras.ballots().chosenBelow(view.ballot(), chosen.instance());
    if (any != null && below == null) {
      violated(
          "no ballot below " + view.ballot() + " has chosen the Reconfigure at instance "
              + chosen.instance(),
          "the 1c of ballot " + view.ballot() + " uses era " + era);
    }
  }

  private void judge(BallotView view, Chosen chosen) {
    if (view.ballot().before(chosen.madeIn())) {
      violated(
          chosen.where() + " made era " + chosen.made().era(),
          "the 1c of ballot " + view.ballot() + " uses it");
    }
  }
}
