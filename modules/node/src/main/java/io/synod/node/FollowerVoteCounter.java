package io.synod.node;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.QuorumSystem;
import java.util.Collections;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Counts votes at a node that does not lead, if {@code synod.votes.to = all}. If a write quorum of
 * the ballot's configuration has voted for a value, it is chosen; so this node knows a decision two
 * message delays after the proposal. It counts only in the ballot in which its own acceptor votes,
 * because then it has the values. It uses the quorums that apply without any lost store. The leader
 * counts in its register.
 */
public final class FollowerVoteCounter {
  private final NodeId self;
  private final Supplier<Optional<Phase1c>> stored;
  private final TotalOrderBroadcast broadcast;
  private final Function<Configuration, QuorumSystem> quorums;
  private Ballot ballot = Ballot.BOTTOM;
  private QuorumSystem system;
  private int own;
  private boolean needsPeers;
  /** In the order of the quorum system. */
  private long[] votedUpTo = {};

  /** {@code stored} returns the 1c of the ballot in which this node's own acceptor votes. */
  public FollowerVoteCounter(
      NodeId self, Supplier<Optional<Phase1c>> stored, TotalOrderBroadcast broadcast,
      Function<Configuration, QuorumSystem> quorums) {
    this.self = self;
    this.stored = stored;
    this.broadcast = broadcast;
    this.quorums = quorums;
  }

  public void onAccepted(NodeId from, Accepted votes) {
    Phase1c phase1c = stored.get().orElse(null);
    if (phase1c == null || !votes.ballot().equals(phase1c.ballot())
        || phase1c.ballot().proposer().equals(self)
        || !phase1c.configuration().votes(from, votes.incarnation(), true)) {
      return;
    }
    if (!ballot.equals(phase1c.ballot())) {
      begin(phase1c);
    }
    int voter = system.acceptors().indexOf(from);
    if (voter >= 0 && own >= 0) {
      votedUpTo[voter] = Math.max(votedUpTo[voter], votes.upTo().number());
      count();
    }
  }

  /** Whether its acceptor votes in a ballot in which that alone chooses nothing. */
  boolean needsPeers() {
    Phase1c phase1c = stored.get().orElse(null);
    if (phase1c != null && !ballot.equals(phase1c.ballot())) {
      begin(phase1c);
    }
    return needsPeers;
  }

  private void begin(Phase1c phase1c) {
    ballot = phase1c.ballot();
    system = quorums.apply(phase1c.configuration());
    own = system.acceptors().indexOf(self);
    needsPeers = own < 0 || !system.isWriteQuorum(Collections.singleton(self));
    votedUpTo = new long[system.acceptors().size()];
  }

  /**
   * A value that this node's acceptor has not voted for yet will arrive soon, so it is not fetched
   * from a peer.
   */
  private void count() {
    long chosen = Math.min(system.quorumWatermark(votedUpTo), votedUpTo[own]);
    if (chosen > broadcast.decided().number()) {
      broadcast.onDecisions(ballot.proposer(), ballot, InstanceId.of(chosen));
    }
  }
}
