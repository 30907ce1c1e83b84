package io.synod.replication.verify;

import io.synod.api.model.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Divides the replicas into those that are like this one, and those that differ. No hash says which
 * side is right, so a side counts as wrong only if it has fewer <em>voters</em>: replicas that vote
 * or may lead, or did so earlier. Learners do not count, because a goal adds any number of them.
 */
record Sides(Set<NodeId> voters, Set<NodeId> differing, Predicate<NodeId> answers) {
  /** Why no change may keep only those replicas, and give these newcomers a vote. */
  Optional<String> objection(NodeId self, Collection<NodeId> staying, List<NodeId> newcomers) {
    if (differing.isEmpty()) {
      return Optional.empty();
    }
    List<NodeId> wrong = newcomers.stream()
        .filter(id -> differing.contains(id) != isOutnumbered()).toList();
    String difference = "the results or states of " + differing + " differ from those of " + self;
    if (!wrong.isEmpty()) {
      return Optional.of(difference + ", so " + wrong + " may compute another state than clients"
          + " know, and must not get a vote");
    }
    return losesSide(staying, false) || losesSide(staying, true) ? Optional.of(difference
        + ", and the change would remove the last replicas of a state that may be the right one")
        : Optional.empty();
  }

  /** A side that has failed as a whole must not stop the repair of the cluster. */
  private boolean losesSide(Collection<NodeId> staying, boolean differs) {
    Predicate<NodeId> holdsIt = answers.and(id -> differing.contains(id) == differs);
    return count(differs) >= count(!differs) && voters.stream().anyMatch(holdsIt)
        && staying.stream().noneMatch(holdsIt);
  }

  private boolean isOutnumbered() {
    return count(false) < count(true);
  }

  /** Whether most voters are like this replica. */
  boolean isConfirmed() {
    return count(false) > count(true);
  }

  private long count(boolean differs) {
    return voters.stream().filter(id -> differing.contains(id) == differs).count();
  }
}
