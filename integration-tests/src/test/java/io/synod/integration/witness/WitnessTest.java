package io.synod.integration.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Cluster;
import io.synod.integration.harness.Incrementers;
import io.synod.testkit.cluster.TcpProxy;
import io.synod.testkit.servers.S3Server;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two processes and a bucket: the cluster survives the failure of either process. */
@Tag("slow")
class WitnessTest {
  private static final int CLIENTS = 2;
  private static final int INTERRUPTIONS = 2;
  private static final String BOTH = "acceptor acceptor auxiliary";

  @TempDir
  private Path directory;
  private S3Server bucket;
  private TcpProxy toBucket;
  private Cluster cluster;

  @BeforeEach
  void start() throws Exception {
    bucket = new S3Server(0);
    toBucket = new TcpProxy(URI.create(bucket.endpoint()).getPort());
    cluster = new Cluster(directory, Map.of(
        "synod.variant", "cheap-paxos", "synod.s3.endpoint", "http://127.0.0.1:" + toBucket.port(),
        // The witness votes for this long, and its requests are interrupted meanwhile.
        "synod.cheap.failure-timeout", "5s", "synod.s3.timeout", "1m"));
    cluster.members(List.of(0, 1));
    cluster.members().forEach(this::launch);
    cluster.members().forEach(i -> cluster.node(i).awaitReady());
    cluster.awaitLeader();
  }

  private void launch(int index) {
    cluster.launch(index, Map.of("synod.members",
        cluster.seats(0, 1) + ",witness@s3://orders/demo=auxiliary"));
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
    toBucket.close();
    bucket.close();
  }

  private String roles(int index) throws IOException {
    List<String> roles = new ArrayList<>();
    for (JsonNode member : cluster.status(index).path("members")) {
      roles.add(member.path("role").asText());
    }
    return String.join(" ", roles);
  }

  /** While the witness votes, so that requests fail whose outcome is not known. */
  private void interruptRequests() {
    for (int i = 0; i < INTERRUPTIONS; i++) {
      int before = bucket.writes();
      await().atMost(ChildProcess.TIMEOUT).pollInterval(Duration.ofMillis(1))
          .until(() -> bucket.writes() > before);
      toBucket.set(TcpProxy.State.DOWN);
      toBucket.set(TcpProxy.State.WORKS);
    }
  }

  @Test
  void eitherProcessMayFailAndRestart() throws Exception {
    try (Incrementers load = new Incrementers(cluster, "kill", CLIENTS)) {
      for (int victim : cluster.members()) {
        int other = 1 - victim;
        load.awaitMore();
        cluster.kill(victim);
        interruptRequests();
        load.awaitMore();
        await().atMost(ChildProcess.TIMEOUT).until(() -> !roles(other).equals(BOTH));
        assertThat(cluster.status(other).path("warning").asText())
            .contains("new writes are on one disk only, that of " + Cluster.id(other));
        load.awaitMore();
        launch(victim);
        cluster.node(victim).awaitReady();
        await().atMost(ChildProcess.TIMEOUT).until(() -> roles(other).equals(BOTH));
      }
      load.endAndCheck();
    }
  }
}
