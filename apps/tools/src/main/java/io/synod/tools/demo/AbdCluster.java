package io.synod.tools.demo;

import io.synod.api.abd.AbdNode;
import io.synod.api.abd.AbdStatistics;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.Synod;
import io.synod.testkit.cluster.InProcessCluster;
import io.synod.testkit.cluster.NodeAddresses;
import io.synod.tools.cluster.SynodStarter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;

/** Nodes with atomic registers in this process. Counts their operations across restarts. */
final class AbdCluster extends InProcessCluster<AbdNode> {
  private final Map<String, String> keys;
  private AbdStatistics ended = AbdStatistics.NONE;

  /** Does not start any node yet. */
  AbdCluster(DemoPlan plan) {
    super(plan.directory(), NodeAddresses.free(plan.nodes()), plan.nodes(), AbdNode::kill,
        AbdNode::close);
    keys = new LinkedHashMap<>(plan.keys());
    keys.put("synod.cluster", DemoPlan.CLUSTER);
  }

  void start(int index) {
    start(index, keys, AbdCluster::startRegisters);
  }

  private static AbdNode startRegisters(Map<String, String> keys) {
    NodeBuilder builder = Synod.node();
    keys.forEach(builder::set);
    return SynodStarter.explained(builder::startRegisters);
  }

  void startAll() {
    IntStream.range(0, size()).forEach(this::start);
  }

  @Override
  public void kill(int index) {
    ended = ended.plus(counts(index));
    super.kill(index);
  }

  /** The statistics of all nodes, including those from before their restarts. */
  AbdStatistics statistics() {
    return running().stream().map(this::counts).reduce(ended, AbdStatistics::plus);
  }

  private AbdStatistics counts(int index) {
    return node(index).counts().toCompletableFuture().join();
  }
}
