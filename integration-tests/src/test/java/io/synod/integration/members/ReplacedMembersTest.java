package io.synod.integration.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeStatus;
import io.synod.api.transport.PeerAddress;
import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.ReplicaLog;
import io.synod.testkit.cluster.FreePorts;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.SynodStarter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All members that a node knows have been replaced while it was down, or before it was new. */
@Tag("slow")
class ReplacedMembersTest {
  private static final int AWAY = 2;
  private static final int NEW = 5;

  @TempDir
  private Path directory;
  private LocalCluster cluster;

  /** The members are n3, which is down, n4 and n5; n1 and n2 are gone. */
  @BeforeEach
  void replaceTheOthers() throws Exception {
    cluster = new LocalCluster("replaced", 3, 3, directory, Map.of(), () -> new ReplicaLog(""),
        new SynodStarter());
    cluster.start();
    cluster.start(3);
    cluster.start(4);
    cluster.awaitLeader();
    for (int initialMember : List.of(0, 1, AWAY)) {
      await().atMost(ChildProcess.TIMEOUT)
          .until(() -> cluster.status(initialMember).orElseThrow().voting());
    }
    cluster.stop(AWAY);
    change(0, new Change.SetMembers(Stream.of(AWAY, 3, 4).map(cluster::seat).toList()));
    cluster.stop(0);
    cluster.stop(1);
    cluster.awaitLeader();
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private void change(int at, Change change) throws Exception {
    ChangeOutcome outcome = cluster.node(at).membership().change(change, line -> {})
        .toCompletableFuture().get(ChildProcess.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    assertThat(outcome).isInstanceOf(ChangeOutcome.Active.class);
  }

  private void awaitCaughtUp(Node node) throws Exception {
    InstanceId least = cluster.status(cluster.awaitLeader()).orElseThrow().decided();
    await().atMost(ChildProcess.TIMEOUT).until(() -> status(node).voting()
        && !status(node).applied().before(least));
  }

  private static NodeStatus status(Node node) throws Exception {
    return node.status().toCompletableFuture()
        .get(ChildProcess.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  @Test
  void aRestartedMemberFindsTheNewMembers() throws Exception {
    cluster.start(AWAY);
    awaitCaughtUp(cluster.node(AWAY));
  }

  @Test
  void aNodeRemovedWhileItWasDownLearnsIt() throws Exception {
    cluster.start(AWAY);
    awaitCaughtUp(cluster.node(AWAY));
    cluster.stop(AWAY);
    change(3, new Change.Remove(NodeId.of("n3")));
    cluster.start(AWAY);
    await().atMost(ChildProcess.TIMEOUT).until(() -> cluster.status(AWAY).orElseThrow().problem()
        .filter(text -> text.contains("no longer a member")).isPresent());
  }

  @Test
  void aNewNodeConfiguredWithFormerMembersCanBeAdded() throws Exception {
    cluster.start(NEW);
    change(4, new Change.Add(cluster.seat(NEW)));
    awaitCaughtUp(cluster.node(NEW));
  }

  @Test
  void aMemberRestartsAtANewAddress() throws Exception {
    PeerAddress moved = new PeerAddress("127.0.0.1", FreePorts.one());
    Map<String, String> keys = cluster.keys(AWAY, Map.of("synod.cluster", "replaced"));
    keys.put("synod.listen", moved.toString());
    try (Node node = new SynodStarter().start(keys, new ReplicaLog(""))) {
      change(3, new Change.Replace(NodeId.of("n3"), Seat.of(NodeId.of("n3"), moved)));
      awaitCaughtUp(node);
    }
  }
}
