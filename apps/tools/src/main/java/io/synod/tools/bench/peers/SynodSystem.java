package io.synod.tools.bench.peers;

import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.SynodStarter;
import io.synod.tools.load.ClusterStateMachines;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** This build. Its settings are the defaults, except for the system properties {@code synod.*}. */
final class SynodSystem implements ComparedSystem {
  static final String NAME = "synod";

  private final LocalCluster cluster;
  private final ClusterStateMachines clusterStateMachines;
  private final Node leader;

  private SynodSystem(LocalCluster cluster, ClusterStateMachines clusterStateMachines,
      Node leader) {
    this.cluster = cluster;
    this.clusterStateMachines = clusterStateMachines;
    this.leader = leader;
  }

  private static Map<String, String> keys() {
    return System.getProperties().stringPropertyNames().stream()
        .filter(key -> key.startsWith("synod."))
        .collect(Collectors.toMap(key -> key, System::getProperty));
  }

  /** Provides this build like the other systems. */
  static final class Offer implements Provider {
    @Override
    public String name() {
      return NAME;
    }

    @Override
    public ComparedSystem start(Setup setup) throws InterruptedException {
      ClusterStateMachines clusterStateMachines = new ClusterStateMachines();
      LocalCluster cluster = new LocalCluster(
          "bench", setup.nodes(), 0, setup.directory(), keys(), clusterStateMachines,
          new SynodStarter());
      cluster.start();
      return new SynodSystem(cluster, clusterStateMachines, cluster.node(cluster.awaitLeader()));
    }
  }

  @Override
  public CompletionStage<Outcome> submit(byte[] command) {
    return leader.submit(command);
  }

  @Override
  public long applied(int node) {
    return clusterStateMachines.commands(node);
  }

  @Override
  public void close() {
    cluster.close();
  }
}
