package io.synod.reconfig.rules;

import io.synod.api.election.LeaderSupport;
import io.synod.api.membership.ChangePlan;
import io.synod.api.model.Configuration;
import io.synod.api.model.IntersectionCheck;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Which failures of members a cluster with one configuration survives. {@code explain}, plans and
 * the status promise this, and the simulator checks it. Any thread.
 */
public final class Tolerance {
  /** Among more members, a search tries only {@link #SAMPLES} orders in which they fail. */
  private static final int EXHAUSTIVE = IntersectionCheck.LARGEST;
  /**
   * The limit of an exhaustive search if each set of failures needs the check of another
   * configuration.
   */
  private static final int EXHAUSTIVE_WITH_FAILOVER = 9;
  private static final int SAMPLES = 8;

  private final ConfigurationRules rules;
  private final Configuration configuration;
  private final QuorumSystem system;
  private final Failover failover;
  private final Optional<NodeId> fixedLeader;
  private final LeaderSupport support;
  private final boolean needsLease;

  Tolerance(ConfigurationRules rules, Configuration configuration) {
    this.rules = rules;
    this.configuration = configuration;
    this.system = rules.quorums().apply(configuration);
    this.failover = rules.failover(configuration);
    this.fixedLeader = rules.node().fixedLeader(configuration);
    this.support = LeaderSupport.of(same -> system, true).apply(configuration);
    this.needsLease = rules.node().needsLease() && !rules.contradictsElection(configuration);
  }

  /** What the loss of each site means. */
  public SiteTolerance sites() {
    return new SiteTolerance(this, configuration, system);
  }

  /** The members whose failure matters: those that vote or may lead. */
  public List<NodeId> members() {
    return Stream.of(fixedLeader.stream(), configuration.acceptors().stream(),
        configuration.ids().stream().filter(configuration::mayLead))
        .flatMap(ids -> ids).distinct().toList();
  }

  /**
   * Whether the service continues without {@code failed} under any leader, if need be after a
   * {@link Failover}.
   */
  public boolean survives(Set<NodeId> failed) {
    Set<NodeId> left = without(system.acceptors(), failed);
    if (!hasLeader(failed) || !system.isReadQuorum(left)) {
      return false;
    }
    boolean suspends = rules.node().automatic().contains(failover)
        && (failover == Failover.MASTER || system.isWriteQuorum(left));
    return QuorumTraits.keepTheLog(configuration, system, left)
        || suspends && QuorumTraits.fitWithout(rules.quorums(), configuration, failed);
  }

  /**
   * Whether a new leader could be elected in this configuration, and decide, without
   * {@code failed}.
   */
  public boolean decidesWithout(Set<NodeId> failed) {
    Set<NodeId> left = without(system.acceptors(), failed);
    return hasLeader(failed) && QuorumSystem.hasBothQuorums(system, left);
  }

  /**
   * Whether {@code leader}, which has finished phase 1, goes on without {@code failed}, although no
   * new leader could: the others are a write quorum, but no read quorum.
   */
  public boolean dependsOn(NodeId leader, Set<NodeId> failed) {
    Set<NodeId> left = without(system.acceptors(), failed);
    return !system.isReadQuorum(left) && system.isWriteQuorum(left) && !failed.contains(leader)
        && hasLeader(failed) && rules.node().readsOnce(configuration);
  }

  /** Whether only {@code leader} can go on with the acceptors that match {@code answers}. */
  public boolean dependsOn(NodeId leader, Predicate<NodeId> answers) {
    Set<NodeId> silent = new TreeSet<>(system.acceptors());
    silent.removeIf(answers);
    return dependsOn(leader, silent);
  }

  private boolean hasLeader(Set<NodeId> failed) {
    return fixedLeader.filter(failed::contains).isEmpty()
        && configuration.members().stream()
            .anyMatch(member -> member.role().leads() && !failed.contains(member.id()))
        && (!needsLease || support.leases(without(support.granters(), failed)));
  }

  private static Set<NodeId> without(Collection<NodeId> some, Set<NodeId> failed) {
    Set<NodeId> left = new TreeSet<>(some);
    left.removeAll(failed);
    return left;
  }

  /** A smallest set of members whose failure stops the service. */
  public List<NodeId> smallestLoss() {
    return smallestLoss(Collections.emptySet());
  }

