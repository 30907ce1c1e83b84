package io.synod.host;

import io.synod.api.host.HostInfo;
import io.synod.api.host.Overview;
import io.synod.api.message.HostMessage;
import io.synod.api.model.NodeId;
import io.synod.api.node.Health;
import io.synod.host.directory.Entries;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Wire;
import io.synod.host.replica.ReplicaReport;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Asks the live hosts how their replicas are, and joins that with the directory. Used once. */
final class Overviews {
  private final HostContext.Environment environment;
  private final Entries entries;
  private final Readiness readiness;
  private final Map<NodeId, Map<Long, ReplicaReport>> reports = new TreeMap<>();
  private final GroupJudge judge;
  private int awaited;

  Overviews(
      HostContext.Environment environment, Entries entries, GroupJudge judge, Readiness readiness) {
    this.environment = environment;
    this.readiness = readiness;
    this.judge = judge;
    this.entries = entries;
  }

  void collect(HostPeers peers, Calls calls, List<String> problems, Consumer<Overview> then) {
    Set<NodeId> live = peers.liveness().live();
    awaited = live.size();
    live.forEach(host -> calls.host(host, HostMessage.Call.Kind.REPORT, new byte[0], answer -> {
      Calls.decoded(answer, Overviews::read).ifPresent(its -> reports.put(host, its));
      if (--awaited == 0) {
        environment.survey(overview(peers, problems), then);
      }
    }));
  }

  /** The problems of the host itself come first, because they explain those of its replicas. */
  private Supplier<Overview> overview(HostPeers peers, List<String> problems) {
    Health own = readiness.of(new GroupReports(entries, judge, peers.liveness(), reports));
    List<HostInfo> hosts = peers.infos();
    List<String> warnings = Stream.concat(
        peers.strangers().stream().filter(text -> !problems.contains(text)),
        own.warning().stream()).toList();
    Entries seen = new Entries(entries);
    GroupReports all =
        new GroupReports(seen, new GroupJudge(environment::rules), peers.liveness(), reports);
    return () -> new Overview(hosts,
        seen.groups().stream().filter(group -> !group.isMaster()).map(all::status).toList(),
        seen.group(GroupEntry.MASTER.name()).map(all::status),
        problems.isEmpty() ? own.problem().stream().toList() : problems, warnings);
  }

  private static Map<Long, ReplicaReport> read(DataInputStream in) throws IOException {
    Map<Long, ReplicaReport> reports = new TreeMap<>();
    Wire.list(in, from -> Map.entry(from.readLong(), ReplicaReport.readFrom(from)))
        .forEach(report -> reports.put(report.getKey(), report.getValue()));
    return reports;
  }
}
