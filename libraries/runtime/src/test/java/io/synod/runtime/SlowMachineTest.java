package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.format.Feature;
import io.synod.api.model.Ballot;
import io.synod.api.node.Node;
import io.synod.api.node.NodeStatus;
import io.synod.api.replication.Outcome;
import io.synod.testkit.cluster.FreePorts;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes whose state machines wait for the test. */
@Tag("slow")
class SlowMachineTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final byte[] HOLD = "hold".getBytes(StandardCharsets.US_ASCII);

  @TempDir Path directory;

  private final List<Node> nodes = new ArrayList<>();
  private final List<CountingMachine> machines = new ArrayList<>();
  private int leader;
  private int follower;

  @BeforeEach
  void start() throws Exception {
    List<String> ids = List.of("n1", "n2", "n3");
    String members = ids.stream().map(id -> id + "@" + FreePorts.HOST + ":" + FreePorts.one())
        .collect(Collectors.joining(","));
    for (String id : ids) {
      CountingMachine machine = new CountingMachine();
      machines.add(machine);
      nodes.add(Synod.node().set("synod.node", id).set("synod.members", members)
          .set("synod.data", directory.resolve(id).toString())
          .set("synod.replication.request-timeout", "5s")
          .set("synod.election.timeout", "2s").stateMachine(machine).start());
    }
    await().atMost(PATIENCE).during(Duration.ofMillis(200)).until(
        () -> nodes.stream().allMatch(node -> status(node).logFormat() == Feature.HIGHEST_LEVEL));
    leader = IntStream.range(0, 3).filter(i -> status(nodes.get(i)).leading()).sum();
    follower = (leader + 1) % 3;
  }

  @AfterEach
  void closeAll() {
    machines.forEach(machine -> machine.release.countDown());
    nodes.forEach(Node::kill);
  }

  private static NodeStatus status(Node node) {
    return node.status().toCompletableFuture().join();
  }

  private CompletionStage<Outcome> hang(int node) throws InterruptedException {
    IntStream.range(0, 3).filter(i -> i != node).forEach(i -> machines.get(i).release.countDown());
    CompletionStage<Outcome> outcome = nodes.get(node).submit(HOLD);
    machines.get(node).holding.await();
    return outcome;
  }

  private void assertApplies(int node) {
    assertThat(nodes.get(node).submit(new byte[1])).succeedsWithin(PATIENCE)
        .isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void aHangingFollowerVotesAndSaysWhyItIsNotReady() throws Exception {
    Ballot ballot = status(nodes.get(leader)).promised();
    hang(follower);
    nodes.get((leader + 2) % 3).kill();

    await().atMost(PATIENCE).untilAsserted(() -> assertThat(status(nodes.get(follower)).problem())
        .get().asString().contains("state machine", "apply()"));

    assertApplies(leader);
    assertThat(status(nodes.get(leader)).promised()).isEqualTo(ballot);
    assertThat(status(nodes.get(follower)).backlog().bytes()).isPositive();
  }

  @Test
  void aHangingLeaderHandsOverAndItsCallersTimeOut() throws Exception {
    CompletionStage<Outcome> inTheLog = hang(leader);
    await().atMost(PATIENCE).until(() -> !status(nodes.get(leader)).leading());
    CompletionStage<Outcome> outside = nodes.get(leader).submit(new byte[1]);

    assertApplies(follower);
    assertThat(inTheLog).succeedsWithin(PATIENCE).isInstanceOf(Outcome.Indeterminate.class);
    assertThat(outside).succeedsWithin(PATIENCE).isInstanceOfSatisfying(Outcome.Rejected.class,
        rejected -> assertThat(rejected.reason()).isEqualTo(Outcome.Rejected.Reason.OVERLOADED));
  }

  @Test
  void closingRefusesNewCommandsAndLetsOpenOnesEnd() throws Exception {
    CompletionStage<Outcome> open = hang(follower);
    CompletableFuture<Void> closed = CompletableFuture.runAsync(nodes.get(follower)::close);
    await().pollInterval(Duration.ofMillis(5)).until(() ->
        nodes.get(follower).submit(new byte[1]).toCompletableFuture()
            .completeOnTimeout(null, 20, TimeUnit.MILLISECONDS).join() instanceof Outcome.Rejected);

    machines.get(follower).release.countDown();

    assertThat(open).succeedsWithin(PATIENCE).isInstanceOf(Outcome.Applied.class);
    assertThat(closed).succeedsWithin(PATIENCE);
  }
}
