package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeObserver;
import io.synod.api.replication.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClosedLeaderTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir
  private Path directory;
  private final Map<NodeId, Node> nodes = new TreeMap<>();
  private final List<NodeObserver.LeaderChange> reasons = new CopyOnWriteArrayList<>();

  @BeforeEach
  void start() throws Exception {
    for (String id : List.of("n1", "n2", "n3")) {
      nodes.put(NodeId.of(id), Synod.node().set("synod.node", id)
          .set("synod.cluster", "closed-" + directory).set("synod.transport", "local")
          .set("synod.members", "n1@localhost:1,n2@localhost:2,n3@localhost:3")
          .set("synod.data", directory.resolve(id).toString()).observer(new NodeObserver() {
            @Override
            public void leaderChanged(NodeId leader, LeaderChange reason) {
              reasons.add(reason);
            }
          }).stateMachine(new CountingMachine()).start());
    }
    submit();
    nodes.values().forEach(node -> await().atMost(TIMEOUT).until(() -> leader(node) != null));
    reasons.clear();
  }

  @AfterEach
  void killAll() {
    nodes.values().forEach(Node::kill);
  }

  private void submit() {
    assertThat(nodes.values().iterator().next().submit(new byte[1]).toCompletableFuture())
        .succeedsWithin(TIMEOUT).isInstanceOf(Outcome.Applied.class);
  }

  private static NodeId leader(Node node) {
    return node.status().toCompletableFuture().join().leader().orElse(null);
  }

  private Node removeLeader() {
    return nodes.remove(leader(nodes.values().iterator().next()));
  }

  @Test
  void theOthersHaveALeaderBeforeTheClosedOneIsSilent() {
    removeLeader().close();
    submit();
    assertThat(reasons).isNotEmpty().containsOnly(NodeObserver.LeaderChange.REPLACED);
  }

  @Test
  void aKilledLeaderTellsNobody() {
    removeLeader().kill();
    submit();
    assertThat(reasons).isNotEmpty().containsOnly(NodeObserver.LeaderChange.SILENT);
  }

  @Test
  void theLastLeaderDoesNotWaitForMembersThatAreClosed() {
    removeLeader().close();
    removeLeader().close();
    long before = System.nanoTime();
    nodes.values().forEach(Node::close);
    assertThat(Duration.ofNanos(System.nanoTime() - before)).isLessThan(Duration.ofSeconds(1));
  }
}
