package io.synod.quorum;

import io.synod.api.model.IntersectionCheck.DisjointPair;
import io.synod.api.model.NodeId;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/** Every set that contains one of the listed sets is a quorum. */
final class ListedQuorums extends AbstractQuorumSystem {
  private final List<SortedSet<NodeId>> reads;
  private final List<SortedSet<NodeId>> writes;
  private final List<int[]> positions;
  private final BitSet[] readBits;
  private final BitSet[] writeBits;

  ListedQuorums(
      List<NodeId> acceptors, List<SortedSet<NodeId>> reads, List<SortedSet<NodeId>> writes) {
    super(acceptors);
    this.reads = List.copyOf(reads);
    this.writes = List.copyOf(writes);
    this.positions = writes.stream()
        .map(set -> set.stream().mapToInt(acceptors::indexOf).toArray()).toList();
    this.readBits = reads.stream().map(this::bits).toArray(BitSet[]::new);
    this.writeBits = writes.stream().map(this::bits).toArray(BitSet[]::new);
  }

  private BitSet bits(Set<NodeId> some) {
    BitSet bits = new BitSet();
    for (int i = 0; i < acceptors().size(); i++) {
      bits.set(i, some.contains(acceptors().get(i)));
    }
    return bits;
  }

  /** With bits, because a plan compares each set of acceptors with hundreds of listed ones. */
  private boolean containsOneOf(BitSet[] listed, Set<NodeId> some) {
    BitSet absent = bits(some);
    absent.flip(0, acceptors().size());
    for (BitSet set : listed) {
      if (!set.intersects(absent)) {
        return true;
      }
    }
    return false;
  }

  /** It is enough to compare the listed sets, because each quorum contains one of them. */
  Optional<DisjointPair> disjoint() {
    for (SortedSet<NodeId> read : reads) {
      for (SortedSet<NodeId> write : writes) {
        if (Collections.disjoint(read, write)) {
          return Optional.of(new DisjointPair(List.copyOf(read), List.copyOf(write)));
        }
      }
    }
    return Optional.empty();
  }

  @Override
  public boolean isReadQuorum(Set<NodeId> answered) {
    return containsOneOf(readBits, answered);
  }

  @Override
  public boolean isWriteQuorum(Set<NodeId> voted) {
    return containsOneOf(writeBits, voted);
  }

  @Override
  boolean hasReached(long[] reached, long mark) {
    for (int[] set : positions) {
      if (allReached(reached, mark, set)) {
        return true;
      }
    }
    return false;
  }

  private static boolean allReached(long[] reached, long mark, int[] set) {
    for (int position : set) {
      if (reached[position] < mark) {
        return false;
      }
    }
    return true;
  }

  @Override
  public String toString() {
    return reads + " read, " + writes + " write, of " + acceptors();
  }
}
