package io.synod.quorum;

import io.synod.api.model.NodeId;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * "At least so many of these", where each is an acceptor or another threshold. Acceptors are named
 * by their positions in the list of the quorum system. Immutable; its checks allocate nothing.
 */
final class Threshold {
  private final int needed;
  private final int[] acceptors;
  private final Threshold[] parts;

  private Threshold(int needed, int[] acceptors, Threshold[] parts) {
    this.needed = needed;
    this.acceptors = acceptors;
    this.parts = parts;
  }

  static Threshold ofAcceptors(int needed, IntStream positions) {
    return new Threshold(needed, positions.toArray(), new Threshold[0]);
  }

  static Threshold ofParts(int needed, List<Threshold> parts) {
    return new Threshold(needed, new int[0], parts.toArray(Threshold[]::new));
  }

  /**
   * Holds for exactly the sets that meet every set for which this one holds. Of n things, any k and
   * any n - k + 1 have one in common, and fewer can avoid some k. The same goes for each part.
   */
  Threshold dual() {
    return new Threshold(acceptors.length + parts.length - needed + 1, acceptors,
        Stream.of(parts).map(Threshold::dual).toArray(Threshold[]::new));
  }

  boolean holds(List<NodeId> all, Set<NodeId> some) {
    int count = 0;
    for (int acceptor : acceptors) {
      count += some.contains(all.get(acceptor)) ? 1 : 0;
    }
    for (Threshold part : parts) {
      count += part.holds(all, some) ? 1 : 0;
    }
    return count >= needed;
  }

  /** Whether it holds for the acceptors that have reached {@code mark}. */
  boolean holds(long[] reached, long mark) {
    int count = 0;
    for (int acceptor : acceptors) {
      count += reached[acceptor] >= mark ? 1 : 0;
    }
    for (Threshold part : parts) {
      count += part.holds(reached, mark) ? 1 : 0;
    }
    return count >= needed;
  }

  String text(List<NodeId> all) {
    return needed + " of " + Stream.concat(IntStream.of(acceptors).mapToObj(all::get),
        Stream.of(parts).map(part -> part.text(all))).toList();
  }
}
