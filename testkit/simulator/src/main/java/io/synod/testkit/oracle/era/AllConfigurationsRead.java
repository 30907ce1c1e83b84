package io.synod.testkit.oracle.era;

import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.Value;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.BallotView;
import io.synod.testkit.oracle.history.ConfigurationHistory;
import io.synod.testkit.oracle.history.ConfigurationHistory.Chosen;
import io.synod.testkit.oracle.history.ProposalWatcher;
import io.synod.testkit.oracle.history.Reconfigurations.Made;
import java.util.Map;

/**
 * A new leader reads all eras that may have votes. If a value that it found, or the decided
 * prefix, contains the Reconfigure that makes the next era, that era may exist and may have votes.
 * So before the leader sends its 1c, a read quorum must have answered in every era above the
 * highest one known to be active, up to the last one that these values show.
 */
public final class AllConfigurationsRead extends Oracle implements ProposalWatcher {
  private final ConfigurationHistory eras;

  /** Reports to {@code reporter} what {@code eras} show. */
  public AllConfigurationsRead(ViolationReporter reporter, ConfigurationHistory eras) {
    super(reporter);
    this.eras = eras;
    eras.ballots().watch(this);
  }

  @Override
  public void safe(BallotView view) {
    if (eras.handedOver(view) != null) {
      return; // a hand-over reads from no acceptor
    }
    Made next = shown(view, knownActive(view).next());
    while (next != null) {
      if (!eras.readQuorum(view.ballot(), next.configuration(), promise -> true)) {
        violated(
            "the 1c of ballot " + view.ballot() + ", the prefix below " + view.low()
                + " or the master shows the change that makes era " + next.era(),
            "no read quorum of that era has answered in this ballot");
        return;
      }
      next = shown(view, next.era().next());
    }
  }

  private Era knownActive(BallotView view) {
    Era highest = Era.ZERO;
    for (Promise promise : eras.promises(view.ballot())) {
      highest = promise.active().compareTo(highest) > 0 ? promise.active() : highest;
    }
    return eras.registered().isEmpty() ? highest : Era.max(highest, reallyActive(view));
  }

  /**
   * The highest active era. A leader may have learned of it from the master, or have seen itself
   * that it became active.
   */
  private Era reallyActive(BallotView view) {
    Era highest = Era.ZERO;
    for (Map.Entry<Era, Ballot> active : eras.active().entrySet()) {
      highest = active.getValue().before(view.ballot())
          ? Era.max(highest, active.getKey()) : highest;
    }
    return highest;
  }

  private Made shown(BallotView view, Era era) {
    Chosen chosen = eras.made(era);
    if (chosen != null && chosen.shows(view)) {
      return chosen.made();
    }
    for (Value value : view.phase1c().safeValues()) {
      Made made = eras.madeBy(value).orElse(null);
      if (made != null && made.era().equals(era)) {
        return made;
      }
    }
    return null;
  }
}
