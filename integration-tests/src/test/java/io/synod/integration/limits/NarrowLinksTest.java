package io.synod.integration.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.ServersInProcess;
import io.synod.testkit.cluster.TcpProxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Three servers with TLS, whose links to each other carry 250 kB a second. */
@Tag("slow")
class NarrowLinksTest {
  private static final int BYTES_PER_SECOND = 250_000;
  private static final String LARGE = "x".repeat(500_000);

  private final List<TcpProxy> links = new ArrayList<>();

  @AfterEach
  void closeLinks() throws Exception {
    for (TcpProxy link : links) {
      link.close();
    }
  }

  private List<NodeId> start(ServersInProcess servers) throws Exception {
    List<Seat> seats = Stream.generate(servers::newMachine).limit(3).toList();
    List<String> members = new ArrayList<>();
    for (Seat seat : seats) {
      TcpProxy link = new TcpProxy(seat.acceptor().getPort());
      links.add(link);
      members.add(seat.id() + "@127.0.0.1:" + link.port());
    }
    for (Seat seat : seats) {
      // A busy machine must not change the leader, because the next one sends the value again.
      servers.configure(seat, Map.of("synod.members", String.join(",", members),
          "synod.election.timeout", "1500ms", "synod.resp.timeout", "10s"));
      servers.start(seat.id(), Map.of());
    }
    return seats.stream().map(Seat::id).toList();
  }

  @Test
  void aLargeCommandCrossesEachLinkOnce(@TempDir Path directory) throws Exception {
    try (ServersInProcess servers = new ServersInProcess(directory, true)) {
      List<NodeId> nodes = start(servers);
      for (NodeId id : nodes) {
        await().atMost(ChildProcess.TIMEOUT).ignoreExceptions()
            .until(() -> servers.get(id, "/ready") != null);
      }
      String leader = servers.get(nodes.get(0), "/leader").get("leader").asText();
      NodeId follower = nodes.stream().filter(id -> !id.name().equals(leader)).findFirst()
          .orElseThrow();
      try (Jedis redis = servers.redis(follower)) {
        redis.set("large", LARGE);
        await().until(() -> nodes.stream()
            .map(id -> servers.get(id, "/status").get("applied")).distinct().count() == 1);
        links.forEach(link -> {
          link.throttle(BYTES_PER_SECOND);
          link.takeCarried();
        });
        assertThat(redis.set("large", LARGE)).isEqualTo("OK");
        assertThat(redis.set("small", "1")).isEqualTo("OK");
      }
      assertThat(links.stream().map(TcpProxy::takeCarried).toList())
          .allMatch(bytes -> bytes < LARGE.length() * 3L / 2);
    }
  }
}
