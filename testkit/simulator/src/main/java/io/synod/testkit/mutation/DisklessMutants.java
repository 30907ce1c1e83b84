package io.synod.testkit.mutation;

import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.register.ForwardingAcceptor;
import io.synod.api.register.LocalAcceptor;
import io.synod.quorum.ToleratedFailures;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Mutants of acceptors without stable storage (Deconstructing Paxos, §6.1). */
final class DisklessMutants {
  private DisklessMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant(
            "nf-plus-one-at-once", "nf + 1 answers are enough, even if no acceptor has recovered",
            "max(nf + 1, n - nf - |R|) answers (D fig. 15)",
            parts -> parts.quorum(inner -> new Counting(inner, inner.acceptors().size())))
            .in("diskless"),
        new Mutant(
            "not-started-over", "R grows: fewer answers suffice, and earlier ones still count",
            "an attempt starts over when R has grown (D fig. 15)",
            parts -> parts.quorum(inner -> new Counting(inner, 0))).in("diskless"),
        new Mutant(
            "recovered-answers", "an acceptor that has lost its memory answers as before",
            "a recovered process takes no further part (D fig. 15)",
            parts -> parts.acceptor((context, inner) -> new AlwaysFirstStore(inner)))
            .in("diskless"));
  }

  /**
   * Never changes to another quorum system; recovered acceptors only reduce the number of answers
   * needed.
   */
  private static final class Counting implements QuorumSystem {
    private final QuorumSystem inner;
    private final int crashes;
    private final Set<NodeId> recovered = new TreeSet<>();
    private final int assumed;

    /** Assumes from the start that this many acceptors have recovered. */
    Counting(QuorumSystem inner, int assumed) {
      this.inner = inner;
      this.assumed = assumed;
      this.crashes = ToleratedFailures.tolerates(inner, Set.of());
    }

    private int needed() {
      int lost = Math.max(assumed, recovered.size());
      return Math.max(crashes + 1, acceptors().size() - crashes - lost);
    }

    @Override
    public boolean expectsLostVotes() {
      return inner.expectsLostVotes();
    }

    @Override
    public List<NodeId> acceptors() {
      return inner.acceptors();
    }

    @Override
    public QuorumSystem excluding(Set<NodeId> lost) {
      recovered.addAll(lost);
      return this;
    }

    @Override
    public boolean isReadQuorum(Set<NodeId> answered) {
      return acceptors().stream().filter(answered::contains).count() >= needed();
    }

    @Override
    public boolean isWriteQuorum(Set<NodeId> voted) {
      return isReadQuorum(voted);
    }

    @Override
    public long quorumWatermark(long[] reached) {
      long[] sorted = reached.clone();
      Arrays.sort(sorted);
      return sorted[sorted.length - needed()];
    }
  }

  /** Treats every store as the first one under its id. */
  private static final class AlwaysFirstStore extends ForwardingAcceptor {
    AlwaysFirstStore(LocalAcceptor inner) {
      super(inner);
      inner.confirmFirstStore(true);
    }
  }
}
