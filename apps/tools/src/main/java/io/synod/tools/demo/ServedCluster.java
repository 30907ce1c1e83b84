package io.synod.tools.demo;

import io.synod.api.replication.ReadMode;
import io.synod.server.cli.Progress;
import io.synod.tools.cluster.LocalCluster;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** A running cluster of single nodes, and its clients. For one thread; blocks. */
final class ServedCluster extends RunningClients {
  private final LocalCluster cluster;

  ServedCluster(DemoPlan plan, LocalCluster cluster, Consumer<String> say, Progress progress) {
    super(plan, cluster.addresses(), say, progress);
    this.cluster = cluster;
  }

  /** Stops the leader like a crash, and returns its index. */
  int killLeader() throws InterruptedException {
    int leader = cluster.awaitLeader();
    long before = System.nanoTime();
    cluster.kill(leader);
    long after = System.nanoTime();
    load.tell(statistics -> statistics.killed(before, after));
    say.accept("killed the leader " + LocalCluster.id(leader));
    return leader;
  }

  /** Ends the clients, and compares what they have observed with the state of these members. */
  CheckedRun end(List<Integer> members) throws InterruptedException {
    return end(statistics -> {
      Map<String, Optional<byte[]>> states = new LinkedHashMap<>();
      for (int member : members) {
        states.put(LocalCluster.id(member), cluster.node(member) == null ? Optional.empty()
            : AcknowledgedWritesCheck.state(cluster.node(member)
                .read(ReadMode.STALE, statistics.newest(), LedgerMachine.readAll())));
      }
      return states;
    });
  }
}
