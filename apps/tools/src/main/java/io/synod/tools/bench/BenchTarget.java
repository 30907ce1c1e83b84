package io.synod.tools.bench;

import io.synod.api.node.Node;
import io.synod.client.SynodClient;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.NodeStarter;
import io.synod.tools.cluster.Wiring;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.ClusterStateMachines;
import io.synod.tools.network.ProxyNetwork;
import io.synod.tools.scenario.Run;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The cluster of a plan in this process, and the way of commands to it. For one thread; blocks. */
final class BenchTarget {
  private static final int BYTES_PER_MEGABIT = 125_000;

  final BenchPlan plan;
  final ClusterStateMachines machines = new ClusterStateMachines();
  final LocalCluster cluster;
  /** Present if there are round trips between sites. */
  final Optional<SiteLatency> latency;
  private final Run run;
  private final Wiring wiring;
  /** They stay for all rounds, because the JVM would compile again after each new connection. */
  private final Map<Integer, SynodClient> clients = new TreeMap<>();

  /** Starts the cluster. */
  BenchTarget(Run run, BenchPlan plan, NodeStarter starter)
      throws IOException, InterruptedException {
    this.run = run;
    this.plan = plan;
    this.wiring = plan.megabits() == 0 && plan.sites().distances().isEmpty()
        ? plan.deployment().wire(plan.nodes(), run.directory()) : proxies();
    this.latency = plan.sites().distances().isEmpty() ? Optional.empty()
        : Optional.of(new SiteLatency(plan));
    this.cluster = run.nodes(plan.nodes()).keys(plan.keys()).wiring(wiring).machines(machines)
        .sites(plan.sites()).starter(starter).start();
  }

  private Wiring proxies() {
    ProxyNetwork network = run.own(new ProxyNetwork(plan.nodes(), plan.sites()));
    for (int node = 0; node < plan.nodes() && plan.megabits() > 0; node++) {
      network.limit(node, plan.megabits() * BYTES_PER_MEGABIT);
    }
    return Wiring.at(IntStream.range(0, plan.nodes()).mapToObj(network::addresses).toList());
  }

  /** A load that has not begun. */
  ClosedLoop load(int outstanding) throws InterruptedException {
    int leader = latency.isPresent() ? latency.get().lead(cluster) : cluster.awaitLeader();
    return new ClosedLoop(sender(leader), outstanding, plan.payload());
  }

  private Function<byte[], CompletionStage<?>> sender(int leader) {
    if (plan.deployment().remote()) {
      return clients.computeIfAbsent(
          cluster.follower(leader), node -> run.own(wiring.client(Run.CLUSTER, node)))::submit;
    }
    Node node = cluster.node(leader);
    return plan.reads() ? node::read : node::submit;
  }
}
