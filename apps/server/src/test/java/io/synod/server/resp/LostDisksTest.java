package io.synod.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.host.HostInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two of three hosts return with empty directories. */
@Tag("slow")
class LostDisksTest {
  private static final Map<String, String> KEYS =
      Map.of("synod.kv.shards", "1", "synod.kv.shard-variant", "multi-paxos");

  @Test
  void clientsAreToldThatTheClusterIsDownAndNotSentInACircle(@TempDir Path directory)
      throws Exception {
    try (HostsFixture hosts = new HostsFixture(directory)) {
      for (int host = 0; host < 3; host++) {
        hosts.start(host, KEYS);
      }
      awaitAtAll(hosts, "$-1");
      IntStream.range(0, 3).forEach(hosts::stop);

      hosts.start(2, KEYS);
      for (int host = 0; host < 2; host++) {
        Files.move(directory.resolve("h" + host), directory.resolve("lost" + host));
        hosts.start(host, KEYS);
      }

      Awaitility.await().atMost(Duration.ofSeconds(60))
          .until(() -> hosts.host(2).hosts().stream().allMatch(HostInfo::live));
      awaitAtAll(hosts, "-CLUSTERDOWN");
      assertThat(hosts.connect(2).ask("CLUSTER", "INFO")).contains("cluster_state:fail");
    }
  }

  private static void awaitAtAll(HostsFixture hosts, String reply) throws IOException {
    for (int host = 0; host < 3; host++) {
      RespFixture.Raw client = hosts.connect(host);
      Awaitility.await().atMost(Duration.ofSeconds(60))
          .untilAsserted(() -> assertThat(client.ask("GET", "key")).startsWith(reply));
    }
  }
}
