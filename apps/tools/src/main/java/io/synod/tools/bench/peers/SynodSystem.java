package io.synod.tools.bench.peers;

import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.client.SynodClient;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.SynodStarter;
import io.synod.tools.cluster.Wiring;
import io.synod.tools.load.ClusterStateMachines;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** This build. Its settings are the defaults, except for the system properties {@code synod.*}. */
final class SynodSystem implements ComparedSystem {
  static final String NAME = "synod";

  private final LocalCluster cluster;
  private final ClusterStateMachines clusterStateMachines;
  private final Node leader;
  private final Optional<SynodClient> client;

  private SynodSystem(LocalCluster cluster, ClusterStateMachines clusterStateMachines,
      Node leader, Optional<SynodClient> client) {
    this.client = client;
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
    public ComparedSystem start(Setup setup, Wiring wiring) throws InterruptedException {
      ClusterStateMachines clusterStateMachines = new ClusterStateMachines(setup.delays());
      LocalCluster cluster = new LocalCluster(
          "bench", setup.nodes(), wiring, setup.directory(), keys(), clusterStateMachines,
          new SynodStarter());
      cluster.start();
      int leader = cluster.awaitLeader(); // the clients of the other systems use it, too
      setup.delays().leads(leader);
      return new SynodSystem(cluster, clusterStateMachines, cluster.node(leader),
          setup.deployment().remote()
              ? Optional.of(wiring.client("bench", leader)) : Optional.empty());
    }
  }

  @Override
  public CompletionStage<Outcome> submit(byte[] command) {
    return client.isPresent() ? client.get().submit(command) : leader.submit(command);
  }

  @Override
  public long applied(int node) {
    return clusterStateMachines.commands(node);
  }

  @Override
  public void close() {
    client.ifPresent(SynodClient::close);
    cluster.close();
  }
}
