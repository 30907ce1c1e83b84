package io.synod.testkit.oracle.ballot;

import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.Ballot;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.model.Vote;
import io.synod.api.storage.DurableRecord;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.AcceptorHistory;
import io.synod.testkit.oracle.history.CastVotes;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * PAccInv: maxBal ≥ maxVBal, no vote strictly between them, and maxVVal is the vote in maxVBal.
 * On the journal of each store: ballots only rise from record to record, and a checkpoint, which
 * states the whole of the acceptor, has exactly the last votes that were recorded. On messages:
 * once an acceptor has answered in ballot b, it does not answer in a lower one; after a restart of
 * the store, only the answers count that had left. (A refusal promises nothing about the disk and
 * may overtake answers; it is not judged.)
 */
public final class PAccInv extends Oracle {
  private final AcceptorHistory acceptors;
  private final Map<NodeId, Ballot> recorded = new HashMap<>();
  /** The highest ballot of the answers that have left. */
  private final Map<Acceptor, Ballot> answered = new HashMap<>();
  /** The same of all answers of the current run. */
  private final Map<NodeId, Ballot> decided = new HashMap<>();
  private Acceptor lastAcceptor = new Acceptor(NodeId.of("none"), Incarnation.FIRST_STORE);

  /** Reports to {@code reporter}; must see a record before {@code acceptors} does. */
  public PAccInv(ViolationReporter reporter, AcceptorHistory acceptors) {
    super(reporter);
    this.acceptors = acceptors;
  }

  @Override
  public void started(NodeRun run) {
    recorded.put(run.node(), Ballot.BOTTOM);
    decided.put(run.node(), answered.getOrDefault(acceptor(run), Ballot.BOTTOM));
  }

  @Override
  public void recovered(NodeRun run, DurableRecord record) {
    judge(run, record);
  }

  @Override
  public void persisted(NodeRun run, DurableRecord record) {
    judge(run, record);
    if (record instanceof DurableRecord.Checkpoint checkpoint && run.stable()) {
      judgeState(run, checkpoint);
    }
  }

  private void judge(NodeRun run, DurableRecord record) {
    Ballot ballot = AcceptorHistory.ballot(record);
    if (ballot == null) {
      return;
    }
    Ballot before = recorded.get(run.node());
    if (ballot.before(before)) {
      violated(
          run + " had recorded ballot " + before,
          "it then recorded " + record.getClass().getSimpleName() + " in ballot " + ballot);
    } else if (ballot != before) {
      recorded.put(run.node(), ballot);
    }
  }

  private void judgeState(NodeRun run, DurableRecord.Checkpoint checkpoint) {
    long from = Math.max(
        Math.max(checkpoint.decided().number() + 1, checkpoint.firstVote().number()),
        forgottenBelow(run, checkpoint));
    CastVotes cast = acceptors.of(run);
    Ballot above = checkpoint.promised().nextForSameLeader();
    Long2ObjectHashMap<Vote> votes = cast.before(above, from);
    Long2ObjectHashMap<Vote> stated = new Long2ObjectHashMap<>();
    checkpoint.votes().forEach(vote -> stated.put(vote.instance().number(), vote));
    for (long i = from; i <= cast.lastInstance(); i++) {
      if (!Objects.equals(votes.get(i), stated.get(i))) {
        violated(
            run + " recorded " + text(votes.get(i)) + " at instance " + i,
            "its checkpoint has " + text(stated.get(i)) + " there");
      }
    }
  }

  /** An auxiliary may forget its votes below the 1c that it has stored (Cheap Paxos). */
  private static long forgottenBelow(NodeRun run, DurableRecord.Checkpoint checkpoint) {
    return checkpoint.phase1c().filter(phase1c -> phase1c.configuration().isAuxiliary(run.node()))
        .map(phase1c -> phase1c.firstUndecided().number()).orElse(0L);
  }

  private static String text(Vote vote) {
    return vote == null ? "no vote" : vote.toString();
  }

  @Override
  public void queued(NodeRun from, NodeId to, Message message) {
    if (answers(message)) {
      Ballot ballot = ((RegisterMessage.Reply) message).ballot();
      Ballot before = decided.get(from.node());
      if (ballot.before(before)) {
        violated(
            from + " had answered in ballot " + before,
            "it then answered " + to + " with " + message.getClass().getSimpleName() + " in "
                + ballot);
      } else if (ballot != before && !(message instanceof RegisterMessage.LeadershipConfirmed)) {
        decided.put(from.node(), ballot);
      }
    }
  }

  @Override
  public void sentInBallot(NodeRun from, NodeId to, RegisterMessage message) {
    if (answers(message) && !(message instanceof RegisterMessage.LeadershipConfirmed)) {
      Ballot ballot = ((RegisterMessage.Reply) message).ballot();
      Acceptor acceptor = acceptor(from);
      Ballot known = answered.get(acceptor);
      if (known != ballot && (known == null || known.before(ballot))) {
        answered.put(acceptor, ballot);
      }
    }
  }

  private static boolean answers(Message message) {
    return message instanceof RegisterMessage.Reply && !(message instanceof RegisterMessage.Nack);
  }

  private Acceptor acceptor(NodeRun run) {
    if (lastAcceptor.node != run.node() || lastAcceptor.store != run.incarnation()) {
      lastAcceptor = new Acceptor(run.node(), run.incarnation());
    }
    return lastAcceptor;
  }

  private record Acceptor(NodeId node, Incarnation store) {}
}
