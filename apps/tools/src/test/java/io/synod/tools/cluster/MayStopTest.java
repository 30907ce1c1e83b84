package io.synod.tools.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.runtime.node.StopAdvisor;
import io.synod.server.kv.KeyValueMachine;
import io.synod.server.resp.RespServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The advice before a stop, at real nodes. */
@Tag("slow")
class MayStopTest {
  @TempDir
  private Path directory;
  private LocalCluster cluster;

  private void start(String variant, Map<String, String> more) throws InterruptedException {
    Map<String, String> keys = new TreeMap<>(more);
    keys.put("synod.variant", variant);
    cluster = cluster("stop", 3, keys);
  }

  private LocalCluster cluster(String name, int size, Map<String, String> keys)
      throws InterruptedException {
    LocalCluster made = new LocalCluster(name, size, 0, directory.resolve(name), keys,
        () -> KeyValueMachine.of(Settings.DEFAULTS), new SynodStarter());
    made.start();
    made.awaitLeader();
    return made;
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private Optional<String> whyNeeded(int asked, int member) {
    return ((StopAdvisor) cluster.node(asked)).whyNeeded(cluster.seat(member).id())
        .toCompletableFuture().join();
  }

  private void awaitConsent(int asked, int member) {
    await().atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> assertThat(whyNeeded(asked, member)).isEmpty());
  }

  /** With cheap-paxos, the third member is an idle auxiliary. */
  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "cheap-paxos"})
  void aMemberThatHasJustFailedDoesNotCount(String variant) throws Exception {
    start(variant, Map.of());
    awaitConsent(0, 1);
    awaitConsent(1, 0);
    assertThat(cluster.status(2).orElseThrow().clusterId().isKnown()).isTrue();
    cluster.kill(2);

    assertThat(whyNeeded(0, 1)).isPresent();
    awaitConsent(0, 2);
  }

  @Test
  void sharedDisksNeedOneProcess() throws Exception {
    start("disk-paxos", Map.of());
    awaitConsent(1, 0);
    cluster.running().stream().skip(1).forEach(cluster::kill);

    awaitConsent(0, 1);
    assertThat(whyNeeded(0, 0)).isPresent();
  }

  @Test
  void nobodyMayStopWithoutTheMaster() throws Exception {
    try (LocalCluster master = cluster("master", 1, Map.of());
        RespServer port = new RespServer(master.node(0), Settings.DEFAULTS)) {
      start("vertical-paxos", Map.of(
          "synod.master.servers", "127.0.0.1:" + port.start(new PeerAddress("127.0.0.1", 0))));
      awaitConsent(0, 1);
      awaitConsent(0, 0);
    }

    assertThat(whyNeeded(0, 1)).isPresent();
  }
}
