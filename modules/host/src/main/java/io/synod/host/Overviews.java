package io.synod.host;

import io.synod.api.host.HostInfo;
import io.synod.api.host.Overview;
import io.synod.api.message.HostMessage;
import io.synod.api.model.NodeId;
import io.synod.api.node.Health;
import io.synod.host.directory.Entries;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.HostEntry;
import io.synod.host.directory.Wire;
import io.synod.host.replica.Liveness;
import io.synod.host.replica.ReplicaReport;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Asks the live hosts how their replicas are, and joins that with the directory. Used once. */
final class Overviews {
  /** So many hosts are asked for the report of one that this host does not reach. */
  private static final int DETOURS = 2;

  private final NodeId self;
  private final HostContext.Environment environment;
  private final Entries entries;
  private final GroupJudge judge;
  private final Readiness readiness;
  private final HostPeers peers;
  private final Calls calls;
  private final Map<NodeId, Map<Long, ReplicaReport>> reports = new TreeMap<>();
  private final Map<NodeId, Map<Long, ReplicaReport>> relayed = new TreeMap<>();
  private int awaited;

  Overviews(HostContext context, Entries entries, GroupJudge judge, Readiness readiness,
      HostPeers peers, Calls calls) {
    this.self = context.self();
    this.environment = context.environment();
    this.readiness = readiness;
    this.judge = judge;
    this.entries = entries;
    this.peers = peers;
    this.calls = calls;
  }

  void collect(List<String> problems, List<String> clashes, Consumer<Overview> then) {
    Liveness hosts = peers.liveness();
    Runnable atEnd = () -> environment.survey(overview(problems, clashes), then);
    hosts.live().forEach(host -> ask(host, new byte[0], its -> reports.put(host, its), atEnd));
    entries.hosts().stream().map(HostEntry::name).filter(host -> !hosts.answers(host))
        .forEach(host -> askOthersFor(host, hosts, atEnd));
  }

  /** An earlier release answers with its own replicas, whose numbers that host does not have. */
  private void askOthersFor(NodeId host, Liveness hosts, Runnable atEnd) {
    byte[] name = Wire.encode(host.name(), (text, out) -> out.writeUTF(text));
    relayed.put(host, new TreeMap<>());
    hosts.live().stream().filter(other -> !other.equals(self) && hosts.answers(other)
            && !hosts.conditionOf(other).unheard().contains(host))
        .limit(DETOURS).forEach(other -> ask(other, name, relayed.get(host)::putAll, atEnd));
  }

  private void ask(
      NodeId host, byte[] about, Consumer<Map<Long, ReplicaReport>> take, Runnable atEnd) {
    awaited++;
    calls.host(host, HostMessage.Call.Kind.REPORT, about, answer -> {
      Calls.decoded(answer, Overviews::read).ifPresent(take);
      if (--awaited == 0) {
        atEnd.run();
      }
    });
  }

  /** The problems of the host itself come first, because they explain those of its replicas. */
  private Supplier<Overview> overview(List<String> problems, List<String> clashes) {
    Health own = readiness.of(new GroupReports(entries, judge, peers.liveness(), reports));
    List<HostInfo> hosts = peers.infos();
    List<String> warnings = Stream.of(clashes.stream(),
        peers.strangers().stream().filter(text -> !problems.contains(text)),
        peers.liveness().conditionOf(self).health().and(own).warning().stream())
        .flatMap(Function.identity()).toList();
    Entries seen = new Entries(entries);
    GroupReports all = new GroupReports(
        seen, new GroupJudge(environment::rules), peers.liveness(), reports, relayed);
    return () -> new Overview(hosts,
        seen.groups().stream().filter(group -> !group.isMaster()).map(all::status).toList(),
        seen.group(GroupEntry.MASTER.name()).map(all::status),
        problems.isEmpty() ? own.problem().stream().toList() : problems, warnings,
        all.stoppedByZone());
  }

  private static Map<Long, ReplicaReport> read(DataInputStream in) throws IOException {
    Map<Long, ReplicaReport> reports = new LinkedHashMap<>();
    Wire.list(in, from -> Map.entry(from.readLong(), ReplicaReport.readFrom(from)))
        .forEach(report -> reports.put(report.getKey(), report.getValue()));
    return reports;
  }
}
