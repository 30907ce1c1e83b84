package io.synod.host;

import io.synod.api.host.GroupStatus;
import io.synod.api.model.NodeId;

import io.synod.api.node.Health;
import io.synod.host.directory.Copy;
import io.synod.host.directory.Entries;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Layout;
import io.synod.host.directory.ResolvedVariant;
import io.synod.host.replica.Liveness;
import io.synod.host.replica.ReplicaReport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/** What the hosts have said about their replicas, and what follows for each group. */
final class GroupReports {

  private final Entries entries;
  private final GroupJudge judge;
  private final Liveness hosts;
  private final Map<NodeId, Map<Long, ReplicaReport>> reports;
  private final Map<NodeId, Map<Long, ReplicaReport>> relayed;
  /** A cache by replica number: the status of a group needs each report dozens of times. */
  private final Map<Long, ReplicaReport> found = new LinkedHashMap<>();

  /** {@code reports} has the hosts that have answered, and their replicas by number. */
  GroupReports(Entries entries, GroupJudge judge, Liveness hosts,
      Map<NodeId, Map<Long, ReplicaReport>> reports) {
    this(entries, judge, hosts, reports, new TreeMap<>());
  }

  /**
   * {@code relayed} has the reports of hosts that only other hosts can reach. Their replicas show
   * that a group serves, but not that it could do without another host.
   */
  GroupReports(Entries entries, GroupJudge judge, Liveness hosts,
      Map<NodeId, Map<Long, ReplicaReport>> reports,
      Map<NodeId, Map<Long, ReplicaReport>> relayed) {
    this.relayed = relayed;
    this.hosts = hosts;
    this.entries = entries;
    this.judge = judge;
    this.reports = reports;
  }

  GroupStatus status(GroupEntry group) {
    List<String> problems = new ArrayList<>();
    Optional<NodeId> leader = Optional.empty();
    List<NodeId> unchecked = new ArrayList<>();
    boolean resting = true;
    for (Copy copy : group.layout().all()) {
      ReplicaReport report = of(copy);
      if (!report.text().isEmpty()) {
        problems.add("the copy at " + copy.host() + ": " + report.text());
      } else if (report.unchecked()) {
        problems.add("the copy at " + copy.host() + ": it was unloaded, and is not checked yet");
        unchecked.add(copy.host());
      }
      resting &= report.resting();
      leader = relayed(copy).orElse(report).state() == ReplicaReport.State.LEADING
          ? Optional.of(copy.host()) : leader;
    }
    GroupStatus.Health health = isComplete(group) && unchecked.isEmpty()
        ? GroupStatus.Health.HEALTHY
        : servesAnywhere(group) ? GroupStatus.Health.DEGRADED : GroupStatus.Health.UNAVAILABLE;
    List<NodeId> needs = needs(group, this::isProven);
    return new GroupStatus(group.info(), health, leader, resting, problems,
        group.shape().resolved().map(ResolvedVariant::keys).orElseGet(TreeMap::new),
        unchecked.isEmpty() ? tolerates(group) : toleratesProven(group), needs, unchecked,
        unchecked.isEmpty() ? needs : needs(group, this::works));
  }

  /** In a move, a replica that is not a member yet, or not any more, is no fault. */
  boolean isComplete(GroupEntry group) {
    int working = 0;
    for (Copy copy : group.layout().all()) {
      if (of(copy).hasGivenUp()) {
        return false;
      }
      working += works(copy) ? 1 : 0;
    }
    return working >= group.layout().copies().size();
  }

  boolean serves(GroupEntry group) {
    return judge.serves(group, entries, this::works) || dependsOnLeader(group, this::of);
  }

  /** How many groups could not elect a leader and serve without the hosts of each zone. */
  SortedMap<String, Integer> stoppedByZone() {
    SortedMap<String, Set<NodeId>> zones = new TreeMap<>();
    entries.hosts().stream().filter(host -> !host.profile().zone().isEmpty()).forEach(host ->
        zones.computeIfAbsent(host.profile().zone(), any -> new TreeSet<>()).add(host.name()));
    SortedMap<String, Integer> stopped = new TreeMap<>();
    zones.forEach((zone, lost) -> stopped.put(zone, (int) entries.groups().stream()
        .filter(group -> !judge.serves(
            group, entries, copy -> !lost.contains(copy.host()) && works(copy))).count()));
    return stopped;
  }

  private boolean servesAnywhere(GroupEntry group) {
    Function<Copy, ReplicaReport> heard = copy -> relayed(copy).orElseGet(() -> of(copy));
    return judge.serves(group, entries, copy -> heard.apply(copy).health().isReady())
        || dependsOnLeader(group, heard);
  }

  /**
   * Whether a replica leads and goes on, although too few work to elect another one. Beside
   * auxiliaries only the leader knows which replicas it has suspended, so its word counts.
   */
  private boolean dependsOnLeader(GroupEntry group, Function<Copy, ReplicaReport> report) {
    Predicate<Copy> works = copy -> report.apply(copy).health().isReady();
    return group.layout().all().stream()
        .filter(copy -> report.apply(copy).state() == ReplicaReport.State.LEADING)
        .anyMatch(leader -> group.shape().hasAuxiliaries() ? works.test(leader)
            : judge.dependsOn(group, leader, works));
  }

