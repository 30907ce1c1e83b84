package io.synod.api.register;

import io.synod.api.event.AcceptorEvent;
import io.synod.api.message.RegisterMessage.Request;
import io.synod.api.model.Ballot;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Value;
import io.synod.api.storage.DurableRecord;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * This node's own acceptor, for the layers above it. Loop thread only. It persists its promises and
 * votes before an answer is sent; no other class writes its records.
 */
public interface LocalAcceptor {
  /** Replays a record, in order, before any other call. Ignores records of other layers. */
  void recover(DurableRecord record);

  /**
   * Says whether the store is known to be the first under its id. Until it is, the store has no
   * vote in a configuration that names its members without a store. Each answer contains the store,
   * and quorums count it.
   */
  void confirmFirstStore(boolean first);

  /** A proposer's request; answered by {@code Effects.sendAfterSync} to {@code from}. */
  void onRequest(NodeId from, Request request);

  /**
   * Whether it has answered a proposer since the start, other than with a refusal. Each such answer
   * may count in a quorum.
   */
  boolean hasAnswered();

  /** The highest promised ballot. */
  Ballot promised();

  /**
   * The 1c that it stored last, without its safe values. It votes only in the ballot of this 1c.
   */
  Optional<Phase1c> currentBallot();

  /** Its vote at that instance if it was given in {@code ballot}, otherwise null. */
  Value voteIn(Ballot ballot, InstanceId instance);

  /** Its vote at that instance in any ballot, or null; used when replaying. */
  Value vote(InstanceId instance);

  /**
   * Its vote for the highest instance up to which it has voted in its current ballot without a gap;
   * null if everything up to there is decided.
   */
  Value newest();

  /**
   * All instances ≤ upTo are decided, and the log or a snapshot has their values, so their votes
   * may be deleted.
   */
  void discardVotesUpTo(InstanceId upTo);

  /** Whether it holds a vote. */
  default boolean hasVotes() {
    return false;
  }

  /**
   * For an auxiliary, which keeps no log: all instances ≤ upTo are decided and in the logs of the
   * main acceptors, so their votes may be deleted. Persists nothing; the next checkpoint does.
   *
   * @return whether a vote was deleted
   */
  default boolean forgetVotesUpTo(InstanceId upTo) {
    return false;
  }

  /** Sets the receiver of the events, once. */
  void onEvent(Consumer<AcceptorEvent> receiver);

  /**
   * Whether it has stored a 1c whose configuration names exactly this store. It then votes, even if
   * an earlier store of the same node was lost.
   */
  boolean isVoter();

  /**
   * Makes a checkpoint from the acceptor's state and {@code context}. It replaces all earlier
   * records: after {@link #recover} of it alone, the acceptor has the same promise, 1c, era and
   * marks, and the same votes after {@code context.decided()}.
   */
  DurableRecord.Checkpoint checkpoint(CheckpointContext context);

  /** The parts of a checkpoint that other layers provide; see {@link DurableRecord.Checkpoint}. */
  record CheckpointContext(
      long epoch, boolean admitted, Map<NodeId, Incarnation> seenStores, KnownConfigurations eras,
      Ballot highestDecidedBallot, InstanceId decided) {}
}
