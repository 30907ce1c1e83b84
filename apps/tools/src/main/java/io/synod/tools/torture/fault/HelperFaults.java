package io.synod.tools.torture.fault;

import io.synod.api.membership.Seat;
import io.synod.testkit.cluster.TcpProxy.State;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.cluster.MasterGroup;
import io.synod.tools.torture.cluster.AcceptorPlaces;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.fault.Fault.Loses;
import io.synod.tools.torture.fault.Fault.Need;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * What some variants need besides the nodes fails: passive acceptors, the witness, the
 * configuration master.
 */
final class HelperFaults {
  private static final int NOTICE_SECONDS = 30;
  private static final int POLL_MILLIS = 200;

  private HelperFaults() {}

  static List<Fault> all() {
    List<Fault> all = new ArrayList<>(List.of(
        new Fault("acceptor-lost", Need.ACCEPTORS, Loses.ONE_NODE, HelperFaults::acceptorLost),
        new Fault("master-kill", Need.MASTER, Loses.ONE_NODE, HelperFaults::masterKilled),
        new Fault("master-kill-all", Need.MASTER, Loses.ONE_NODE, HelperFaults::allMastersKilled)));
    for (State state : List.of(State.DOWN, State.HANGS, State.SLOW, State.MUTE)) {
      all.add(unreliable("witness", Need.WITNESS, state));
      all.add(unreliable("master", Need.MASTER, state));
    }
    return all;
  }

  /** A node fails while the helper is of little use. The others go on once it is of use again. */
  private static Fault unreliable(String helper, Need need, State state) {
    String name = helper + "-" + state.name().toLowerCase(Locale.ROOT);
    return new Fault(name, need, Loses.ONE_NODE, scene -> {
      int victim = scene.replica();
      scene.say("then kill -9 " + TortureCluster.id(victim));
      scene.cluster.helper().set(state);
      try {
        scene.hold();
        scene.cluster.kill(List.of(victim));
        scene.hold();
        if (state != State.SLOW) {
          scene.cluster.helper().set(State.WORKS);
        }
        scene.holdWithout(victim);
      } finally {
        scene.cluster.helper().set(State.WORKS);
      }
      scene.start(List.of(victim));
    });
  }

  /** The members must say so before they need the master, and go on with what it had on disk. */
  private static void allMastersKilled(Scene scene) throws IOException, InterruptedException {
    MasterGroup masters = scene.cluster.masters().orElseThrow();
    int victim = scene.replica();
    scene.say("the whole configuration master stops; then kill -9 " + TortureCluster.id(victim));
    IntStream.range(0, masters.size()).forEach(masters::kill);
    try {
      awaitComplaint(scene);
      scene.cluster.kill(List.of(victim));
      scene.hold();
    } finally {
      IntStream.range(0, masters.size()).forEach(masters::start);
    }
    scene.holdWithout(victim);
    scene.start(List.of(victim));
  }

  private static void awaitComplaint(Scene scene) throws InterruptedException {
    if (!Wait.until(scene.timeLimit(NOTICE_SECONDS), POLL_MILLIS,
        () -> scene.replicas().stream().allMatch(node -> namesMaster(scene, node)))) {
      scene.slow("the configuration master has stopped, but not all members say so");
    }
  }

  /** Earlier releases do not watch the master, and a store without a vote does not need it. */
  private static boolean namesMaster(Scene scene, int node) {
    return scene.cluster.hasEarlierRelease(node) || scene.cluster.get(node, "/status")
        .filter(status -> !status.path("speaking").asBoolean()
            || status.path("warning").asText().contains("master")).isPresent();
  }

  /** A node that starts cannot use this acceptor. */
  private static void acceptorLost(Scene scene) throws IOException, InterruptedException {
    AcceptorPlaces places = scene.cluster.acceptors();
    List<Seat> seats = places.seats();
    String id = seats.get(scene.random.nextInt(seats.size())).id().name();
    int victim = scene.victim();
    scene.say(id + " is missing; kill -9 " + TortureCluster.id(victim));
    places.takeAway(id);
    try {
      scene.cluster.kill(List.of(victim));
      scene.start(List.of(victim));
      scene.holdWithout(victim);
    } finally {
      places.giveBack(id);
    }
  }

  /** When a node fails, the others ask the master for a configuration without it. */
  private static void masterKilled(Scene scene) throws IOException, InterruptedException {
    MasterGroup masters = scene.cluster.masters().orElseThrow();
    int master = scene.random.nextInt(masters.size());
    int victim = scene.victim();
    scene.say("a node of the configuration master stops; kill -9 " + TortureCluster.id(victim));
    masters.kill(master);
    try {
      scene.cluster.kill(List.of(victim));
      scene.holdWithout(victim);
    } finally {
      masters.start(master);
    }
    scene.start(List.of(victim));
  }
}
