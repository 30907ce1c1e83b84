package io.synod.quorum;

import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Which failures of members a cluster survives. {@code synod explain} promises this, and the
 * simulator checks it.
 *
 * @param fixedLeader the only node that may lead, if the election has one
 * @param leaderLease whether a majority of the processes must grant the leadership
 * @param master whether a configuration master removes acceptors that do not answer
 */
public record Tolerance(Optional<NodeId> fixedLeader, boolean leaderLease, boolean master) {
  private static final String ALL = "all";

  /** Vertical Paxos: all acceptors vote, and a failed one is removed from the configuration. */
  public boolean removesFailedAcceptors(Configuration configuration) {
    return master && configuration.quorum().equals(ALL);
  }

  /**
   * A smallest set of members whose failure stops progress: of acceptors, or of processes, because
   * one process must lead and, with a leader lease, a majority of the processes must grant it.
   */
  public List<NodeId> smallestLoss(Configuration configuration, QuorumSystem quorums) {
    if (fixedLeader.isPresent()) {
      return List.of(fixedLeader.get());
    } else if (removesFailedAcceptors(configuration)) {
      return quorums.acceptors();
    }
    List<NodeId> voters = ToleratedFailures.smallestLoss(quorums, new TreeSet<>());
    int needed = fatalLossOfLeaders(configuration);
    return needed < voters.size() ? leaders(configuration).subList(0, needed) : voters;
  }

  private static List<NodeId> leaders(Configuration configuration) {
    return configuration.ids().stream().filter(configuration::mayLead).toList();
  }

  private int fatalLossOfLeaders(Configuration configuration) {
    int all = leaders(configuration).size();
    return leaderLease && !configuration.passive().isEmpty() ? (all + 1) / 2 : all;
  }

  /** Whether this configuration has its quorums and enough processes without exactly these. */
  public boolean survives(Configuration configuration, QuorumSystem quorums, Set<NodeId> failed) {
    return ToleratedFailures.tolerates(quorums, failed) >= 0
        && failed.stream().filter(configuration::mayLead).count()
            < fatalLossOfLeaders(configuration);
  }

  /**
   * The same for acceptors only, if those are {@code silent} already. The plan of a change shows
   * this for the running cluster.
   */
  public List<NodeId> smallestFurtherLoss(
      Configuration configuration, QuorumSystem quorums, Set<NodeId> silent) {
    if (fixedLeader.isPresent() && ToleratedFailures.tolerates(quorums, silent) >= 0) {
      return List.of(fixedLeader.get());
    }
    return silent.isEmpty() && removesFailedAcceptors(configuration) ? configuration.acceptors()
        : ToleratedFailures.smallestLoss(quorums, silent);
  }

  /** Whether fewer members that vote or may lead have failed than the smallest loss has. */
  public boolean tolerates(Configuration configuration, QuorumSystem quorums, Set<NodeId> failed) {
    long needed = failed.stream()
        .filter(id -> quorums.acceptors().contains(id) || configuration.mayLead(id)).count();
    return needed < smallestLoss(configuration, quorums).size();
  }
}
