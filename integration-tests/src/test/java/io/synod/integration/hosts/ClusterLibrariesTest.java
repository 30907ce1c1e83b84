package io.synod.integration.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Cluster;
import io.synod.integration.harness.Examples;
import io.synod.testkit.cluster.FreePorts;
import io.synod.tools.cluster.ServerProcess;
import io.synod.tools.network.ProxyNetwork;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;

/** The cluster clients of Redis go on through a partition and a kill, and lose no write. */
@Tag("slow")
class ClusterLibrariesTest {
  /** One in each of the three shards. */
  private static final List<String> TAGS = List.of("{b}", "{c}", "{a}");
  private static final Path SCRIPTS =
      Examples.root().resolve("integration-tests/src/test/resources");

  @TempDir
  private Path directory;
  private final Map<String, ServerProcess> programs = new TreeMap<>();
  private final Map<String, Long> acknowledged = new TreeMap<>();

  @AfterEach
  void stop() {
    programs.values().forEach(ServerProcess::close);
  }

  @Test
  void clientsLeaveAHostThatIsCutOffOrKilled() throws Exception {
    assumeTrue(ChildProcess.complaint(directory,
        "node -e 'require(`ioredis`)' && python3 -c 'import redis'").isEmpty(), "no libraries");
    try (ProxyNetwork network = new ProxyNetwork(3);
        Cluster cluster = new Cluster(directory, Map.of("synod.kv.shards", "3"), List.of(),
            IntStream.range(0, 3).mapToObj(network::addresses).toList())) {
      cluster.startWithHeap("256m", 0, 1, 2);
      awaitHealthy(cluster);
      start("ioredis", "node", "cluster-client.js", cluster);
      start("redis-py", "python3", "cluster_client.py", cluster);
      try (RedisClusterClient jedis = RedisClusterClient.builder()
          .nodes(Set.of(new HostAndPort(FreePorts.HOST, cluster.respPort(2)))).build()) {
        awaitWrites(jedis);

        aroundFirstHost(network::cut);
        try (Jedis cutOff = cluster.redis(0)) {
          await().atMost(ChildProcess.TIMEOUT).untilAsserted(() -> assertThat(cutOff.clusterInfo())
              .contains("cluster_state:fail", "cluster_slots_ok:0"));
          assertThatThrownBy(() -> cutOff.set("key", "lost")).hasMessageStartingWith("CLUSTERDOWN");
        }
        awaitWrites(jedis);
        await().atMost(ChildProcess.TIMEOUT).until(() -> !cluster.isReady(0) && cluster.isReady(1));

        aroundFirstHost(network::join);
        awaitHealthy(cluster);
        cluster.kill(1);
        awaitWrites(jedis);
      }
    }
  }

  private static void aroundFirstHost(BiConsumer<Integer, Integer> link) {
    for (int other = 1; other < 3; other++) {
      link.accept(0, other);
      link.accept(other, 0);
    }
  }

  private static void awaitHealthy(Cluster cluster) {
    await().atMost(ChildProcess.TIMEOUT)
        .until(() -> cluster.status(2).path("healthy").asInt() == 3 && cluster.isReady(0));
  }

  private void start(String name, String interpreter, String script, Cluster cluster) {
    List<String> command = new ArrayList<>(
        List.of(interpreter, SCRIPTS.resolve(script).toString(), "" + cluster.respPort(2)));
    TAGS.forEach(tag -> command.add(tag + name));
    programs.put(name, ServerProcess.start(directory, command, Map.of()));
  }

  /** A program prints a line when it has written to all shards, and ends if a write was lost. */
  private void awaitWrites(RedisClusterClient jedis) {
    for (String tag : TAGS) {
      long count = await().atMost(ChildProcess.TIMEOUT).ignoreExceptions()
          .until(() -> jedis.incr(tag + "jedis"), Objects::nonNull);
      assertThat(count).isGreaterThan(acknowledged.getOrDefault(tag, 0L));
      acknowledged.put(tag, count);
    }
    programs.forEach((name, program) -> {
      long before = program.out().lines().count();
      await().atMost(ChildProcess.TIMEOUT).untilAsserted(() ->
          assertThat(program.out().lines().count()).as("%s: %s", name, program.err())
              .isGreaterThan(before + 1));
    });
  }
}
