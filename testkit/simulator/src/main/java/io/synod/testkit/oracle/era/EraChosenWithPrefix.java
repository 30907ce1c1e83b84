package io.synod.testkit.oracle.era;

import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.BallotView;
import io.synod.testkit.oracle.history.ConfigurationHistory;
import io.synod.testkit.oracle.history.ConfigurationHistory.Chosen;
import io.synod.testkit.oracle.history.ProposalWatcher;

/**
 * An era exists once the first Reconfigure for it and everything before it is chosen. No 1c uses an
 * era earlier, or with another configuration than the one of that command. If a master keeps the
 * configurations, an era exists once the master has made it. No node announces it with another
 * configuration.
 */
public final class EraChosenWithPrefix extends Oracle implements ProposalWatcher {
  private final ConfigurationHistory eras;

  /** Reports to {@code reporter} what {@code eras} show. */
  public EraChosenWithPrefix(ViolationReporter reporter, ConfigurationHistory eras) {
    super(reporter);
    this.eras = eras;
    eras.ballots().watch(this);
  }

  @Override
  public void queued(NodeRun from, NodeId to, Message message) {
    if (message instanceof ReconfigMessage.ConfigurationActive active) {
      Chosen chosen = eras.made(active.era());
      if (chosen != null && !chosen.made().configuration().equals(active.configuration())) {
        violated(from + " announces era " + active.era() + " with " + active.configuration(),
            chosen.where() + " made it with " + chosen.made().configuration());
      }
    }
  }

  @Override
  public void safe(BallotView view) {
    Era era = view.phase1c().era();
    if (era.equals(Era.ZERO)) {
      return;
    }
    String uses = "the 1c of ballot " + view.ballot() + " uses era " + era;
    Chosen chosen = eras.made(era);
    if (chosen == null) {
      violated(
          uses, "no Reconfigure that makes it is chosen together with everything before it, nor"
              + " has a master made"
              + " it; chosen is everything"
              + " up to " + eras.ballots().chosenUpTo());
    } else if (!chosen.made().configuration().equals(view.phase1c().configuration())) {
      violated(
          uses + " with " + view.phase1c().configuration(),
          chosen.where() + " made it with " + chosen.made().configuration());
    }
  }
}
