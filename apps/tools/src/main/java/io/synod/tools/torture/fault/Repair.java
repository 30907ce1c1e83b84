package io.synod.tools.torture.fault;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.admin.ChangeRequest;
import io.synod.api.membership.Change;
import io.synod.api.model.NodeId;
import io.synod.commands.cli.CommandFailedException;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.torture.cluster.TortureCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What an operator does for a node that has lost its files. */
public final class Repair {
  private static final Duration CHANGE = Duration.ofSeconds(40);

  private final Scene scene;

  public Repair(Scene scene) {
    this.scene = scene;
  }

  /** Starts the node with an empty directory, and lets the new store vote. */
  public void replaceStore(int node) throws IOException, InterruptedException {
    scene.cluster.kill(List.of(node));
    scene.cluster.empty(node, true);
    scene.cluster.start(node);
    scene.awaitStart(node);
    // If it has ended, the check of the service reports why. The master repairs a host.
    if (scene.cluster.shards().isEmpty() && scene.cluster.isAlive(node)
        && scene.members().contains(node)) {
      voteAgain(node);
    }
  }

  /** Replaces each member by itself that does not vote. */
  public void letAllVote() throws InterruptedException {
    if (scene.cluster.shards().isPresent()) {
      scene.damaged().ifPresent(this::replaceCopies);
      return;
    }
    for (int member : scene.members()) {
      Optional<JsonNode> status = scene.cluster.get(member, "/status");
      if (status.isPresent() && !status.get().path("speaking").asBoolean()) {
        voteAgain(member);
      }
    }
  }

  /** Damaged files of one group stop only its copy, which is then made again. */
  private void replaceCopies(int host) {
    String id = TortureCluster.id(host);
    for (JsonNode group : scene.cluster.shards().orElseThrow().groups()) {
      String problems = group.path("problems").toString();
      if (!group.path("moving").asBoolean() && problems.contains("the copy at " + id + ":")) {
        scene.say("replacing the replica of " + group.path("name").asText() + " at " + id + " "
            + problems + ": " + Operator.outcome(
                scene.cluster, host, HostChanges.PATH, HostChanges.move(group, host, host)));
      }
    }
  }

  /** Replaces the member by itself, unless it is healthy without that. */
  private void voteAgain(int node) throws InterruptedException {
    ChangeRequest change = new ChangeRequest(Optional.empty(),
        new Change.Replace(NodeId.of(TortureCluster.id(node)), scene.cluster.seat(node)));
    String failure = "";
    long until = System.nanoTime() + scene.timeLimit().toNanos();
    for (int i = 0; hasProblem(node); i++) {
      if (until - System.nanoTime() < 0) {
        scene.say("replacing " + TortureCluster.id(node) + " by itself failed: " + failure);
        return;
      }
      List<Integer> others =
          scene.replicas().stream().filter(replica -> replica != node).toList();
      int other = others.get(i % others.size());
      try {
        scene.cluster.admin(other).post("/members", change.toJson(), CHANGE);
        scene.say(TortureCluster.id(node) + " votes again");
        return;
      } catch (CommandFailedException e) {
        failure = e.getMessage();
        Wait.pause(1_000);
      }
    }
  }

  /** A member without a vote, such as a node of disk-paxos, is healthy with an empty store. */
  private boolean hasProblem(int node) {
    return scene.cluster.get(node, "/status")
        .filter(status -> status.path("problem").isNull()).isEmpty();
  }
}
