package io.synod.api.membership;

import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Changes the members while the service runs. Any member accepts a change: one that does not lead
 * asks the leader, and if that one fails, the next leader. Any thread may call; no method blocks.
 * Stages and progress messages arrive on the executor that the node was built with.
 */
public interface Membership {
  /** The members and their state, as far as this node knows. */
  CompletionStage<MembershipStatus> status();

  /** Shows what a change would do and whether it would be refused; changes nothing. */
  CompletionStage<ChangePlan> plan(Change change);

  /**
   * Changes the active configuration, as a compare-and-set on its era: new members catch up first,
   * then the log makes the next era, then the stage waits until that era is active. Repeating a
   * change that has been made gives the same answer. So does asking for members, quorums or a mode
   * that the cluster has already, but not removing or replacing a node that is no member. Without a
   * leader or a quorum the change is refused within seconds.
   *
   * <p>A node that is no member can request only its own {@link Change.Add}. It asks a member that
   * it knows, from {@code synod.members} or from its store. With TLS, its certificate must also
   * name a user with the role admin. Such a request waits for other changes to end, for up to
   * {@code synod.membership.timeout}.
   *
   * @param progress receives a sentence whenever the change has reached another step
   * @return {@link ChangeOutcome.Active} when the removed members may be stopped; any other
   *     outcome says that the configuration did not change, or that this is unknown
   */
  CompletionStage<ChangeOutcome> change(Change change, Consumer<String> progress);

  /**
   * As {@link #change(Change, Consumer)}, but refused unless {@code expected} is the active era.
   */
  CompletionStage<ChangeOutcome> change(Era expected, Change change, Consumer<String> progress);

  /**
   * Cancels all pending changes, no matter which node received the requests. A change can be
   * cancelled until it is proposed.
   */
  CompletionStage<Cancellation> cancel();

  /**
   * Stores a goal in the log, in place of the last one; {@link MemberGoal#NONE} ends it. The call
   * can be repeated. While there is a goal and a quorum answers, changes of who is an acceptor or a
   * learner are refused.
   *
   * @return completes when the goal is durable, which is before it is reached. Fails with an
   *     IllegalArgumentException if the goal is invalid. Fails with an IllegalStateException if
   *     this node keeps no replica, an upgrade is not finalized, or no quorum answers in time; in
   *     the last case the goal may still be stored
   */
  default CompletionStage<Void> want(MemberGoal goal) {
    return CompletableFuture.failedStage(new IllegalStateException("this node keeps no goal"));
  }

  /** The goal that this node has applied, and what the cluster waits for. */
  default CompletionStage<MemberGoal.Progress> goal() {
    return CompletableFuture.completedStage(
        new MemberGoal.Progress(MemberGoal.NONE, Optional.empty()));
  }

  /**
   * Transfers leadership to an acceptor or a proposer of the active era.
   *
   * @return the leader afterwards; fails with an IllegalArgumentException if {@code to} may not
   *     lead, and with an IllegalStateException if it does not lead in time
   */
  CompletionStage<NodeId> transferLeadership(NodeId to);
}
