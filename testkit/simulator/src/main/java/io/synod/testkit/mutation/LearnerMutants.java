package io.synod.testkit.mutation;

import io.synod.api.broadcast.ForwardingBroadcast;
import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.model.Ballot;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.peers.retransmission.VoteDelivery;
import io.synod.testkit.simulator.ForwardingProcess;
import io.synod.testkit.simulator.NodeParts;
import io.synod.testkit.simulator.NodeProcess;
import java.util.List;

/** Mutants of learners. */
final class LearnerMutants {
  private LearnerMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant(
            "votes-of-any-ballot", "a learner counts votes of different ballots together",
            "a value is chosen by votes of one ballot (P, L)",
            parts -> countingAll(parts).process(
                inner -> new AnyBallot(inner, parts.context().self()))),
        new Mutant(
            "journal-unread", "a replica leaves its backlog to a peer, and never reads its journal",
            "a node applies what is in its own journal",
            parts -> parts.broadcast(WithoutJournal::new)));
  }

  /** Passes on a receiver that has no journal. */
  private static final class WithoutJournal extends ForwardingBroadcast {
    WithoutJournal(TotalOrderBroadcast inner) {
      super(inner);
    }

    @Override
    public void deliverTo(Receiver node) {
      super.deliverTo(new Receiver() {
        @Override
        public long room() {
          return node.room();
        }

        @Override
        public boolean isAtPeer(long bytes) {
          return node.isAtPeer(bytes);
        }

        @Override
        public void prepare(InstanceId last, Runnable then) {
          node.prepare(last, then);
        }

        @Override
        public void restore(InstanceId last, Runnable then) {
          node.restore(last, then);
        }
      });
    }
  }

  private static NodeParts countingAll(NodeParts parts) {
    return parts.settings(s -> s.with(VoteDelivery.LEARN, VoteDelivery.ALL));
  }

  /** Treats every vote as one of the ballot whose 1c it received last. */
  private static final class AnyBallot extends ForwardingProcess {
    private final NodeId self;
    private Ballot latest = Ballot.BOTTOM;

    AnyBallot(NodeProcess inner, NodeId self) {
      super(inner);
      this.self = self;
    }

    @Override
    public void onMessage(NodeId from, Message message) {
      if (message instanceof StartBallot startBallot) {
        latest = Ballot.max(latest, startBallot.ballot());
      }
      boolean counted = message instanceof Accepted votes && !latest.equals(Ballot.BOTTOM)
          && !votes.ballot().proposer().equals(self) && !latest.proposer().equals(self);
      inner.onMessage(from, counted ? inLatest((Accepted) message) : message);
    }

    private Accepted inLatest(Accepted votes) {
      return new Accepted(latest, votes.incarnation(), votes.upTo());
    }
  }
}
