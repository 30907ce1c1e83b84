package io.synod.tools.bench.groups;

import io.synod.api.host.GroupId;
import io.synod.api.host.GroupInfo;
import io.synod.api.host.GroupSpec;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Slot;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.runtime.HostBuilder;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.NodeConfig;
import io.synod.testkit.cluster.HostCluster;
import io.synod.tools.cluster.SynodStarter;
import io.synod.tools.load.CountingMachine;
import io.synod.tools.scenario.Run;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/** Counts the messages and commands of hosts with default settings. */
final class CountedHosts {
  static final GroupSpec THREE_COPIES = GroupSpec.named("three").copies(3);
  static final GroupSpec TWO_COPIES = GroupSpec.named("two").variant("vertical-paxos").copies(2);

  final HostCluster cluster;
  /** By host and group. A replaced one must not count as heap of the hosts. */
  private final Map<String, Map<GroupId, CountingMachine>> sinceStart = new ConcurrentHashMap<>();
  private final LongAdder messages = new LongAdder();
  private final Set<NodeId> silent = ConcurrentHashMap.newKeySet();

  CountedHosts(Run run, int count) throws Exception {
    cluster = run.hosts(count, this::observe);
    run.own(this::stopAtOnce);
  }

  private void observe(HostBuilder host, Map<String, String> keys) {
    Map<GroupId, CountingMachine> machines = new ConcurrentHashMap<>();
    sinceStart.put(keys.get("synod.node"), machines);
    NodeConfig config = SynodStarter.explained(
        () -> NodeConfig.resolve(ConfigurationLoader.catalog(), ConfigurationInputs.of(keys)));
    host
        .machines(group -> {
          CountingMachine machine = new CountingMachine();
          machines.put(group, machine);
          return machine;
        })
        .plugin(new CountedTransport(
            config.module(Slot.TRANSPORT, Plugins.TransportPlugin.class), messages, silent));
  }

  /** Otherwise the last hosts would hold elections for all groups. */
  private void stopAtOnce() {
    cluster.running().forEach(index -> silence(HostCluster.name(index)));
    cluster.running().parallelStream().forEach(cluster::stop);
  }

  /** From now on no message leaves or reaches that host. */
  void silence(NodeId host) {
    silent.add(host);
  }

  /** Creates groups like this one until there are so many, and returns the names of all. */
  List<String> create(GroupSpec kind, int count) throws InterruptedException {
    List<String> names = IntStream.range(0, count).mapToObj(i -> kind.name() + i).toList();
    cluster.create(names.stream().filter(name -> cluster.contact().group(name).isEmpty())
        .map(name -> GroupSpec.named(name).variant(kind.variant()).copies(kind.copies())).toList());
    return names;
  }

  List<Node> leaders(List<String> groups) throws InterruptedException {
    return cluster.replicas(groups, GroupInfo::preferredLeader);
  }

  long applied() {
    return sinceStart.values().stream().flatMap(machines -> machines.values().stream())
        .mapToLong(CountingMachine::commands).sum();
  }

  long messages() {
    return messages.sum();
  }
}