  /** A smallest further loss that stops the service; empty if {@code failed} has stopped it. */
  public List<NodeId> smallestLoss(Set<NodeId> failed) {
    List<NodeId> alive = new ArrayList<>(members());
    alive.removeAll(failed);
    if (areTooMany(alive)) {
      List<NodeId> sampled = sample(new ArrayList<>(alive), failed);
      return failover == Failover.NONE && SiteTolerance.hasSites(configuration)
          ? smallestBySites(alive, sampled) : sampled;
    }
    Set<NodeId> lost = new TreeSet<>(failed);
    int size = 0;
    while (!addFatal(lost, alive, size)) { // without any member, nobody leads
      size++;
    }
    return List.copyOf(without(lost, failed));
  }

  /** A sample finds the losses that leave no leader, but may miss a quorum of few sites. */
  private List<NodeId> smallestBySites(List<NodeId> alive, List<NodeId> sampled) {
    return SmallestSet.breaking(
        configuration, alive, sampled, left -> QuorumSystem.hasBothQuorums(system, left));
  }

  private boolean areTooMany(List<NodeId> alive) {
    return alive.size() > (failover == Failover.NONE ? EXHAUSTIVE : EXHAUSTIVE_WITH_FAILOVER);
  }

  /**
   * Adds {@code more} of the candidates to {@code lost} if some choice of them stops the service.
   */
  private boolean addFatal(Set<NodeId> lost, List<NodeId> candidates, int more) {
    if (more == 0) {
      return !survives(lost);
    }
    for (int i = 0; i + more <= candidates.size(); i++) {
      lost.add(candidates.get(i));
      if (addFatal(lost, candidates.subList(i + 1, candidates.size()), more - 1)) {
        return true;
      }
      lost.remove(candidates.get(i));
    }
    return false;
  }

  /** Exact for quorums that only count acceptors; with others, a smaller loss may exist. */
  private List<NodeId> sample(List<NodeId> alive, Set<NodeId> failed) {
    Random random = new Random(alive.size());
    Set<NodeId> smallest = new TreeSet<>(alive);
    for (int i = 0; i < SAMPLES; i++) {
      Set<NodeId> lost = new TreeSet<>(members());
      for (NodeId id : alive) {
        lost.remove(id);
        if (survives(lost)) {
          lost.add(id);
        }
      }
      lost.removeAll(failed);
      smallest = lost.size() < smallest.size() ? lost : smallest;
      if (i == 0) {
        Collections.reverse(alive); // so both the processes and the acceptors have come last
      } else {
        Collections.shuffle(alive, random);
      }
    }
    return List.copyOf(smallest);
  }

  /** Whether fewer of {@link #members} have failed than the smallest loss has. */
  public boolean tolerates(Set<NodeId> failed) {
    List<NodeId> all = members();
    int count = (int) all.stream().filter(failed::contains).count();
    return areTooMany(all) ? count < smallestLoss().size()
        : IntStream.rangeClosed(0, count).noneMatch(size -> addFatal(new TreeSet<>(), all, size));
  }

  /** What may still fail while only the {@code available} members answer and have their votes. */
  public ChangePlan.FaultTolerance with(Predicate<NodeId> available, List<NodeId> confirming) {
    return with(available, List.of(), confirming, Optional.empty());
  }

  /**
   * What may still fail while the state machines of some replicas are {@code behind}. The loss of
   * the other replicas then stops the service. If all are behind, the cluster is only slow.
   *
   * @param leader the one that is in office, if there is one
   */
  public ChangePlan.FaultTolerance with(Predicate<NodeId> available, List<NodeId> behind,
      List<NodeId> confirming, Optional<NodeId> leader) {
    List<NodeId> silent = members().stream().filter(available.negate()).sorted().toList();
    Set<NodeId> failed = new TreeSet<>(silent);
    List<NodeId> loss = leader.filter(id -> dependsOn(id, failed)).map(List::of)
        .orElseGet(() -> smallestLoss(failed));
    List<NodeId> serving = members().stream().filter(configuration::mayLead).filter(available)
        .filter(id -> !behind.contains(id)).sorted().toList();
    loss = serving.isEmpty() || loss.size() <= serving.size() ? loss : serving;
    return new ChangePlan.FaultTolerance(configuration, loss.size() - 1, silent, loss, confirming,
        sites().losses(failed, leader));
  }
}
