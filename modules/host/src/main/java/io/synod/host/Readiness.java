package io.synod.host;

import io.synod.api.effect.Clock;
import io.synod.api.model.NodeId;
import io.synod.api.node.Health;
import io.synod.host.directory.Copy;
import io.synod.host.directory.Entries;
import io.synod.host.directory.GroupEntry;
import io.synod.host.replica.ReplicaReport;
import io.synod.peers.timing.Durations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Is this host ready? It is when its replicas have caught up and vote, so that a rolling restart
 * may stop the next host. Two kinds of replica do not count, because they would take all hosts out
 * of service together: new ones, on which no group relies yet, and those of a group that is broken
 * everywhere. An unloaded replica counts as caught up until a peer tells it otherwise.
 */
final class Readiness {

  private final NodeId self;
  private final Clock clock;
  private final Entries entries;
  private final ReplicaTable replicas;
  private final long startedAt;
  /** For each copy here that is not back yet, when its group was last seen to work. */
  private final Map<Long, Long> workedAt = new TreeMap<>();

  Readiness(NodeId self, Clock clock, Entries entries, ReplicaTable replicas) {
    this.self = self;
    this.clock = clock;
    this.entries = entries;
    this.replicas = replicas;
    this.startedAt = clock.nanos();
  }

  Health of(GroupReports reports) {
    Map<Long, String> awaited = new TreeMap<>();
    List<String> troubled = new ArrayList<>();
    boolean servesAny = reports.hasPlacementService();
    for (GroupEntry group : entries.groups()) {
      for (Copy copy : group.layout().all().stream().filter(c -> c.host().equals(self)).toList()) {
        servesAny = servesAny || reports.serves(group);
        ReplicaReport report = reports.of(copy);
        if (!reports.works(copy) && waitsFor(reports, group, copy)) {
          awaited.put(copy.number(), group.id().name() + ": " + report.text());
        } else if (needsAttention(group, report) && replicas.numbered(copy.number())
            .flatMap(LocalReplica::running).filter(loop -> loop.awaitsApplication()).isEmpty()) {
          troubled.add(group.id().name() + ": " + report.text());
        }
      }
    }
    workedAt.keySet().retainAll(awaited.keySet());
    return new Health(problem(awaited.values(), servesAny), warning(troubled))
        .and(new Health(Optional.empty(), missingCopies()));
  }

  /** In a move it is normal that a copy is no member. */
  private static boolean needsAttention(GroupEntry group, ReplicaReport report) {
    return report.health().isReady() ? report.health().warning().isPresent()
        : report.state() == ReplicaReport.State.STOPPED || !group.layout().moving();
  }

  private boolean waitsFor(GroupReports reports, GroupEntry group, Copy copy) {
    if (reports.isComplete(group) || reports.isLost(group)) {
      return false;
    }
    boolean works = reports.worksSomewhere(group);
    Optional<LocalReplica> replica = replicas.numbered(copy.number());
    // Without a replica, the copy was lost with the directory, and is not replaced yet.
    return switch (replica.map(LocalReplica::standing).orElse(LocalReplica.Standing.RETURNING)) {
      case NEW -> false;
      case STARTING -> hasWorkedWithin(Durations.SELDOM, copy, works);
      case RETURNING -> hasWorkedWithin(Durations.PATIENCE, copy, works);
      case MEMBER -> works && replica.orElseThrow().lastReport().ownProblem()
          && !group.layout().leaving().contains(copy);
    };
  }

  /** A group that elects, or whose replicas all start, is not broken. */
  private boolean hasWorkedWithin(long nanos, Copy copy, boolean works) {
    if (works) {
      workedAt.put(copy.number(), clock.nanos());
    }
    return clock.nanos() - workedAt.getOrDefault(copy.number(), startedAt) < nanos;
  }

  private Optional<String> problem(Collection<String> awaited, boolean servesAny) {
    if (!awaited.isEmpty()) {
      return Optional.of(self + " waits for " + awaited.size() + " of its replicas to catch up"
          + " and vote; 'synod groups list' shows them. If one has stopped, restart the host, or"
          + " replace it with 'synod groups move'. The first is " + awaited.iterator().next());
    }
    return servesAny ? Optional.empty() : replicas.placementServiceFailure().or(() -> Optional.of(
        self + " reaches no quorum of the placement service, nor of any of its groups. Start the"
        + " hosts that 'synod hosts list' shows as down, or check the network. If their disks are"
        + " lost, see 'Lost placement service' in docs/host-repair.md"));
  }

  private Optional<String> warning(List<String> troubled) {
    return troubled.stream().findFirst().map(first -> "'synod groups list' shows a problem or a"
        + " warning for " + troubled.size() + " of the replicas at " + self + ", such as " + first);
  }

  /** A cluster of one host promises no more than one copy. */
  private Optional<String> missingCopies() {
    return entries.groups().stream().filter(group -> !group.isMaster() && group.isGrowing())
        .findFirst().filter(any -> entries.hosts().size() > 1)
        .map(small -> "not all groups have their replicas yet: " + small.id().name() + " has "
            + small.layout().copies().size() + " of " + small.shape().roles().size()
            + ". It grows when as many hosts are up. Add hosts, or choose a number with"
            + " 'synod groups change --copies'");
  }
}
