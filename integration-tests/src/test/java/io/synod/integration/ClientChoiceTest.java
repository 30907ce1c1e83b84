package io.synod.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.model.InstanceId;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.client.ClientSettings;
import io.synod.client.SynodClient;
import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.QuickFounding;
import io.synod.integration.harness.ReplicaLog;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.SynodStarter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client knows only n1, the single member of a cluster that can move to n2. */
@Tag("slow")
class ClientChoiceTest {
  private static final String CLUSTER = "orders";
  private static final Duration SHORT = Duration.ofMillis(300);
  private static final byte[] ANY = {1};

  @TempDir
  private Path directory;
  private LocalCluster cluster;
  private SynodClient client;

  private void start(Map<String, String> keys, String clientsCluster, Duration timeout) {
    cluster = new LocalCluster(CLUSTER, 1, 1, directory, QuickFounding.with(keys),
        () -> new ReplicaLog(""), new SynodStarter());
    cluster.start();
    client = SynodClient.builder(clientsCluster).nodes(cluster.addresses().subList(0, 1))
        .settings(Settings.DEFAULTS.with(ClientSettings.REQUEST_TIMEOUT, timeout)
            .with(ClientSettings.CLOSE_TIMEOUT, SHORT)).build();
  }

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
  }

  private void move() throws InterruptedException {
    cluster.awaitLeader();
    cluster.start(1);
    assertThat(done(cluster.node(0).membership()
        .change(new Change.SetMembers(List.of(cluster.seat(1))), line -> { })))
        .isInstanceOf(ChangeOutcome.Active.class);
  }

  private static <T> T done(CompletionStage<T> stage) {
    assertThat(stage).succeedsWithin(ChildProcess.TIMEOUT);
    return stage.toCompletableFuture().join();
  }

  private ReadOutcome readStale(InstanceId index) {
    return done(client.read(ReadMode.STALE, index, ANY));
  }

  @Test
  void aClientFollowsTheClusterAlthoughAllThatItKnewIsStopped() throws Exception {
    start(Map.of(), CLUSTER, ChildProcess.TIMEOUT);
    assertThat(done(client.submit(ANY))).isInstanceOf(Outcome.Applied.class);
    move();
    cluster.kill(0);

    assertThat(done(client.submit(ANY))).isInstanceOfSatisfying(Outcome.Applied.class,
        second -> assertThat(ReplicaLog.Account.of(second.result()).applied()).isEqualTo(2));
  }

  @Test
  void aRemovedNodeAnswersNoStaleReadsAndSendsItsClientsToTheMembers() throws Exception {
    start(Map.of(), CLUSTER, ChildProcess.TIMEOUT);
    move();
    done(cluster.node(1).submit(ANY));

    await().atMost(ChildProcess.TIMEOUT).untilAsserted(() -> {
      assertThat(done(cluster.node(0).read(ReadMode.STALE, InstanceId.NONE, ANY)))
          .isInstanceOf(ReadOutcome.Unavailable.class);
      assertThat(readStale(InstanceId.NONE)).isInstanceOfSatisfying(ReadOutcome.Answer.class,
          read -> assertThat(ReplicaLog.Account.of(read.result()).applied()).isEqualTo(1));
    });
  }

  @Test
  void nodesCanKeepTheMembersToThemselves() throws Exception {
    start(Map.of("synod.advertise-members", "false"), CLUSTER, SHORT);
    move();

    await().atMost(ChildProcess.TIMEOUT).untilAsserted(() -> assertThat(readStale(InstanceId.NONE))
        .asString().contains("n1 is not a member of the cluster"));
  }

  @Test
  void theOutcomeSaysWhyTheConnectionIsRefused() {
    start(Map.of(), "invoices", SHORT);

    await().atMost(ChildProcess.TIMEOUT).untilAsserted(() -> assertThat(done(client.submit(ANY)))
        .isInstanceOf(Outcome.Rejected.class).asString().contains("cluster", "invoices"));
  }
}
