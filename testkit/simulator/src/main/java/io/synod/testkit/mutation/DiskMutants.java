package io.synod.testkit.mutation;

import io.synod.api.consensus.ForwardingConsensus;
import io.synod.api.effect.Effects;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.BallotStarted;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.model.Ballot;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.Checkpoint;
import io.synod.api.storage.DurableRecord.DecidedUpTo;
import io.synod.api.storage.DurableRecord.Learned;
import io.synod.api.storage.DurableRecord.Promised;
import io.synod.api.storage.DurableRecord.Voted;
import io.synod.testkit.decorator.ForwardingEffects;
import io.synod.testkit.simulator.ForwardingProcess;
import io.synod.testkit.simulator.NodeParts;
import io.synod.testkit.simulator.NodeProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;

/** Mutants that break rules about what must be on disk, when, and what is read back. */
final class DiskMutants {
  private DiskMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant(
            "promise-before-force", "a 1b is sent before its promise is on disk",
            "store, then ackREAD (D fig. 12)",
            parts -> parts.effects(MutationPoints.unforced(Promise.class::isInstance))),
        new Mutant(
            "vote-before-force", "a 2b is sent before its votes are on disk",
            "store, then ackWRITE (D fig. 12)",
            parts -> parts.effects(MutationPoints.unforced(Accepted.class::isInstance))),
        new Mutant(
            "stored-before-force", "a 1c is acknowledged before it is on disk",
            "a 1c is stored in one durable step (P Phase1c)",
            parts -> parts.effects(MutationPoints.unforced(BallotStarted.class::isInstance))),
        new Mutant(
            "promise-not-recorded", "a promise is answered and never written",
            "store, then ackREAD (D fig. 12)",
            parts ->
            parts.effects(MutationPoints.persisted(r -> r instanceof Promised ? null : r))),
        new Mutant(
            "promise-forgotten", "a restarted node has forgotten its last promises",
            "a promise survives a crash (D fig. 12, P PAccInv)",
            parts -> parts.process(MutationPoints.recovered(DiskMutants::withoutPromise))),
        new Mutant(
            "votes-forgotten", "a restarted node has forgotten its votes",
            "a vote survives a crash (D fig. 12, P P1bInv)",
            parts -> parts.process(MutationPoints.recovered(r -> r instanceof Voted ? null : r))),
        new Mutant(
            "checkpoint-without-votes", "a checkpoint leaves out votes that are not decided",
            "a checkpoint contains everything that the records before it say",
            parts -> parts.effects(MutationPoints.persisted(DiskMutants::withoutVotes))),
        new Mutant(
            "lying-disk", "a crash loses the last record, although it was fsynced",
            "fsynced data is not lost",
            parts -> forgetful(parts, size -> size - 1)),
        new Mutant(
            "truncating-recovery", "a node drops a damaged record in the middle of the journal"
                + " and everything after it",
            "only a torn tail may be cut",
            parts -> forgetful(parts, size -> parts.context().random().nextInt(size + 1))),
        new Mutant(
            "decision-not-recorded",
            "a decision that differs from the acceptor's own vote is not written",
            "a replay restores the decided value, not the value voted for",
            parts -> parts.effects(MutationPoints.persisted(r -> r instanceof Learned ? null : r))),
        new Mutant(
            "mark-too-high", "the watermark on disk marks one instance too many as decided",
            "only chosen values are decided (D fig. 13)",
            parts -> parts.effects(MutationPoints.persisted(DiskMutants::oneTooHigh))),
        new Mutant(
            "ballot-used-again", "a restarted proposer uses its earlier ballots again",
            "a proposer uses a ballot only after its own promise of it is on disk (P: a ballot"
                + " has one owner)",
            DiskMutants::anew));
  }

  /**
   * The node uses a ballot before its own promise of it is on disk, and ignores this promise after
   * a restart.
   */
  private static NodeParts anew(NodeParts parts) {
    NodeId self = parts.context().self();
    return parts
        .effects(effects -> new AskAllAtOnce(effects, parts.context()))
        .consensus(consensus -> new ForwardingConsensus(consensus) {
          @Override
          public void onBallotSeen(Ballot seen) {
            if (!seen.proposer().equals(self)) {
              inner.onBallotSeen(seen);
            }
          }
        });
  }

  private static DurableRecord withoutPromise(DurableRecord record) {
    return record instanceof Promised ? null : record;
  }

  private static DurableRecord withoutVotes(DurableRecord record) {
    return record instanceof Checkpoint c ? withoutVotes(c) : record;
  }

  /** The checkpoint that the node would have written if its acceptor had never voted. */
  static Checkpoint withoutVotes(Checkpoint c) {
    return new Checkpoint(
        c.epoch(), c.admitted(), c.seenStores(), c.promised(), c.phase1c(), c.firstVote(),
        c.decidedBelow(), c.adopted(), c.eras(), c.highestDecidedBallot(), c.decided(), List.of());
  }

  private static DurableRecord oneTooHigh(DurableRecord record) {
    return record instanceof DecidedUpTo mark ? new DecidedUpTo(mark.upTo().next()) : record;
  }

  private static NodeParts forgetful(NodeParts parts, IntUnaryOperator kept) {
    return parts.process(process -> new Forgetful(process, kept));
  }

  /** Replays only some of the records that follow the last checkpoint. */
  private static final class Forgetful extends ForwardingProcess {
    private final IntUnaryOperator kept;
    private final List<DurableRecord> tail = new ArrayList<>();

    Forgetful(NodeProcess inner, IntUnaryOperator kept) {
      super(inner);
      this.kept = kept;
    }

    @Override
    public void recover(DurableRecord record) {
      tail.add(record);
      if (record instanceof Checkpoint) {
        tail.forEach(inner::recover);
        tail.clear();
      }
    }

    @Override
    public void start(boolean freshStore) {
      if (!tail.isEmpty()) {
        tail.subList(0, kept.applyAsInt(tail.size())).forEach(inner::recover);
      }
      inner.start(freshStore);
    }
  }

  /** Sends a 1a to all acceptors at the same time, including its own. */
  private static final class AskAllAtOnce extends ForwardingEffects {
    private final NodeContext context;
    private Ballot asked = Ballot.BOTTOM;

    AskAllAtOnce(Effects inner, NodeContext context) {
      super(inner);
      this.context = context;
    }

    @Override
    public void sendNow(NodeId to, Message message) {
      inner.sendNow(to, message);
      if (message instanceof Prepare prepare && asked.before(prepare.ballot())) {
        asked = prepare.ballot();
        for (NodeId other : context.initialConfiguration().acceptors()) {
          if (!other.equals(context.self())) {
            inner.sendNow(other, message);
          }
        }
      }
    }
  }
}
