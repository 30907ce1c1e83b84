package io.synod.reconfig.change;

import io.synod.api.membership.ChangeOutcome;
import io.synod.api.model.NodeId;
import java.util.Optional;

/** Who wants a change of configuration, as the {@link ReconfigurationCoordinator} sees it. */
public interface ChangeRequest {
  /** Why a change is made. It goes before those of earlier kinds, unless they are proposed. */
  enum Kind {
    /** Automation gives a vote back. */
    RESTORE,
    /** Automation takes a step towards the goal. */
    GOAL,
    /** An operator or a program has asked. */
    REQUESTED,
    /** Automation takes the vote of a failed acceptor; the service may depend on it. */
    SUSPEND;

    /** Whether it may bring other nodes, and so the members are asked before it is proposed. */
    boolean asksMembers() {
      return this == GOAL || this == REQUESTED;
    }
  }

  default Kind kind() {
    return Kind.REQUESTED;
  }

  /** Whether it makes an era even if nothing changes, so that requests for the last one fail. */
  default boolean needsEra() {
    return false;
  }

  /** Whether that node has received the request. It tries a new address of the leader. */
  default boolean comesFrom(NodeId node) {
    return false;
  }

  /** What the request waits for; empty if the change may continue. */
  default String waitsFor() {
    return "";
  }

  /**
   * Everything is prepared: whether the change may be proposed. After that it can no longer be
   * cancelled.
   */
  default boolean isWanted() {
    return true;
  }

  /** Instead of {@link #done}: another change goes first, and the request may be repeated. */
  default void postponed(String why) {
    done(new ChangeOutcome.NotLeader(Optional.empty()));
  }

  /** The last call; may happen before the coordinator returns. */
  void done(ChangeOutcome outcome);
}
