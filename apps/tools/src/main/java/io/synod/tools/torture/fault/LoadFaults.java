package io.synod.tools.torture.fault;

import io.synod.api.transport.PeerAddress;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.cluster.TorturedShards;
import io.synod.tools.torture.fault.Fault.Loses;
import io.synod.tools.torture.fault.Fault.Need;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Ten times as many clients as are enough to keep the nodes busy. */
final class LoadFaults {
  /** For each node. With ten times as many, more commands wait than a node accepts. */
  private static final int CLIENTS = TortureCluster.MAX_WAITING / 5;
  private static final int TIMES = 10;
  private static final int MILLIS = 4_000;
  private static final int ANSWER_SECONDS = 2;
  private static final int RECOVERY_SECONDS = 10;
  private static final int PAUSE_MILLIS = 100;

  private LoadFaults() {}

  static List<Fault> all() {
    return List.of(new Fault("overload", Need.REDIS, Loses.NOTHING, LoadFaults::overload));
  }

  private static void overload(Scene scene) throws InterruptedException {
    List<PeerAddress> nodes =
        flooded(scene).stream().map(node -> scene.cluster.redisAddresses().get(node)).toList();
    Flood.Answers usual = answers(nodes, CLIENTS);
    Flood.Answers overload = answers(nodes, CLIENTS * TIMES);
    scene.say(String.format(Locale.ROOT, "%,d requests took effect; of ten times as many clients"
        + " %,d, 99 %% within %,d ms, and %,d were rejected",
        usual.done(), overload.done(), overload.p99Millis(), overload.rejected()));
    if (overload.rejected() == 0) {
      scene.slow("overloaded nodes rejected nothing");
    }
    if (overload.p99Millis() > scene.timeLimit(ANSWER_SECONDS).toMillis()) {
      scene.slow("overloaded nodes needed " + overload.p99Millis() + " ms for an answer");
    }
    awaitRecovery(scene);
  }

  /** Of hosts, those with a copy of the shard that gets the requests. */
  private static List<Integer> flooded(Scene scene) {
    return scene.cluster.shards().flatMap(shards -> shards.groups().stream()
        .filter(group -> group.path("name").asText().equals(shards.groupOf(Flood.KEY)))
        .findFirst()).map(TorturedShards::hosts).orElseGet(scene::replicas);
  }

  private static Flood.Answers answers(List<PeerAddress> nodes, int clients)
      throws InterruptedException {
    try (Flood flood = new Flood(nodes, clients)) {
      Wait.pause(MILLIS);
      return flood.next();
    }
  }

  private static void awaitRecovery(Scene scene) throws InterruptedException {
    long begin = System.nanoTime();
    Duration time = Duration.ZERO;
    while (time.compareTo(scene.timeLimit()) < 0 && !scene.replicas().stream()
        .allMatch(node -> scene.workload.refusal(node).isEmpty())) {
      Wait.pause(PAUSE_MILLIS);
      time = Duration.ofNanos(System.nanoTime() - begin);
    }
    if (time.compareTo(scene.timeLimit(RECOVERY_SECONDS)) > 0) {
      scene.slow("after an overload the service needed " + time.toSeconds()
          + " s until all nodes accepted commands");
    }
  }
}
