package io.synod.integration.members;

import static io.synod.integration.harness.Waiting.eventuallyInParallel;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.NodeId;
import io.synod.integration.harness.ClusterShape;
import io.synod.integration.harness.OperatedCluster;
import io.synod.integration.harness.ServersInProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that was given another transport or no TLS in one step says so, as do the others. */
@Tag("slow")
class MismatchesTest {
  private static final NodeId N3 = NodeId.of("n3");

  @TempDir
  private Path directory;

  private OperatedCluster cluster(boolean tls) throws IOException {
    return new OperatedCluster(ClusterShape.all().stream()
        .filter(shape -> shape.name().equals("multi-paxos")).findFirst().orElseThrow(),
        directory, tls);
  }

  private static void assertProblem(ServersInProcess servers, String... parts) {
    eventuallyInParallel(() -> assertThat(servers.get(N3, "/status").path("problem").asText())
        .contains(parts).doesNotContain("switch it off", "repair the network", "Upgrade"));
  }

  @Test
  void anotherTransportIsNamed() throws Exception {
    try (OperatedCluster cluster = cluster(false)) {
      cluster.start();
      cluster.servers.stop(N3);

      cluster.servers.start(N3, Map.of("synod.transport", "shm",
          "synod.transport.shm.directory", directory.resolve("shm").toString()));

      assertProblem(cluster.servers, "n3 listens with the transport shm", "calls with netty");
      eventuallyInParallel(() -> assertThat(
          cluster.servers.get(cluster.first(), "/status").path("warning").asText())
          .contains("n3 listens with the transport shm"));
    }
  }

  @Test
  void missingTlsIsNamed() throws Exception {
    try (OperatedCluster cluster = cluster(true)) {
      cluster.start();
      cluster.servers.stop(N3);

      cluster.servers.start(N3, Map.of("synod.keys", ""));
      cluster.servers.clientsUseTls(false);

      assertProblem(cluster.servers, "n3 cannot connect to n1", "requires TLS");
    }
  }
}
