package io.synod.api.model;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Says which sets of acceptors are read quorums and which are write quorums. Every read quorum
 * shares an acceptor with every write quorum (Lynch; Lampson). All other classes ask this one
 * instead of counting acceptors. Pure and immutable.
 */
public interface QuorumSystem {
  /** The acceptors of the configuration, in the order of their ids. */
  List<NodeId> acceptors();

  /** Whether the acceptors in {@code answered} include a read quorum (phase 1). */
  boolean isReadQuorum(Set<NodeId> answered);

  /** Whether the acceptors in {@code voted} include a write quorum (phase 2, stored 1c). */
  boolean isWriteQuorum(Set<NodeId> voted);

  /** Whether these acceptors include both kinds of quorum, as a new leader needs them. */
  static boolean hasBothQuorums(QuorumSystem system, Set<NodeId> some) {
    return system.isReadQuorum(some) && system.isWriteQuorum(some);
  }

  /**
   * The quorums of an attempt that begins now, when these acceptors are known to have lost their
   * memory and no longer answer (variant {@code diskless}; R of Deconstructing Paxos, figure 15).
   * Only answers to messages of this attempt count. Most systems need as many answers as before and
   * return themselves; callers compare by identity.
   */
  default QuorumSystem excluding(Set<NodeId> recovered) {
    return without(recovered);
  }

  /**
   * The greatest watermark that a write quorum has reached. {@code reached[i]} belongs to
   * {@code acceptors().get(i)}. The leader calls this for each 2b, therefore the plain numbers. A
   * system that is used under high load replaces this method by one that creates no objects.
   */
  default long quorumWatermark(long[] reached) {
    return reachedByWriteQuorum(reached);
  }

  /**
   * Whether these quorums are made for auxiliaries, as those of Cheap Paxos are. Where Synod
   * chooses the roles, as in {@code members variant}, it then makes a minority of the acceptors
   * auxiliaries, and the leader takes the vote from failed main acceptors even while there is no
   * auxiliary. Other quorums may have auxiliaries too, if an operator names them.
   */
  default boolean expectsAuxiliaries() {
    return false;
  }

  /**
   * Whether these quorums are made for acceptors that lose their votes in a crash. Synod then
   * refuses a stable register and a durable storage, and the leader gives a restarted acceptor a
   * new vote by itself ({@code synod.diskless.auto-rejoin}).
   */
  default boolean expectsLostVotes() {
    return false;
  }

  /** @deprecated Use {@link #quorumWatermark}. */
  @Deprecated
  default long reachedByWriteQuorum(long[] reached) {
    long best = Long.MIN_VALUE;
    for (long mark : reached) {
      Set<NodeId> voted = new HashSet<>();
      for (int i = 0; i < reached.length; i++) {
        if (reached[i] >= mark) {
          voted.add(acceptors().get(i));
        }
      }
      if (mark > best && isWriteQuorum(voted)) {
        best = mark;
      }
    }
    return best;
  }

  /** @deprecated Implement {@link #excluding}. */
  @Deprecated
  default QuorumSystem without(Set<NodeId> recovered) {
    return this;
  }
}
