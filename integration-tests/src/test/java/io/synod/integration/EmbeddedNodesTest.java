package io.synod.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.api.model.InstanceId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeStatus;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Limits;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.client.ClientSettings;
import io.synod.client.SynodClient;
import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.QuickFounding;
import io.synod.integration.harness.ReplicaLog;
import io.synod.tools.cluster.Directories;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.SynodStarter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes embedded in one program, with the Java client: failing, lagging and returning. */
@Tag("slow")
class EmbeddedNodesTest {
  private static final int SIZE = 3;
  private static final int BURST = 5_000;
  private static final String CLUSTER = "embedded";

  @TempDir
  private Path directory;
  private final Map<String, String> fatal = new HashMap<>();
  private LocalCluster cluster;
  private SynodClient client;
  private long submitted;

  private void start(Map<String, String> keys) {
    String transport = keys.getOrDefault("synod.transport", "netty");
    cluster = new LocalCluster(CLUSTER, SIZE, 0, directory, QuickFounding.with(keys),
        () -> new ReplicaLog(""),
        (own, machine) -> new SynodStarter().start(own,
            new ReplicaLog(fatal.getOrDefault(own.get("synod.node"), ""))));
    cluster.start();
    client = SynodClient.builder(CLUSTER).nodes(cluster.addresses()).transport(transport)
        .settings(Settings.DEFAULTS.with(ClientSettings.REQUEST_TIMEOUT, ChildProcess.TIMEOUT))
        .build();
    awaitLeader();
  }

  @AfterEach
  void stop() {
    if (client != null) {
      client.close();
    }
    cluster.close();
  }

  private int awaitLeader() {
    return await().atMost(ChildProcess.TIMEOUT).until(cluster::leader, Optional::isPresent)
        .orElseThrow();
  }

  private CompletableFuture<Outcome> submit(int bytes) {
    return client.submit(ReplicaLog.command("c", submitted++, bytes)).toCompletableFuture();
  }

