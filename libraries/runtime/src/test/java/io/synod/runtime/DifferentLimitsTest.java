package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.api.node.Node;
import io.synod.api.replication.Limits;
import io.synod.api.replication.Outcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** While an operator changes a limit node by node, the nodes have different limits. */
class DifferentLimitsTest {
  private static final int MB = 1 << 20;

  @TempDir Path directory;

  private final List<Node> nodes = new ArrayList<>();

  @AfterEach
  void closeAll() {
    nodes.forEach(Node::close);
  }

  private static <T> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(30, TimeUnit.SECONDS).join();
  }

  private NodeBuilder builder(String id) {
    return Synod.node().set("synod.node", id).set("synod.cluster", directory.toString())
        .set("synod.data", directory.resolve(id).toString()).stateMachine(new CountingMachine());
  }

  @Test
  void aCommandThatIsTooLargeForTheLeaderIsRejectedAndTheNextOneIsApplied() throws Exception {
    for (int i = 1; i <= 3; i++) {
      nodes.add(builder("n" + i)
          .set("synod.transport", "local").set("synod.election", "fixed")
          .set("synod.election.leader", "n1")
          .set("synod.members", "n1@localhost:1,n2@localhost:2,n3@localhost:3")
          .set("synod.replication.max-command", i == 2 ? "4M" : "1M").start());
    }
    Node n2 = nodes.get(1);
    await().atMost(30, TimeUnit.SECONDS).until(() -> get(n2.status()).logFormat() >= 2);

    CompletionStage<Outcome> large = n2.submit(new byte[2 * MB]);
    CompletionStage<Outcome> next = n2.submit(new byte[1]);

    assertThat(get(large)).isInstanceOfSatisfying(Outcome.Rejected.class, rejected -> {
      assertThat(rejected.reason()).isEqualTo(Outcome.Rejected.Reason.TOO_LARGE);
      assertThat(rejected.detail()).contains("synod.replication.max-command");
    });
    assertThat(get(next)).isInstanceOf(Outcome.Applied.class);
  }

  private Node alone(String maxFrame) throws Exception {
    Node node = builder("n1").set("synod.listen", "127.0.0.1:0")
        .set("synod.members", "n1@127.0.0.1:1").set("synod.transport.max-frame", maxFrame).start();
    nodes.add(node);
    return node;
  }

  private static CompletionStage<Limits> raiseResults(Node node) {
    return node.changeLimits(now -> new Limits(
        now.sessionTimeoutMillis(), 200 * MB, 200L * MB, now.dataBytes()));
  }

  @Test
  void resultsMustFitIntoTheFramesOfEachNode() throws Exception {
    Node large = alone("256M");
    assertThat(get(large.submit(new byte[1]))).isInstanceOf(Outcome.Applied.class);
    assertThat(get(raiseResults(large)).resultBytes()).isEqualTo(200 * MB);
    large.close();
    assertThatThrownBy(() -> get(alone("64M").stopped()))
        .hasMessageContaining("synod.transport.max-frame").hasMessageContaining("209780736");

    Node again = alone("256M");
    assertThatThrownBy(() -> get(again.changeLimits(now -> new Limits(
        now.sessionTimeoutMillis(), 300 * MB, 300L * MB, now.dataBytes()))))
        .hasMessageContaining("synod.transport.max-frame");
  }
}
