package io.synod.reconfig.rules;

import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Which sets of acceptors can run the service. Only a quorum plugin knows sites, rows or weights,
 * so this is how goals and changes learn about them.
 */
public record QuorumShape(QuorumSystem system) {
  /** If there are more sets of acceptors, so many are drawn. */
  private static final int SETS = 1 << 10;

  /** Among equally many acceptors, a higher number survives more combinations of failures. */
  public long strength() {
    return sets().filter(some -> QuorumSystem.hasBothQuorums(system, some)).count();
  }

  /** Whether each quorum is one of {@code after}, with the successor in place of the other. */
  public boolean isKeptBy(QuorumSystem after, NodeId leaving, NodeId successor) {
    return sets().allMatch(some -> {
      boolean reads = system.isReadQuorum(some);
      boolean writes = system.isWriteQuorum(some);
      if (some.remove(leaving)) {
        some.add(successor);
      }
      return (!reads || after.isReadQuorum(some)) && (!writes || after.isWriteQuorum(some));
    });
  }

  /** Whether the two can take each other's place in every quorum, as those of one row can. */
  boolean areInterchangeable(NodeId one, NodeId other) {
    return sets().filter(some -> some.contains(one) && !some.contains(other)).allMatch(some -> {
      Set<NodeId> swapped = new TreeSet<>(some);
      swapped.remove(one);
      swapped.add(other);
      return QuorumTraits.kind(system, some) == QuorumTraits.kind(system, swapped);
    });
  }

  Stream<Set<NodeId>> sets() {
    int size = system.acceptors().size();
    LongStream sets = size <= Integer.numberOfTrailingZeros(SETS)
        ? LongStream.range(1, 1L << size) : new Random(size).longs(SETS);
    return sets.mapToObj(this::acceptors);
  }

  private Set<NodeId> acceptors(long bits) {
    List<NodeId> all = system.acceptors();
    return IntStream.range(0, all.size()).filter(i -> (bits >> i & 1) != 0).mapToObj(all::get)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