  private void submitAll(int count, int bytes) {
    List<CompletableFuture<Outcome>> answers = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      answers.add(submit(bytes));
    }
    allApplied(answers);
  }

  private static void allApplied(List<CompletableFuture<Outcome>> answers) {
    assertThat(CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new)))
        .succeedsWithin(ChildProcess.TIMEOUT);
    assertThat(answers).allSatisfy(
        answer -> assertThat(answer.join()).isInstanceOf(Outcome.Applied.class));
  }

  private NodeStatus status(int index) {
    return cluster.status(index).orElseThrow();
  }

  /** The state of one replica, without a request to other nodes. */
  private ReplicaLog.Account heldBy(int index) throws Exception {
    ReadOutcome read = cluster.node(index).read(ReadMode.STALE, InstanceId.NONE, new byte[0])
        .toCompletableFuture().get(ChildProcess.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    return ReplicaLog.Account.of(((ReadOutcome.Answer) read).result());
  }

  /** Waits until all nodes have applied all commands once and in the same order. */
  private void awaitAgreement() throws Exception {
    for (int i = 0; i < SIZE; i++) {
      int node = i;
      await().atMost(ChildProcess.TIMEOUT).ignoreExceptions().untilAsserted(() ->
          assertThat(heldBy(node).applied()).isGreaterThanOrEqualTo(submitted));
    }
    ReplicaLog.Account first = heldBy(0);
    assertThat(first.distinct()).as("none lost").isEqualTo(submitted);
    assertThat(first.applied()).as("none twice").isEqualTo(submitted);
    for (int i = 1; i < SIZE; i++) {
      assertThat(heldBy(i)).isEqualTo(first);
    }
  }

  @Test
  void aStateMachineThatThrowsStopsOnlyItsReplica() throws Exception {
    fatal.put("n2", "boom");
    start(Map.of());
    submitAll(50, 0);
    Node broken = cluster.node(1);

    Outcome outcome = client.submit("boom".getBytes(StandardCharsets.ISO_8859_1))
        .toCompletableFuture().get(ChildProcess.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    submitted++;
    assertThat(outcome).isInstanceOf(Outcome.Applied.class);

    assertThatThrownBy(() -> broken.stopped().toCompletableFuture()
        .get(ChildProcess.TIMEOUT.toSeconds(), TimeUnit.SECONDS))
        .hasMessageContaining("n2").hasMessageContaining("this replica cannot apply 'boom'");
    submitAll(50, 0);
    assertThat(heldBy(0).distinct()).isPositive();

    fatal.clear();
    cluster.kill(1);
    cluster.start(1);
    awaitAgreement();
  }

  @Test
  void aFailedChangeOfLimitsHasNoLaterEffect() throws Exception {
    start(Map.of("synod.transport", "local", "synod.replication.request-timeout", "2s"));
    submitAll(1, 0);
    int leader = awaitLeader();
    Limits before = cluster.node(leader).limits().toCompletableFuture().get();
    int[] others = IntStream.range(0, SIZE).filter(i -> i != leader).toArray();
    IntStream.of(others).forEach(cluster::kill);
    assertThat(cluster.node(leader).changeLimits(limits -> new Limits(
        limits.sessionTimeoutMillis(), limits.resultBytes(), limits.keptResultBytes(), 12345)))
        .failsWithin(ChildProcess.TIMEOUT).withThrowableThat()
        .withMessageContaining("nothing was changed").withMessageContaining("n" + (others[0] + 1));

    IntStream.of(others).forEach(cluster::start);
    submitAll(50, 0);
    assertThat(cluster.node(leader).limits().toCompletableFuture().get()).isEqualTo(before);
  }

  @Test
  void leaseReadsReturnAcknowledgedCommandsAfterAFailover() throws Exception {
    start(Map.of());
    for (int round = 0; round < 2; round++) {
      for (int i = 0; i < 50; i++) {
        submitAll(1, 0);
        for (int node = 0; node < SIZE; node++) {
          assertThat(distinctUnderLease(node)).isEqualTo(submitted);
        }
      }
      int leader = awaitLeader();
      cluster.kill(leader);
      cluster.start(leader);
      awaitLeader();
    }
  }

  private long distinctUnderLease(int node) throws Exception {
    ReadOutcome read = cluster.node(node).read(ReadMode.LEASE, InstanceId.NONE, new byte[0])
        .toCompletableFuture().get(ChildProcess.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    return ReplicaLog.Account.of(((ReadOutcome.Answer) read).result()).distinct();
  }

  @Test
  void aNodeThatWasAwayForLongCatchesUpWithASnapshot() throws Exception {
    // The snapshot is larger than any message may be.
    start(Map.of("synod.snapshot.every-bytes", "256K", "synod.broadcast.retain-bytes", "0",
        "synod.broadcast.catch-up-bytes", "64K", "synod.broadcast.batch-bytes", "64K",
        "synod.transport.max-frame", "2M", "synod.replication.max-command", "64K",
        "synod.replication.max-result", "64K"));
    int away = (awaitLeader() + 1) % SIZE;
    submitAll(100, 0);
    awaitAgreement();
    long had = status(away).applied().number();
    cluster.kill(away);
    submitAll(4_000, 1_000);
    await().atMost(ChildProcess.TIMEOUT).until(() -> IntStream.range(0, SIZE)
        .filter(i -> i != away).allMatch(i -> status(i).firstIndex().number() > had + 1));

    cluster.start(away);
    submitAll(500, 100);

    awaitAgreement();
    assertThat(status(away).snapshot().number()).isGreaterThan(had);
  }

  @Test
  void allNodesRestartFromSnapshotAndJournal() throws Exception {
    start(Map.of());
    submitAll(300, 100);
    awaitAgreement();
    for (int i = 0; i < SIZE; i++) {
      cluster.node(i).snapshot().toCompletableFuture()
          .get(ChildProcess.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
    submitAll(300, 100);
    long[] snapshots = IntStream.range(0, SIZE)
        .mapToLong(i -> status(i).snapshot().number()).toArray();
    for (int i = 0; i < SIZE; i++) {
      cluster.kill(i);
    }

    cluster.start();

    assertThat(snapshots).doesNotContain(0);
    assertThat(IntStream.range(0, SIZE).mapToLong(i -> status(i).snapshot().number()).toArray())
        .isEqualTo(snapshots);
    awaitLeader();
    submitAll(10, 0);
    awaitAgreement();
  }

  @ParameterizedTest
  @ValueSource(strings = {"fall", "classic"})
  void eachMessageCanHaveItsOwnInstance(String variant) throws Exception {
    start(Map.of("synod.variant", variant, "synod.broadcast.batch-count", "1"));
    long before = status(awaitLeader()).decided().number();
    submitAll(30, 0);
    assertThat(status(awaitLeader()).decided().number() - before).isGreaterThanOrEqualTo(30);
    awaitAgreement();
  }

  @ParameterizedTest
  @ValueSource(strings = {"file", "rocksdb"})
  void aRestoredOldCopyOfAStoreIsRefused(String storage) throws Exception {
    start(Map.of("synod.storage", storage));
    submitAll(20, 0);
    Path store = directory.resolve("n1");
    Path copy = directory.resolve("copy");
    cluster.stop(0);
    Directories.copy(store, copy);
    cluster.start(0);
    submitAll(20, 0);
    awaitAgreement();
    cluster.stop(0);
    Directories.delete(store);
    Directories.copy(copy, store);

    cluster.start(0);

    assertThatThrownBy(() -> cluster.node(0).stopped().toCompletableFuture()
        .get(ChildProcess.TIMEOUT.toSeconds(), TimeUnit.SECONDS))
        .hasMessageContaining("data directory of n1 was rolled back");
    submitAll(20, 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"netty", "local"})
  void commandsTakeEffectOnceWhileLeadersAreKilled(String transport) throws Exception {
    start(Map.of("synod.transport", transport));
    List<CompletableFuture<Outcome>> answers = new ArrayList<>();
    for (int kills = 0; kills < 3; kills++) {
      int leader = awaitLeader();
      for (int i = 0; i < BURST; i++) {
        answers.add(submit(50));
      }
      // In the midst of them: some are decided, and their answers never sent.
      answers.get(answers.size() - BURST / 2)
          .get(ChildProcess.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      cluster.kill(leader);
      awaitLeader();
      cluster.start(leader);
      allApplied(answers);
    }
    awaitAgreement();
  }
}
