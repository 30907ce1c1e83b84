package io.synod.tools.torture.fault;

import io.synod.testkit.cluster.Wait;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.fault.Fault.Loses;
import io.synod.tools.torture.fault.Fault.Need;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** Servers end without warning, or stand still. */
final class ProcessFaults {
  private static final int RESTARTS = 4;
  private static final int STOP_MILLIS = 8_000;

  private ProcessFaults() {}

  static List<Fault> all() {
    return List.of(
        new Fault("kill", Need.NOTHING, Loses.ONE_NODE, ProcessFaults::killOne),
        new Fault("kill-majority", Need.NOTHING, Loses.MAJORITY, ProcessFaults::killMajority),
        new Fault("kill-all", Need.NOTHING, Loses.ALL_NODES, ProcessFaults::killAll),
        new Fault("kill-rolling", Need.NOTHING, Loses.ALL_NODES, ProcessFaults::killRolling),
        new Fault("kill-again", Need.NOTHING, Loses.ONE_NODE, ProcessFaults::killAgain),
        new Fault("pause", Need.NOTHING, Loses.NOTHING, ProcessFaults::pause));
  }

  private static void killOne(Scene scene) throws IOException, InterruptedException {
    int victim = scene.victim();
    scene.say("kill -9 " + TortureCluster.id(victim));
    scene.cluster.kill(List.of(victim));
    scene.hold();
    scene.start(List.of(victim));
  }

  private static void killMajority(Scene scene) throws IOException, InterruptedException {
    List<Integer> members = new ArrayList<>(scene.members());
    Collections.shuffle(members, scene.random);
    List<Integer> victims = members.subList(0, members.size() / 2 + 1);
    scene.say("kill -9 " + victims.stream().map(TortureCluster::id).sorted()
        .collect(Collectors.joining(", ")));
    scene.cluster.kill(victims);
    scene.start(victims);
  }

  private static void killAll(Scene scene) throws IOException, InterruptedException {
    scene.say("kill -9 all nodes");
    scene.cluster.kill(scene.all());
    scene.start(scene.all());
  }

  private static void killRolling(Scene scene) throws IOException, InterruptedException {
    scene.say("kill -9 one node after the other");
    for (int node : scene.all()) {
      scene.cluster.kill(List.of(node));
      scene.start(List.of(node));
    }
  }

  private static void killAgain(Scene scene) throws IOException, InterruptedException {
    int victim = scene.victim();
    scene.say("kill -9 " + TortureCluster.id(victim) + ", " + RESTARTS + " times");
    for (int i = 0; i < RESTARTS; i++) {
      scene.cluster.kill(List.of(victim));
      scene.start(List.of(victim));
      Wait.pause(scene.random.nextInt(1_000));
    }
  }

  /** Longer than all time-outs of the other nodes. */
  private static void pause(Scene scene) throws InterruptedException {
    int victim = scene.victim();
    scene.say("SIGSTOP " + TortureCluster.id(victim));
    scene.cluster.signal(victim, "STOP");
    try {
      Wait.pause(STOP_MILLIS);
      scene.holdWithout(victim);
    } finally {
      scene.cluster.signal(victim, "CONT");
    }
  }
}
