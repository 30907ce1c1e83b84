package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.api.node.Divergence;
import io.synod.api.node.Health;
import io.synod.api.node.Node;
import io.synod.api.node.NodeStatus;
import io.synod.api.replication.LogicalState;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.transport.PeerAddress;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes with files, one of which has a wrong state. */
@Tag("slow")
class RebuildTest {
  private static final String MEMBERS = "n1@localhost:1,n2@localhost:2,n3@localhost:3";
  private static final Duration LIMIT = Duration.ofSeconds(60);

  @TempDir
  private Path directory;
  private final Map<String, Node> nodes = new TreeMap<>();
  private final Map<String, Counter> machines = new TreeMap<>();

  private static final class Counter implements StateMachine {
    private final AtomicLong count = new AtomicLong();
    private volatile boolean failsSnapshots;

    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      count.incrementAndGet();
      return query(command);
    }

    @Override
    public byte[] query(ByteBuffer query) {
      return ByteBuffer.allocate(Long.BYTES).putLong(count.get()).array();
    }

    @Override
    public SnapshotContent snapshot() {
      if (failsSnapshots) {
        throw new IllegalStateException("not today");
      }
      return logicalState(null).orElseThrow().content();
    }

    @Override
    public Optional<LogicalState> logicalState(Context context) {
      byte[] now = query(null);
      return Optional.of(new LogicalState("1", out -> out.write(now)));
    }

    @Override
    public void restore(InputStream snapshot) throws IOException {
      count.set(new DataInputStream(snapshot).readLong());
    }
  }

  private void start(String name) throws Exception {
    machines.put(name, new Counter());
    nodes.put(name, builder(name).stateMachine(machines.get(name)).start());
  }

  private NodeBuilder builder(String name) {
    return Synod.node().set("synod.node", name).set("synod.cluster", "rebuild")
        .set("synod.members", MEMBERS).set("synod.transport", "local")
        .set("synod.listen", "localhost:" + name.substring(1))
        .set("synod.broadcast.retain-bytes", "0")
        .set("synod.data", directory.resolve(name).toString());
  }

  private static <T> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
  }

  private NodeStatus status(String name) {
    return get(nodes.get(name).status());
  }

  private String otherThan(String name) {
    return name.equals("n1") ? "n2" : "n1";
  }

  /** Returns the leader, whose count is 102 instead of 2, also in its snapshot. */
  private String spoilLeader() throws Exception {
    for (String name : List.of("n1", "n2", "n3")) {
      start(name);
    }
    assertThat(get(nodes.get("n1").submit(new byte[0]))).isInstanceOf(Outcome.Applied.class);
    String wrong = await().atMost(LIMIT).until(() -> status("n1").leader(), Optional::isPresent)
        .orElseThrow().name();
    machines.get(wrong).count.addAndGet(100);
    assertThat(get(nodes.get(wrong).submit(new byte[0]))).isInstanceOf(Outcome.Applied.class);
    await().atMost(LIMIT).until(() -> status(wrong).divergence() == Divergence.OWN_STATE);
    get(nodes.get(wrong).forceBackup()).close();
    return wrong;
  }

  @AfterEach
  void stop() {
    nodes.values().forEach(Node::kill);
  }

  @Test
  void aWrongStateFoundsANewClusterOnlyOnRequest() throws Exception {
    String wrong = spoilLeader();
    nodes.values().forEach(Node::close);

    assertThatThrownBy(builder(wrong).stateMachine(new Counter())::readStopped)
        .hasMessageContainingAll("differed", "synod.recover.outvoted=true");
    builder(otherThan(wrong)).stateMachine(new Counter()).readStopped().close();
    builder(wrong).set("synod.recover.outvoted", "true").stateMachine(new Counter())
        .readStopped().close();
  }

  @Test
  void aRebuiltLeaderKeepsItsStoreAndHasTheRightStateAlsoAfterACrash() throws Exception {
    String wrong = spoilLeader();
    NodeStatus before = status(wrong);

    get(nodes.get(wrong).rebuildFrom(NodeId.of(otherThan(wrong))));

    assertThat(machines.get(wrong).count).hasValue(2);
    assertThat(status(wrong)).extracting(NodeStatus::voting, NodeStatus::era)
        .containsExactly(true, before.era());
    nodes.get(wrong).kill();
    start(wrong);
    await().atMost(LIMIT).until(() -> nodes.keySet().stream()
        .allMatch(name -> status(name).health().equals(Health.GOOD)));
    assertThat(machines.get(wrong).count).hasValue(2);
    get(nodes.get(wrong).backup()).close();
  }

  @Test
  void theStateOfAMinorityReachesNoNewMemberAlsoAfterARestart() throws Exception {
    String wrong = spoilLeader();

    start("n4");
    assertThat(get(nodes.get(wrong).membership().change(
        new Change.Add(Seat.of(NodeId.of("n4"), new PeerAddress("localhost", 4))), step -> {})))
        .isInstanceOf(ChangeOutcome.Active.class);
    await().atMost(LIMIT).until(() -> machines.get("n4").count.get() >= 2);
    assertThat(machines.get("n4").count).hasValue(2);

    nodes.get(wrong).close();
    start(wrong);
    assertThat(status(wrong).divergence()).isEqualTo(Divergence.OWN_STATE);
    assertThatThrownBy(() -> get(nodes.get(wrong).backup())).hasMessageContaining("--force");
  }

  @Test
  void theMajorityCanBeRebuiltFromTheMinorityWhileItServes() throws Exception {
    String right = spoilLeader();
    assertThat(status(right).warning()).get().asString().contains("a majority can be wrong");

    for (String name : nodes.keySet().stream().filter(name -> !name.equals(right)).toList()) {
      get(nodes.get(name).rebuildFrom(NodeId.of(right)));
      assertThat(get(nodes.get(name).submit(new byte[0]))).isInstanceOf(Outcome.Applied.class);
    }

    await().atMost(LIMIT).until(() -> nodes.keySet().stream()
        .allMatch(name -> status(name).health().equals(Health.GOOD)));
    await().atMost(LIMIT).until(
        () -> machines.values().stream().allMatch(machine -> machine.count.get() == 104));
  }

  @Test
  void afterAFailedRebuildTheReplicaGoesOnWithItsState() throws Exception {
    String wrong = spoilLeader();
    Node node = nodes.get(wrong);
    machines.get(otherThan(wrong)).failsSnapshots = true;

    assertThatThrownBy(() -> get(node.rebuildFrom(NodeId.of(wrong))))
        .hasMessageContaining("one of the other replicas");
    assertThatThrownBy(() -> get(node.rebuildFrom(NodeId.of(otherThan(wrong)))))
        .hasMessageContaining("its snapshot has failed");

    assertThat(get(node.submit(new byte[0]))).isInstanceOf(Outcome.Applied.class);
    assertThat(machines.get(wrong).count).hasValue(103);
  }
}
