package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.format.Feature;
import io.synod.api.model.Ballot;
import io.synod.api.model.InstanceId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeStatus;
import io.synod.api.replication.ForwardingStateMachine;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.StateMachine;
import io.synod.testkit.cluster.FreePorts;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BusyLeaderTest {
  @TempDir Path directory;
  private final List<Node> nodes = new ArrayList<>();
  private final Semaphore answers = new Semaphore(0);

  private final class SlowQueries extends ForwardingStateMachine {
    private final StateMachine counter = new CountingMachine();

    @Override
    protected StateMachine inner() {
      return counter;
    }

    @Override
    public byte[] query(Context context, ByteBuffer query) {
      answers.acquireUninterruptibly();
      return new byte[0];
    }
  }

  @AfterEach
  void closeAll() {
    answers.release(2);
    nodes.forEach(Node::kill);
  }

  private static NodeStatus status(Node node) {
    return node.status().toCompletableFuture().join();
  }

  @Test
  void aBusyLeaderStaysAndAHangingOneIsReplaced() throws Exception {
    List<String> ids = List.of("n1", "n2", "n3");
    String members = ids.stream().map(id -> id + "@" + FreePorts.HOST + ":" + FreePorts.one())
        .collect(Collectors.joining(","));
    for (String id : ids) {
      nodes.add(Synod.node().set("synod.node", id).set("synod.members", members)
          .set("synod.data", directory.resolve(id).toString())
          .set("synod.election.timeout", "1s").stateMachine(new SlowQueries()).start());
    }
    await().atMost(Duration.ofMinutes(1)).during(Duration.ofMillis(200)).until(
        () -> nodes.stream().allMatch(node -> status(node).logFormat() == Feature.HIGHEST_LEVEL));
    Node leader = nodes.stream().filter(node -> status(node).leading()).findAny().orElseThrow();
    Node follower = nodes.get((nodes.indexOf(leader) + 1) % nodes.size());
    Ballot ballot = status(leader).promised();

    leader.read(ReadMode.STALE, InstanceId.NONE, new byte[0]);
    await().during(Duration.ofMillis(1_500))
        .until(() -> status(follower).promised().equals(ballot));
    answers.release();
    leader.submit(new byte[8]).toCompletableFuture().join();
    assertThat(status(leader).promised()).isEqualTo(ballot);

    leader.read(new byte[0]);
    await().atMost(Duration.ofMinutes(1)).until(() -> ballot.before(status(follower).promised()));
  }
}
