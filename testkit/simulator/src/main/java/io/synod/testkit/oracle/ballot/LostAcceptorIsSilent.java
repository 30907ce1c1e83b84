package io.synod.testkit.oracle.ballot;

import io.synod.api.message.RegisterMessage;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.AcceptorStores.Speaker;
import io.synod.testkit.oracle.history.BallotView;
import io.synod.testkit.oracle.history.ConfigurationHistory;

/**
 * An acceptor that has lost its memory does not vote. For each member, only the store that the
 * configuration of the ballot's 1c names may answer: the one with the same incarnation, or the
 * first one with that id. In phase 1 any store may answer, because quorums count stores, but only
 * the first one may answer as the initial member's. Every answer contains the incarnation of its
 * store.
 */
public final class LostAcceptorIsSilent extends Oracle {
  private final ConfigurationHistory eras;

  /** Reports to {@code reporter} what {@code eras} show. */
  public LostAcceptorIsSilent(ViolationReporter reporter, ConfigurationHistory eras) {
    super(reporter);
    this.eras = eras;
  }

  @Override
  public void sentInBallot(NodeRun from, NodeId to, RegisterMessage message) {
    if (!(message instanceof Reply reply) || message instanceof RegisterMessage.Nack) {
      return; // A refusal does not count as a vote.
    }
    if (reply.incarnation() != from.incarnation()
        && !reply.incarnation().equals(from.incarnation())) {
      violated(
          from + " is store " + from.incarnation(),
          "it answered as store " + reply.incarnation());
    }
    Speaker speaker = eras.ballots().stores().of(from.node(), reply.incarnation());
    BallotView view = reply instanceof Promise ? null : eras.ballots().view(reply.ballot());
    if (view == null) {
      judgePhase1(from, reply, speaker);
    } else {
      judgePhase2(from, reply, speaker, view.phase1c().configuration());
    }
  }

  private void judgePhase1(NodeRun from, Reply reply, Speaker speaker) {
    if (!speaker.first() && reply instanceof Promise promise && promise.firstStore()) {
      violated(
          "another store had answered before as " + from.node(),
          from + " sent " + text(reply) + " as that of an initial member");
    }
  }

  private void judgePhase2(
      NodeRun from, Reply reply, Speaker speaker, Configuration configuration) {
    Member member = configuration.member(from.node()).orElse(null);
    if (member == null || !speaker.countsFor(member)) {
      violated(
          "the 1c of ballot " + reply.ballot() + (member == null
              ? " does not name " + from.node()
              : " names the store " + member.incarnation() + " of " + from.node()),
          from + " sent " + text(reply));
    }
  }

  private static String text(Reply reply) {
    return reply.getClass().getSimpleName() + " as store " + reply.incarnation();
  }
}
