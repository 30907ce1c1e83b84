package io.synod.quorum;

import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The thresholds of Deconstructing Paxos, figure 15. R is the set of acceptors known to have
 * recovered when an attempt begins. A quorum of the attempt is any max(nf + 1, n - nf - |R|) of the
 * other acceptors that answer after it began.
 *
 * <p>Two such quorums need not intersect. But of any two attempts, an acceptor that answered both
 * kept its memory in between. Proof: let C be all acceptors that have recovered when the later
 * attempt begins; they no longer answer. None of the earlier quorum is in its R, so at most |C| -
 * |R| of it are in C. Therefore at least n - nf - |C| of the n - |C| acceptors outside C answered
 * the earlier attempt, and at most nf of them did not. The later quorum has nf + 1 acceptors
 * outside C, so at least one of them answered both.
 *
 * <p>The proof does not limit the number of crashes: after too many crashes there is no quorum, and
 * nothing more is decided. It does need answers that were given after the attempt began, because an
 * acceptor that answered before may be in C. Therefore attempts are repeated when an acceptor
 * recovers.
 */
final class DisklessQuorums extends AbstractQuorumSystem {
  private final int crashes;
  private final Set<NodeId> recovered;
  private final int needed;

  DisklessQuorums(List<NodeId> acceptors, int crashes, Set<NodeId> recovered) {
    super(acceptors);
    this.crashes = crashes;
    this.recovered = new TreeSet<>(recovered);
    this.recovered.retainAll(acceptors);
    this.needed = Math.max(crashes + 1, acceptors.size() - crashes - this.recovered.size());
  }

  /**
   * Returns this system if as many answers are needed as before, because repeating the attempt
   * would not help.
   */
  @Override
  public QuorumSystem excluding(Set<NodeId> lost) {
    Set<NodeId> all = new TreeSet<>(recovered);
    all.addAll(lost);
    DisklessQuorums next = new DisklessQuorums(acceptors(), crashes, all);
    return next.needed < needed ? next : this;
  }

  /** @deprecated For plugins of a82f4a2 that wrap these quorums. */
  @Deprecated
  @Override
  public QuorumSystem without(Set<NodeId> lost) {
    return excluding(lost);
  }

  @Override
  public boolean expectsLostVotes() {
    return true;
  }

  @Override
  public boolean isReadQuorum(Set<NodeId> answered) {
    Set<NodeId> counting = new TreeSet<>(answered);
    counting.removeAll(recovered);
    return AcceptorLists.countIn(acceptors(), counting) >= needed;
  }

  @Override
  public boolean isWriteQuorum(Set<NodeId> voted) {
    return isReadQuorum(voted);
  }

  @Override
  boolean hasReached(long[] reached, long mark) {
    int count = 0;
    for (int i = 0; i < reached.length; i++) {
      if (reached[i] >= mark && !recovered.contains(acceptors().get(i))) {
        count++;
      }
    }
    return count >= needed;
  }

  @Override
  public String toString() {
    return "any " + needed + " of " + acceptors()
        + (recovered.isEmpty() ? "" : " but " + recovered);
  }
}
