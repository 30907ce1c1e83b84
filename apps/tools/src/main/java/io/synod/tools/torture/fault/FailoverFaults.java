package io.synod.tools.torture.fault;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.model.Role;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.fault.Fault.Loses;
import io.synod.tools.torture.fault.Fault.Need;
import java.io.IOException;
import java.util.List;

/** The hard cases of variants that go on by taking the vote from a member that fails. */
final class FailoverFaults {
  private static final int POLL_MILLIS = 10;
  private static final int PROMOTION_SECONDS = 20;
  /** A running node renews its mark at the witness soon after a start and after each change. */
  private static final int MARK_MILLIS = 3_000;

  private FailoverFaults() {}

  static List<Fault> all() {
    return List.of(
        new Fault("kill-returning", Need.FAILOVER, Loses.ONE_NODE, FailoverFaults::killReturning),
        new Fault("kill-all-one-stays", Need.WITNESS, Loses.ALL_NODES,
            FailoverFaults::oneStaysDown).withoutChanges());
  }

  /** The member fails again while it gets its vote back. */
  private static void killReturning(Scene scene) throws IOException, InterruptedException {
    int victim = scene.replica();
    scene.say("kill -9 " + TortureCluster.id(victim) + ", and again when it gets its vote back");
    scene.cluster.kill(List.of(victim));
    scene.holdWithout(victim);
    List<Integer> others = scene.replicas().stream().filter(node -> node != victim).toList();
    scene.cluster.start(victim);
    Wait.until(scene.timeLimit(PROMOTION_SECONDS), POLL_MILLIS, () -> others.stream().anyMatch(at ->
        scene.cluster.get(at, "/members").filter(now -> isPromoted(victim, now)).isPresent()));
    scene.cluster.kill(List.of(victim));
    scene.holdWithout(victim);
    scene.start(List.of(victim));
  }

  private static boolean isPromoted(int node, JsonNode members) {
    JsonNode newest = members.hasNonNull("pending") ? members.path("pending") : members;
    return TortureCluster.members(newest, Role.ACCEPTOR::equals).contains(node);
  }

  /** All nodes end at once, and one member does not come back for a while. */
  private static void oneStaysDown(Scene scene) throws IOException, InterruptedException {
    Wait.pause(MARK_MILLIS);
    int victim = scene.replica();
    scene.say("kill -9 all nodes; " + TortureCluster.id(victim) + " stays down");
    scene.cluster.kill(scene.all());
    scene.start(scene.others(victim));
    scene.holdWithout(victim);
    scene.start(List.of(victim));
  }
}
