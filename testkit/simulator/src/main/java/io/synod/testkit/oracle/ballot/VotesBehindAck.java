package io.synod.testkit.oracle.ballot;

import io.synod.api.message.RegisterMessage;
import io.synod.api.model.Ballot;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Vote;
import io.synod.api.storage.DurableRecord;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.BallotHistory;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;

/**
 * A 2b is cumulative: at every instance up to the one it names, the acceptor has recorded a vote in
 * its ballot, or the instance was chosen without it.
 */
public final class VotesBehindAck extends Oracle {
  private final BallotHistory ledger;
  private final Map<NodeId, Voted> acceptors = new TreeMap<>();

  /** Reports to {@code reporter}; must see a message before {@code ledger} does. */
  public VotesBehindAck(ViolationReporter reporter, BallotHistory ledger) {
    super(reporter);
    this.ledger = ledger;
  }

  @Override
  public void started(NodeRun run) {
    acceptors.put(run.node(), new Voted());
  }

  @Override
  public void recovered(NodeRun run, DurableRecord record) {
    acceptors.get(run.node()).add(record);
  }

  @Override
  public void persisted(NodeRun run, DurableRecord record) {
    acceptors.get(run.node()).add(record);
  }

  @Override
  public void sentInBallot(NodeRun from, NodeId to, RegisterMessage message) {
    if (message instanceof RegisterMessage.Accepted accepted && from.stable()) {
      judge(from, accepted);
    }
  }

  private void judge(NodeRun from, RegisterMessage.Accepted accepted) {
    Voted voted = acceptors.get(from.node());
    if (!voted.ballot.equals(accepted.ballot())) {
      // The answer was given before a higher ballot came, and {@link DurableBeforeAnswer} has
      // checked it.
      return;
    }
    int missing = voted.instances.nextClearBit(Math.toIntExact(ledger.chosenUpTo() + 1));
    if (missing <= accepted.upTo().number()) {
      violated(
          from + " sent a 2b of ballot " + accepted.ballot() + " up to " + accepted.upTo(),
          "it has not voted at instance " + missing + " in it; chosen is everything up to "
              + ledger.chosenUpTo());
    }
  }

  /** The instances at which a store has recorded votes in its highest ballot. */
  private static final class Voted {
    private final BitSet instances = new BitSet();
    private Ballot ballot = Ballot.BOTTOM;

    void add(DurableRecord record) {
      if (record instanceof DurableRecord.Voted v) {
        add(v.ballot(), v.first().number(), v.values().size());
      } else if (record instanceof DurableRecord.StoredPhase1c stored) {
        Phase1c phase1c = stored.phase1c();
        add(phase1c.ballot(), phase1c.firstUndecided().number(), phase1c.safeValues().size());
      } else if (record instanceof DurableRecord.Checkpoint checkpoint) {
        for (Vote vote : checkpoint.votes()) {
          add(vote.ballot(), vote.instance().number(), 1);
        }
      }
    }

    private void add(Ballot in, long first, int count) {
      if (ballot.before(in)) {
        ballot = in;
        instances.clear();
      }
      if (in.equals(ballot)) {
        instances.set(Math.toIntExact(first), Math.toIntExact(first + count));
      }
    }
  }
}
