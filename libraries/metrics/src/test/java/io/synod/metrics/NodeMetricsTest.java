package io.synod.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.synod.api.model.InstanceId;
import io.synod.api.node.Node;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.runtime.Synod;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes with files; the transport is local. */
class NodeMetricsTest {
  private static final int COMMANDS = 20;

  private final Map<String, SimpleMeterRegistry> registries = new LinkedHashMap<>();
  private final Map<String, Node> nodes = new LinkedHashMap<>();
  @TempDir private Path directory;

  private static final class Nothing implements StateMachine {
    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      return new byte[0];
    }

    @Override
    public byte[] query(ByteBuffer query) {
      return new byte[0];
    }

    @Override
    public SnapshotContent snapshot() {
      return out -> out.write(new byte[3 << 20]);
    }

    @Override
    public void restore(InputStream snapshot) {}
  }

  @BeforeEach
  void start() throws Exception {
    for (String id : new String[] {"n1", "n2", "n3"}) {
      SimpleMeterRegistry registry = new SimpleMeterRegistry();
      NodeMetrics metrics = new NodeMetrics(registry);
      Node node = Synod.node().set("synod.node", id).set("synod.cluster", "metrics-" + directory)
          .set("synod.members", "n1@localhost:1,n2@localhost:2,n3@localhost:3")
          .set("synod.transport", "local").set("synod.data", directory.resolve(id).toString())
          .stateMachine(new Nothing()).observer(metrics).start();
      metrics.watch(node);
      nodes.put(id, node);
      registries.put(id, registry);
    }
    await().until(() -> leader() != null);
  }

  @AfterEach
  void stop() {
    nodes.values().forEach(Node::close);
  }

  private String leader() {
    return nodes.keySet().stream().filter(id -> gauge(id, "synod.leading") == 1)
        .findFirst().orElse(null);
  }

  private double gauge(String id, String name) {
    return registries.get(id).get(name).gauge().value();
  }

  private double changes(String id, String reason) {
    return registries.get(id).get("synod.leader.changes").tag("reason", reason).counter().count();
  }

  @Test
  void aLocalCallCountsOnceAndTheEndOfAWaitNever() {
    String id = leader();
    Node node = nodes.get(id);
    var waiting = node.read(ReadMode.STALE, InstanceId.FIRST.plus(1_000_000), new byte[0]);
    node.submit(new byte[1]).toCompletableFuture().join();
    node.kill();
    waiting.toCompletableFuture().join();
    node.submit(new byte[1]).toCompletableFuture().join();

    assertThat(registries.get(id).get("synod.requests").tag("via", "local").functionCounter()
        .count()).isEqualTo(2);
    assertThat(registries.get(id).get("synod.request.errors")
        .tags("via", "local", "kind", "unavailable").functionCounter().count()).isOne();
  }

  @Test
  void anEmbeddedNodeShowsItsDisk() {
    assertThat(gauge("n1", "synod.data")).isPositive();
    assertThat(gauge("n1", "synod.disk.free")).isPositive();
    assertThat(gauge("n1", "synod.certificate.remaining")).as("it has none").isNaN();
  }

  @Test
  void theStagesOfACommandAddUpToItsLatency() {
    String leader = leader();
    long begin = System.nanoTime();
    for (int i = 0; i < COMMANDS; i++) {
      nodes.get(leader).submit(new byte[1]).toCompletableFuture().join();
    }
    double all = System.nanoTime() - begin;
    double sum = 0;
    for (String stage : new String[] {"queue", "batch", "disk", "network", "apply"}) {
      Timer timer =
          registries.get(leader).get("synod.command.stage").tag("stage", stage).timer();
      assertThat(timer.count()).isEqualTo(COMMANDS);
      sum += timer.totalTime(TimeUnit.NANOSECONDS);
    }
    assertThat(sum).isGreaterThan(all / 10).isLessThan(all);
    Timer network = registries.get(leader).get("synod.command.stage").tag("stage", "network")
        .timer();
    assertThat(network.totalTime(TimeUnit.NANOSECONDS)).isPositive();
    assertThat(registries.get(leader).get("synod.journal.force").timer().count()).isPositive();
    await().untilAsserted(() ->
        assertThat(gauge(leader, "synod.log.applied")).isGreaterThanOrEqualTo(COMMANDS));
  }

  @Test
  void peersAreMeasured() {
    String leader = leader();
    await().untilAsserted(() -> {
      for (String id : nodes.keySet()) {
        if (!id.equals(leader)) {
          assertThat(registries.get(leader).get("synod.peer.lag").tag("peer", id).gauge().value())
              .isZero();
          assertThat(registries.get(leader).get("synod.peer.round.trip").tag("peer", id).timer()
              .count()).isPositive();
        }
      }
    });
  }

  @Test
  void aNewLeaderIsCountedWithItsReason() {
    String former = leader();
    nodes.remove(former).kill();
    await().until(() -> leader() != null && !former.equals(leader()));
    for (String id : nodes.keySet()) {
      await().untilAsserted(() -> assertThat(changes(id, "silent")).isPositive());
      assertThat(changes(id, "removed")).isZero();
    }
  }

  @Test
  void aStoppedNodeHasAProblemAndNoOtherValues() {
    String leader = leader();
    nodes.get(leader).kill();
    await().untilAsserted(() -> assertThat(gauge(leader, "synod.leading")).isNaN());
    assertThat(gauge(leader, "synod.problem")).isOne();
  }

  @Test
  void aFinishedSnapshotHasNoProgress() {
    String leader = leader();
    nodes.get(leader).submit(new byte[1]).toCompletableFuture().join();
    nodes.get(leader).snapshot().toCompletableFuture().join();
    assertThat(gauge(leader, "synod.snapshot.progress")).isZero();
    await().untilAsserted(() -> assertThat(gauge(leader, "synod.log.snapshot")).isPositive());
  }
}
