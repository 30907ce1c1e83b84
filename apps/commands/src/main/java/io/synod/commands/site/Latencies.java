package io.synod.commands.site;

import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.quorum.Distances;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Predicts for how long a command waits for the network while all members work: one round trip from
 * its node to the leader, and one from there to the nearest write quorum. Disks come on top. For
 * one thread.
 */
public final class Latencies {
  private final Configuration members;
  private final QuorumSystem quorums;
  private final Distances distances;
  private final Map<NodeId, String> siteOf = new HashMap<>();
  private final List<String> sites;
  private final Map<NodeId, Optional<Duration>> atLeader = new HashMap<>();

  public Latencies(Configuration members, QuorumSystem quorums, Distances distances) {
    this.members = members;
    this.quorums = quorums;
    this.distances = distances;
    members.members().forEach(each -> each.site().ifPresent(site -> siteOf.put(each.id(), site)));
    this.sites = members.learners().stream().flatMap(id -> siteOf(id).stream()).distinct().sorted()
        .toList();
  }

  public Configuration members() {
    return members;
  }

  QuorumSystem quorums() {
    return quorums;
  }

  /** The sites at which commands can be submitted. */
  public List<String> sites() {
    return sites;
  }

  /**
   * The latency of a command from {@code site}: at the leader if that is there, or else at another
   * node. Empty if it is unknown.
   */
  public Optional<Duration> from(String site, NodeId leader) {
    Optional<Duration> toLeader = siteOf(leader).flatMap(
        its -> its.equals(site) ? Optional.of(Duration.ZERO) : distances.between(its, site));
    return atLeader.computeIfAbsent(leader, this::toDecide)
        .flatMap(there -> toLeader.map(there::plus));
  }

  private Optional<Duration> toDecide(NodeId leader) {
    Optional<Duration> read = members.mode().equals(Optional.of(ConsensusMode.CLASSIC))
        ? toNearest(quorums::isReadQuorum, leader) : Optional.of(Duration.ZERO);
    return toNearest(quorums::isWriteQuorum, leader).flatMap(write -> read.map(write::plus));
  }

  /** The main acceptors, from the nearest one on. Auxiliaries do not vote while these work. */
  List<NodeId> acceptorsFrom(NodeId leader) {
    return members.acceptors().stream().filter(id -> !members.isAuxiliary(id))
        .sorted(Comparator.comparing((NodeId id) -> between(leader, id).isEmpty())
            .thenComparing(id -> between(leader, id).orElse(Duration.ZERO))
            .thenComparing(id -> !id.equals(leader))).toList();
  }

  /** The main acceptors that answer no later than the last one that a write needs. */
  List<NodeId> acceptorsInReach(NodeId leader) {
    Optional<Duration> reach = toNearest(quorums::isWriteQuorum, leader);
    return acceptorsFrom(leader).stream().filter(id -> reach.isEmpty()
        || between(leader, id).filter(time -> time.compareTo(reach.get()) <= 0).isPresent())
        .toList();
  }

  private Optional<Duration> toNearest(Predicate<Set<NodeId>> isQuorum, NodeId leader) {
    Set<NodeId> answered = new TreeSet<>();
    for (NodeId id : acceptorsFrom(leader)) {
      answered.add(id);
      if (isQuorum.test(answered)) {
        return between(leader, id);
      }
    }
    return Optional.empty();
  }

  private Optional<Duration> between(NodeId one, NodeId other) {
    return one.equals(other) ? Optional.of(Duration.ZERO)
        : siteOf(one).flatMap(here -> siteOf(other).flatMap(its -> distances.between(here, its)));
  }

  Optional<String> siteOf(NodeId id) {
    return Optional.ofNullable(siteOf.get(id));
  }

  /** The leader that gives the lowest mean, with equally many commands from each site. */
  public NodeId bestLeader() {
    return members.ids().stream().filter(members::mayLead).min(Comparator
        .comparing((NodeId id) -> sites().stream().filter(site -> from(site, id).isEmpty()).count())
        .thenComparing(id -> sites().stream().flatMap(site -> from(site, id).stream())
            .reduce(Duration.ZERO, Duration::plus))).orElseThrow();
  }
}
