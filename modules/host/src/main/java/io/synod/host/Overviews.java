package io.synod.host;

import io.synod.api.host.GroupStatus;
import io.synod.api.host.Overview;
import io.synod.api.message.HostMessage;
import io.synod.api.model.NodeId;
import io.synod.host.directory.Copy;
import io.synod.host.directory.Entries;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Layout;
import io.synod.host.directory.ResolvedVariant;
import io.synod.host.directory.Wire;
import io.synod.host.replica.ReplicaReport;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Asks the live hosts how their replicas are, and joins that with the directory. Used once. */
final class Overviews {
  private final Entries entries;
  private final Map<NodeId, Map<Long, ReplicaReport>> reports = new TreeMap<>();
  private final GroupJudge judge;
  private int awaited;

  Overviews(Entries entries, GroupJudge judge) {
    this.judge = judge;
    this.entries = entries;
  }

  void collect(HostPeers peers, Calls calls, List<String> problems, Consumer<Overview> then) {
    Set<NodeId> live = peers.liveness().live();
    awaited = live.size();
    live.forEach(host -> calls.host(host, HostMessage.Call.Kind.REPORT, new byte[0], answer -> {
      Calls.decoded(answer, Overviews::read).ifPresent(its -> reports.put(host, its));
      if (--awaited == 0) {
        then.accept(new Overview(peers.infos(),
            entries.groups().stream().filter(group -> !group.isMaster()).map(this::status).toList(),
            entries.group(GroupEntry.MASTER.name()).map(this::status), problems,
            peers.strangers().stream().filter(text -> !problems.contains(text)).toList()));
      }
    }));
  }

  private static Map<Long, ReplicaReport> read(DataInputStream in) throws IOException {
    Map<Long, ReplicaReport> reports = new TreeMap<>();
    Wire.list(in, from -> Map.entry(from.readLong(), ReplicaReport.readFrom(from)))
        .forEach(report -> reports.put(report.getKey(), report.getValue()));
    return reports;
  }

  private GroupStatus status(GroupEntry group) {
    List<Copy> copies = group.layout().all();
    List<String> problems = new ArrayList<>();
    Optional<NodeId> leader = Optional.empty();
    boolean resting = true;
    for (Copy copy : copies) {
      ReplicaReport report = report(copy);
      if (!report.text().isEmpty()) {
        problems.add("the copy at " + copy.host() + ": " + report.text());
      }
      resting &= report.resting();
      leader = report.state() == ReplicaReport.State.LEADING ? Optional.of(copy.host()) : leader;
    }
    GroupStatus.Health health = isComplete(group.layout()) ? GroupStatus.Health.HEALTHY
        : judge.mayWork(group, this::works)
            ? GroupStatus.Health.DEGRADED : GroupStatus.Health.UNAVAILABLE;
    return new GroupStatus(group.info(), health, leader, resting, problems,
        group.shape().resolved().map(ResolvedVariant::keys).orElseGet(TreeMap::new),
        hasUnknownVoters(group) ? OptionalInt.empty() : judge.tolerates(group, this::works));
  }

  /** In a move, a copy that is not a member yet, or not any more, is no fault. */
  private boolean isComplete(Layout layout) {
    return layout.all().stream().filter(this::works).count() >= layout.copies().size()
        && layout.all().stream().map(this::report).noneMatch(ReplicaReport::hasGivenUp);
  }

  /** The directory knows neither how far a change is, nor who is suspended without a master. */
  private boolean hasUnknownVoters(GroupEntry group) {
    Layout layout = group.layout();
    return layout.moving() || !group.isMaster() && group.shape().resolved().isEmpty()
        || layout.degraded() && layout.copies().stream().allMatch(this::works)
        || group.usesMaster() && entries.group(GroupEntry.MASTER.name())
            .filter(master -> judge.mayWork(master, this::works)).isEmpty();
  }

  private boolean works(Copy copy) {
    return report(copy).health().isReady();
  }

  private ReplicaReport report(Copy copy) {
    if (!entries.exists(copy)) {
      return ReplicaReport.stopped("the host has lost its directory");
    } else if (!reports.containsKey(copy.host())) {
      return ReplicaReport.stopped("the host is down");
    }
    return Optional.ofNullable(reports.get(copy.host()).get(copy.number()))
        .filter(report -> report.state() != ReplicaReport.State.WAITING)
        .orElseGet(() -> ReplicaReport.stopped("the host has not started it yet"));
  }
}
