package io.synod.testkit.oracle.era;

import io.synod.api.message.RegisterMessage;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import io.synod.reconfig.master.MasterState;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.ConfigurationHistory;

/**
 * Vertical Paxos: a new leader registers its ballot at the master before phase 1, and no era is
 * made in a ballot below a registered one. So a leader knows all eras in which lower ballots can
 * vote. This holds for each era whose authority is the master, also after one of the log.
 */
public final class RegisteredFirst extends Oracle {
  private final ConfigurationHistory eras;
  private Ballot highest = Ballot.BOTTOM;
  private Era made = Era.ZERO;

  /** Reports to {@code reporter} what {@code eras} show. */
  public RegisteredFirst(ViolationReporter reporter, ConfigurationHistory eras) {
    super(reporter);
    this.eras = eras;
  }

  @Override
  public void master(MasterState state) {
    Era now = state.eras().latestDecided();
    if (made.compareTo(now) < 0 && state.highest().before(highest)) {
      violated(
          "ballot " + highest + " was registered",
          "era " + now + " was then made in ballot " + state.highest());
    }
    made = Era.max(made, now);
    highest = Ballot.max(highest, state.highest());
  }

  @Override
  public void sentInBallot(NodeRun from, NodeId to, RegisterMessage message) {
    if (message instanceof Prepare prepare && prepare.ballot().k() == 0
        && eras.isFollowedByMaster(prepare.era())
        && !eras.registered().isEmpty() && eras.registered().first().before(prepare.ballot())
        && !eras.registered().contains(prepare.ballot())) {
      violated(
          from + " begins phase 1 in ballot " + prepare.ballot(),
          "this ballot is not registered at the master; the highest registered one is " + highest);
    } else if (message instanceof StartBallot start) {
      judge(from, start.ballot(), start.phase1c().era());
    }
  }

  private void judge(NodeRun from, Ballot ballot, Era era) {
    if (eras.isMadeTwice(era)) {
      violated("only one authority may make era " + era, "the log and the master have made it");
    } else if (eras.isFollowedByMaster(era) && highest.before(ballot)
        && !highest.sameLeader(ballot)) {
      violated(
          from + " begins ballot " + ballot + " in era " + era + ", whose authority is the master",
          "the highest registered ballot is " + highest);
    }
  }
}
