package io.synod.quorum;

import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Computes how many acceptors may fail: progress needs a read quorum and a write quorum among the
 * remaining ones. Tries sets of growing size; a dozen acceptors take a millisecond. Pure.
 */
public final class ToleratedFailures {
  private final QuorumSystem system;
  private final List<NodeId> alive;

  private ToleratedFailures(QuorumSystem system, Set<NodeId> failed) {
    this.system = system;
    this.alive = new ArrayList<>(system.acceptors());
    this.alive.removeAll(failed);
  }

  /**
   * A smallest set of acceptors whose failure stops progress, the first one in the order of ids.
   *
   * @param failed acceptors that have failed already
   * @return empty if there is no progress already
   */
  public static List<NodeId> smallestLoss(QuorumSystem system, Set<NodeId> failed) {
    return new ToleratedFailures(system, failed).search();
  }

  /**
   * The number of further acceptors that may fail, whichever they are, without stopping progress;
   * -1 if there is no progress now.
   */
  public static int tolerates(QuorumSystem system, Set<NodeId> failed) {
    return smallestLoss(system, failed).size() - 1;
  }

  private List<NodeId> search() {
    Set<NodeId> left = new TreeSet<>(alive);
    for (int size = 0; size <= alive.size(); size++) {
      Optional<List<NodeId>> found = lose(left, 0, size);
      if (found.isPresent()) {
        return found.get();
      }
    }
    throw new IllegalArgumentException("not even all acceptors are a quorum: " + system);
  }

  /** Removes {@code more} acceptors from {@code left}, starting at position {@code from}. */
  private Optional<List<NodeId>> lose(Set<NodeId> left, int from, int more) {
    if (more == 0) {
      boolean progress = QuorumSystem.hasBothQuorums(system, left);
      return progress ? Optional.empty() : Optional.of(lost(left));
    }
    for (int i = from; i <= alive.size() - more; i++) {
      left.remove(alive.get(i));
      Optional<List<NodeId>> found = lose(left, i + 1, more - 1);
      left.add(alive.get(i));
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  private List<NodeId> lost(Set<NodeId> left) {
    return alive.stream().filter(id -> !left.contains(id)).toList();
  }
}