  private Optional<ReplicaReport> relayed(Copy copy) {
    return Optional.ofNullable(relayed.get(copy.host())).map(its -> its.get(copy.number()))
        .filter(report -> report.state() != ReplicaReport.State.WAITING);
  }

  /** Whether too many replicas were lost with their directories. */
  boolean isLost(GroupEntry group) {
    return !judge.mayWork(group, entries::exists);
  }

  /**
   * Whether a replica is ready, and enough others can join it. A host that has not been heard yet,
   * as just after the start of this one, may have such a replica.
   */
  boolean worksSomewhere(GroupEntry group) {
    return judge.mayWork(group, copy -> runs(copy) || isUnreported(copy))
        && group.layout().all().stream()
            .anyMatch(copy -> works(copy) || isUnreported(copy) && !hosts.isDown(copy.host()))
        || dependsOnLeader(group, this::of);
  }

  private boolean isUnreported(Copy copy) {
    return entries.exists(copy) && !reports.containsKey(copy.host());
  }

  boolean hasPlacementService() {
    return entries.group(GroupEntry.MASTER.name()).filter(this::serves).isPresent();
  }

  private boolean lacksPlacementService(GroupEntry group) {
    return group.usesMaster() && !hasPlacementService();
  }

  private OptionalInt tolerates(GroupEntry group) {
    return hasUnknownVoters(group) || !group.isMaster() && group.shape().resolved().isEmpty()
        ? OptionalInt.empty() : judge.tolerates(group, this::works).stream()
            .map(more -> more < 0 && !judge.serves(group, entries, this::works)
                && servesAnywhere(group) ? 0 : more)
            .findFirst();
  }

  /** Unchecked replicas probably let the group serve, but nobody should rely on them. */
  private OptionalInt toleratesProven(GroupEntry group) {
    int proven = Math.max(0, judge.tolerates(group, this::isProven).orElse(0));
    return tolerates(group).stream().map(more -> Math.min(more, proven)).findFirst();
  }

  /**
   * The directory knows neither how far a change is, nor who is suspended while the placement
   * service is down.
   */
  private boolean hasUnknownVoters(GroupEntry group) {
    Layout layout = group.layout();
    return layout.moving() || lacksPlacementService(group)
        || layout.degraded() && layout.copies().stream().allMatch(this::works);
  }

  /**
   * A replica that does not work may still have the only current data. A passive acceptor that has
   * failed shows only as the warning of a replica.
   */
  private List<NodeId> needs(GroupEntry group, Predicate<Copy> counts) {
    List<Copy> all = group.layout().all();
    boolean unsure = hasUnknownVoters(group) || group.restarting().isPresent()
        || !group.shape().passives().isEmpty()
            && all.stream().anyMatch(copy -> of(copy).health().warning().isPresent());
    return all.stream().filter(entries::exists).map(Copy::host).distinct()
        .filter(host -> unsure && !hasStoppedAt(host, group)
            || !judge.mayWork(group, copy -> counts.test(copy) && worksWithout(host, group, copy)))
        .toList();
  }

  /**
   * Whether {@code copy} works without {@code host}, which may be the only bridge over a broken
   * link.
   */
  private boolean worksWithout(NodeId host, GroupEntry group, Copy copy) {
    List<NodeId> unheard = hosts.conditionOf(copy.host()).unheard();
    return works(copy) && !copy.host().equals(host)
        && (unheard.isEmpty() || group.layout().copies().stream().noneMatch(
            other -> unheard.contains(other.host()) && !other.host().equals(host) && works(other)));
  }

  /**
   * Whether the group's replicas at {@code host} have stopped. They are of no use until the host
   * restarts, and a move may wait for just that.
   */
  private boolean hasStoppedAt(NodeId host, GroupEntry group) {
    return reports.containsKey(host) && group.layout().all().stream()
        .filter(copy -> copy.host().equals(host)).noneMatch(this::runs);
  }

  boolean works(Copy copy) {
    return of(copy).health().isReady();
  }

  private boolean isProven(Copy copy) {
    return works(copy) && !of(copy).unchecked();
  }

  private boolean runs(Copy copy) {
    return of(copy).state() != ReplicaReport.State.STOPPED;
  }

  /** A replica of which nothing is known has a problem. */
  ReplicaReport of(Copy copy) {
    return found.computeIfAbsent(copy.number(), number -> find(copy));
  }

  private ReplicaReport find(Copy copy) {
    if (!entries.exists(copy)) {
      return ReplicaReport.stopped("the host has lost its directory");
    } else if (!reports.containsKey(copy.host())) {
      return ReplicaReport.stopped(relayed(copy).isPresent()
          ? "the host runs, but only other hosts reach it. Check the network"
          : hosts.isDown(copy.host()) ? "the host is down" : "the host has not answered");
    }
    return Optional.ofNullable(reports.get(copy.host()).get(copy.number()))
        .filter(report -> report.state() != ReplicaReport.State.WAITING)
        .orElseGet(() -> new ReplicaReport(ReplicaReport.State.WAITING, true,
            Health.failing("the host has not started it yet, or runs with another directory")));
  }
}
