package io.synod.tools.torture.fault;

import io.synod.testkit.cluster.Wait;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.fault.Fault.Loses;
import io.synod.tools.torture.fault.Fault.Need;
import io.synod.tools.workload.Answer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Connections between nodes are interrupted or slow. Clients reach every node all the time. */
final class NetworkFaults {
  private static final int FLAPS = 8;
  private static final int FLAP_MILLIS = 600;
  private static final int KILO = 1000;
  /** The bandwidth of a node is between this and twice as much. */
  private static final int LEAST_KB_PER_SECOND = 250;
  /** Needs longer than a leader may be silent, and fits into a witness. */
  private static final int LARGE_KB = 500;
  /** Several times as long as it takes to send the value to each node once. */
  private static final int LARGE_SECONDS = 40;

  /** What one node sends to another. */
  private record Link(int from, int to) {}

  private NetworkFaults() {}

  static List<Fault> all() {
    return List.of(
        fault("partition", NetworkFaults::partition),
        fault("partition-one-way", NetworkFaults::oneWay),
        fault("partition-partial", NetworkFaults::partial),
        fault("partition-flapping", NetworkFaults::flapping),
        fault("slow-network", NetworkFaults::slow),
        fault("low-bandwidth", NetworkFaults::lowBandwidth),
        new Fault("link-cut", Need.FAILOVER_NETWORK, Loses.NOTHING, NetworkFaults::linkCut)
            .withoutChanges());
  }

  private static Fault fault(String name, Fault.Action action) {
    return new Fault(name, Need.NETWORK, Loses.NOTHING, action);
  }

  private static void partition(Scene scene) throws InterruptedException {
    List<Integer> nodes = new ArrayList<>(scene.all());
    Collections.shuffle(nodes, scene.random);
    int size = 1 + scene.random.nextInt(nodes.size() / 2);
    List<Integer> some = nodes.subList(0, size);
    List<Integer> others = nodes.subList(size, nodes.size());
    scene.say("no connection between " + names(some) + " and " + names(others));
    separate(scene, some, others, scene::hold);
  }

  /** What happens while links are cut. */
  interface Meanwhile {
    void run() throws InterruptedException;
  }

  static void separate(Scene scene, List<Integer> some, List<Integer> others, Meanwhile meanwhile)
      throws InterruptedException {
    List<Link> links = between(some, others);
    links.addAll(between(others, some));
    cut(scene, links);
    try {
      meanwhile.run();
    } finally {
      join(scene, links);
    }
  }

  /** Both sides still reach the master or the auxiliaries, and one of them must go on. */
  private static void linkCut(Scene scene) throws InterruptedException {
    int victim = scene.replica();
    List<Integer> others = scene.replicas().stream().filter(node -> node != victim).toList();
    String what = "no connection between " + TortureCluster.id(victim) + " and " + names(others);
    scene.say(what);
    separate(scene, List.of(victim), others, () -> scene.holdWhileServing("there is " + what));
  }

  private static void oneWay(Scene scene) throws InterruptedException {
    int victim = scene.victim();
    boolean deaf = scene.random.nextBoolean();
    scene.say(TortureCluster.id(victim) + (deaf ? " receives nothing from" : " reaches none of")
        + " the other nodes");
    List<Integer> others = scene.others(victim);
    interrupt(scene, deaf ? between(others, List.of(victim)) : between(List.of(victim), others));
  }

  /** Only the hub has connections to all others. */
  private static void partial(Scene scene) throws InterruptedException {
    int hub = scene.victim();
    scene.say("the nodes have connections to " + TortureCluster.id(hub) + " only");
    List<Integer> others = scene.others(hub);
    interrupt(scene, between(others, others));
  }

  private static void flapping(Scene scene) throws InterruptedException {
    int victim = scene.victim();
    scene.say(TortureCluster.id(victim) + " loses its connections again and again");
    List<Link> links = between(List.of(victim), scene.others(victim));
    links.addAll(between(scene.others(victim), List.of(victim)));
    for (int i = 0; i < FLAPS; i++) {
      cut(scene, links);
      try {
        Wait.pause(scene.random.nextInt(FLAP_MILLIS));
      } finally {
        join(scene, links);
      }
      Wait.pause(scene.random.nextInt(FLAP_MILLIS));
    }
  }

  private static void slow(Scene scene) throws InterruptedException {
    int victim = scene.victim();
    scene.say("what " + TortureCluster.id(victim) + " sends is delayed, and partly lost");
    scene.network.slow(victim);
    try {
      scene.hold();
    } finally {
      scene.network.fast(victim);
    }
  }

  private static void lowBandwidth(Scene scene) throws InterruptedException {
    int rate = LEAST_KB_PER_SECOND + scene.random.nextInt(LEAST_KB_PER_SECOND);
    scene.say("each node can send only " + rate + " kB/s");
    scene.all().forEach(node -> scene.network.limit(node, rate * KILO));
    try {
      // An earlier release may repeat a large value without end.
      if (scene.all().stream().noneMatch(scene.cluster::hasEarlierRelease)) {
        writeLargeValue(scene);
      }
      scene.hold();
    } finally {
      scene.all().forEach(scene.network::fast);
    }
  }

  private static void writeLargeValue(Scene scene) {
    long begin = System.nanoTime();
    Optional<Answer> answer =
        scene.workload.writeLarge(LARGE_KB * KILO, scene.timeLimit(LARGE_SECONDS));
    long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin);
    String what = "a value of " + LARGE_KB + " kB";
    answer.ifPresent(outcome -> {
      if (outcome instanceof Answer.Done) {
        scene.say(what + " was written in " + millis + " ms");
      } else if (outcome instanceof Answer.Rejected rejected) {
        scene.say(what + " was rejected: " + rejected.reason()); // the limits may be lower
      } else {
        scene.slow("with low bandwidth, " + what + " got no answer in " + millis + " ms");
      }
    });
  }

  private static void interrupt(Scene scene, List<Link> links) throws InterruptedException {
    cut(scene, links);
    try {
      scene.hold();
    } finally {
      join(scene, links);
    }
  }

  private static void cut(Scene scene, List<Link> links) {
    links.forEach(link -> scene.network.cut(link.from(), link.to()));
  }

  private static void join(Scene scene, List<Link> links) {
    links.forEach(link -> scene.network.join(link.from(), link.to()));
  }

  private static List<Link> between(List<Integer> from, List<Integer> to) {
    List<Link> links = new ArrayList<>();
    for (int a : from) {
      to.stream().filter(b -> b != a).forEach(b -> links.add(new Link(a, b)));
    }
    return links;
  }

  private static String names(List<Integer> nodes) {
    return nodes.stream().sorted().map(TortureCluster::id).collect(Collectors.joining(", "));
  }
}
