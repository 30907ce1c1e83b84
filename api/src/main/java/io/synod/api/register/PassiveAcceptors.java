package io.synod.api.register;

import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The access of this node to passive acceptors; the runtime or the simulator implements it, and the
 * core calls it on the loop. Messages to passive acceptors go there.
 */
public interface PassiveAcceptors {
  /** For nodes without passive acceptors. */
  PassiveAcceptors NONE = new PassiveAcceptors() {
    @Override
    public void members(List<Member> known) {}

    @Override
    public void durablePrefix(InstanceId atAll, InstanceId atMost) {}
  };

  /**
   * The reason why this node may not use such a member: its address is invalid, or the
   * node's configuration file does not allow the place. Empty if it may.
   */
  default Optional<String> refused(Member member) {
    return Optional.empty();
  }

  /**
   * The reason why the last access to that passive acceptor has failed; empty if it has worked. A
   * write that has failed is reported until another one works.
   */
  default Optional<String> failure(NodeId id) {
    return Optional.empty();
  }

  /**
   * Sets the id of the node's cluster, and the stores that it knows to belong to this cluster. The
   * node must not use a passive acceptor of another one. Called before {@link #members}, and again
   * later.
   */
  default void cluster(ClusterId id, List<Incarnation> stores) {}

  /**
   * Sets the members of the change that this node prepares as the leader; empty when it has ended.
   * Passive acceptors among them should be ready for votes before they answer. Called before
   * {@link #members}.
   */
  default void invited(Set<NodeId> members) {}

  /** Sets the passive acceptors that the node must reach from now on, in the order of ids. */
  void members(List<Member> known);

  /**
   * The durable decided prefix of the processes that keep the state machine: {@code atAll} is on
   * disk at all of them for which votes are kept, {@code atMost} at most of them.
   */
  void durablePrefix(InstanceId atAll, InstanceId atMost);

  /**
   * The decided prefix that is on the disk of this process. A call of {@link #durablePrefix}
   * follows, with which it takes effect at the latest.
   */
  default void ownPrefix(InstanceId upTo) {}

  /**
   * The decided prefix that is on the disks of this process and of all others that may lead and
   * keep up. An acceptor with too many votes may delete them up to there. A call of
   * {@link #durablePrefix} follows, with which it takes effect at the latest.
   */
  default void presentPrefix(InstanceId upTo) {}

  /**
   * How many bytes the undecided values may have, so that each passive acceptor can store all of
   * them when it is needed.
   */
  default long room() {
    return Long.MAX_VALUE;
  }
}
