package io.synod.host;

import io.synod.api.model.NodeId;
import io.synod.api.node.Health;
import io.synod.host.directory.Copy;
import io.synod.host.directory.Entries;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.HostEntry;
import io.synod.host.replica.Condition;
import io.synod.host.replica.Liveness;
import io.synod.host.replica.ReplicaReport;
import io.synod.peers.timing.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the {@link Condition} of this host for its heartbeats. It asks {@link Readiness}, as an
 * overview does, but sends no question: what the others say in their heartbeats stands in for their
 * reports.
 */
final class SelfCheck {
  /** While a replica is unfit, a check looks at all groups. */
  private static final long PAUSE_PER_GROUP_NANOS = Duration.ofMillis(1).toNanos() / 2;
  private static final ReplicaReport WORKING =
      new ReplicaReport(ReplicaReport.State.FOLLOWING, false, Health.GOOD);

  private final HostContext context;
  private final Entries entries;
  private final ReplicaTable replicas;
  private final GroupJudge judge;
  private final Readiness readiness;
  /** Since when each replica has not been ready. */
  private Map<Long, Long> troubled = new TreeMap<>();
  private List<Long> unfit = List.of();
  private Optional<String> problem = Optional.empty();
  private long nextCheck;

  SelfCheck(HostContext context, Entries entries, ReplicaTable replicas, GroupJudge judge) {
    this.context = context;
    this.entries = entries;
    this.replicas = replicas;
    this.judge = judge;
    this.readiness = new Readiness(context.self(), context.clock(), entries, replicas);
    this.nextCheck = context.clock().nanos();
  }

  /** The next call of {@link #condition} looks at the replicas again. */
  void forget() {
    nextCheck = context.clock().nanos();
  }

  /** {@code own} and {@code extent} are those of the host without its replicas. */
  Condition condition(Health own, Condition.Extent extent, Liveness hosts) {
    List<NodeId> unheard =
        entries.hosts().stream().map(HostEntry::name).filter(hosts::isDown).toList();
    long now = context.clock().nanos();
    if (now - nextCheck >= 0) {
      nextCheck = now + PAUSE_PER_GROUP_NANOS * entries.size();
      unfit = findUnfit(now);
      problem = unfit.isEmpty() && hearsMaster(hosts) ? Optional.empty()
          : readiness.of(new GroupReports(entries, judge, hosts, presumed(hosts))).problem();
    }
    return new Condition(own.and(new Health(problem, Optional.empty())), extent, unfit, unheard);
  }

  private boolean hearsMaster(Liveness hosts) {
    return entries.group(GroupEntry.MASTER.name()).stream()
        .allMatch(master -> judge.mayWork(master, copy -> !hosts.isDown(copy.host())));
  }

  private Stream<Copy> copies() {
    return entries.groups().stream().flatMap(group -> group.layout().all().stream());
  }

  /** Without a replica, the copy was lost with the directory. */
  private List<Long> findUnfit(long now) {
    Map<Long, Long> before = troubled;
    troubled = new TreeMap<>();
    replicas.notWorking().forEach(number -> troubled.put(number, before.getOrDefault(number, now)));
    return troubled.keySet().stream().filter(number -> now - troubled.get(number)
        >= replicas.numbered(number).map(SelfCheck::graceNanos).orElse(0L)).toList();
  }

  /** Clients should not move because of an election, or while a new group finds together. */
  private static long graceNanos(LocalReplica replica) {
    ReplicaReport report = replica.lastReport();
    return report.state() == ReplicaReport.State.STOPPED ? 0 : switch (replica.standing()) {
      case STARTING, RETURNING -> 0;
      case NEW -> replica.group().layout().moving() ? 0 : Durations.PATIENCE;
      case MEMBER -> report.ownProblem() ? Durations.WATCH : Durations.ELECTION;
    };
  }

  private Map<NodeId, Map<Long, ReplicaReport>> presumed(Liveness hosts) {
    Map<NodeId, Map<Long, ReplicaReport>> reports = new TreeMap<>();
    hosts.live().forEach(host -> reports.put(host, new TreeMap<>()));
    copies().filter(copy -> !copy.host().equals(context.self()) && hosts.isFit(copy))
        .forEach(copy -> reports.get(copy.host()).put(copy.number(), WORKING));
    Map<Long, ReplicaReport> own = new TreeMap<>();
    replicas.all().forEach(replica -> own.put(replica.copy().number(), replica.lastReport()));
    reports.put(context.self(), own);
    return reports;
  }
}
