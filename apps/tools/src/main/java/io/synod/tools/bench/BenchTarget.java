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
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;

/** The cluster of a plan in this process, and the way of commands to it. For one thread; blocks. */
final class BenchTarget implements AutoCloseable {
  final BenchPlan plan;
  final ClusterStateMachines machines = new ClusterStateMachines();
  final LocalCluster cluster;
  private final Wiring wiring;
  private final Optional<MasterGroup> masters;
  /** They stay for all rounds, because the JVM would compile again after each new connection. */
  private final Map<Integer, SynodClient> clients = new TreeMap<>();

  /** Starts a master if the variant needs one, but no node yet. */
  BenchTarget(BenchPlan plan, NodeStarter starter) throws IOException, InterruptedException {
    this.plan = plan;
    Map<String, String> keys = plan.keys();
    this.masters = MasterGroup.startFor(keys, plan.directory(), new SynodStarter());
    this.wiring = plan.deployment().wire(plan.nodes(), plan.directory());
    this.cluster = new LocalCluster(
        BenchPlan.CLUSTER, plan.nodes(), wiring, plan.directory(), keys, machines, starter);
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
      masters.ifPresent(MasterGroup::close);
    }
  }
}
