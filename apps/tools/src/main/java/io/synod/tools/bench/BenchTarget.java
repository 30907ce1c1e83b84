package io.synod.tools.bench;

import io.synod.api.node.Node;
import io.synod.client.SynodClient;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.MasterGroup;
import io.synod.tools.cluster.NodeStarter;
import io.synod.tools.cluster.SynodStarter;
import io.synod.tools.cluster.Wiring;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.ClusterStateMachines;
import io.synod.tools.network.ProxyNetwork;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The cluster of a plan in this process, and the way of commands to it. For one thread; blocks. */
final class BenchTarget implements AutoCloseable {
  private static final int BYTES_PER_MEGABIT = 125_000;

  final BenchPlan plan;
  final ClusterStateMachines machines = new ClusterStateMachines();
  final LocalCluster cluster;
  private final Optional<ProxyNetwork> narrow;
  private final Wiring wiring;
  private final Optional<MasterGroup> masters;
  /** They stay for all rounds, because the JVM would compile again after each new connection. */
  private final Map<Integer, SynodClient> clients = new TreeMap<>();

  /** Starts a master if the variant needs one, but no node yet. */
  BenchTarget(BenchPlan plan, NodeStarter starter) throws IOException, InterruptedException {
    this.plan = plan;
    Map<String, String> keys = plan.keys();
    this.masters = MasterGroup.startFor(keys, plan.directory(), new SynodStarter());
    this.narrow = plan.megabits() == 0 ? Optional.empty() : Optional.of(narrowNetwork(plan));
    this.wiring = narrow.isPresent()
        ? Wiring.at(IntStream.range(0, plan.nodes()).mapToObj(narrow.get()::addresses).toList())
        : plan.deployment().wire(plan.nodes(), plan.directory());
    this.cluster = new LocalCluster(
        BenchPlan.CLUSTER, plan.nodes(), wiring, plan.directory(), keys, machines, starter);
  }

  private static ProxyNetwork narrowNetwork(BenchPlan plan) {
    ProxyNetwork network = new ProxyNetwork(plan.nodes());
    for (int node = 0; node < plan.nodes(); node++) {
      network.limit(node, plan.megabits() * BYTES_PER_MEGABIT);
    }
    return network;
  }

  /** A load that has not begun. */
  ClosedLoop load(int outstanding, ScheduledExecutorService later) throws InterruptedException {
    return new ClosedLoop(sender(cluster.awaitLeader()), outstanding, plan.payload(), later);
  }

  private Function<byte[], CompletionStage<?>> sender(int leader) {
    if (plan.deployment().remote()) {
      return clients.computeIfAbsent(
          cluster.follower(leader), node -> wiring.client(BenchPlan.CLUSTER, node))::submit;
    }
    Node node = cluster.node(leader);
    return plan.reads() ? node::read : node::submit;
  }

  @Override
  public void close() throws IOException {
    try (wiring; cluster) {
      clients.values().forEach(SynodClient::close);
    } finally {
      narrow.ifPresent(ProxyNetwork::close);
      masters.ifPresent(MasterGroup::close);
    }
  }
}
