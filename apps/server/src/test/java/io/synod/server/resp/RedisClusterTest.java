package io.synod.server.resp;

import static io.synod.server.resp.HostsFixture.SHARDS;
import static io.synod.server.resp.HostsFixture.index;
import static io.synod.server.resp.HostsFixture.tag;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lettuce.core.RedisFuture;
import io.lettuce.core.RedisURI;
import io.lettuce.core.ScanIterator;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.lettuce.core.protocol.ProtocolVersion;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.HostChange;
import io.synod.api.model.NodeId;
import io.synod.server.shards.Shards;
import io.synod.testkit.cluster.FreePorts;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.util.JedisClusterCRC16;

/** One cluster for all tests. Those that change it come last. */
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RedisClusterTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final String UNLOCK = "if redis.call(\"get\", KEYS[1]) == ARGV[1]"
      + " then return redis.call(\"del\", KEYS[1]) else return 0 end";

  private static HostsFixture hosts;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    hosts = new HostsFixture(directory);
    for (int host = 0; host < 3; host++) {
      hosts.start(host, Map.of());
    }
    for (int host = 0; host < 3; host++) {
      RespFixture.Raw client = hosts.connect(host);
      await(() -> client.ask("DBSIZE").equals(":0"));
    }
  }

  @AfterAll
  static void stop() throws Exception {
    hosts.close();
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await().pollInSameThread().pollInterval(Duration.ofMillis(5)).atMost(LIMIT)
        .until(condition);
  }

  private static RespFixture.Raw at(int shard) throws Exception {
    return hosts.connect(index(hosts.shard(shard).preferredLeader()));
  }

  private static int without(int shard) {
    return IntStream.range(0, 3).filter(
        host -> !hosts.shard(shard).hosts().contains(NodeId.of("h" + host))).findFirst()
        .orElseThrow();
  }

  private static redis.clients.jedis.RedisClusterClient jedis() {
    return redis.clients.jedis.RedisClusterClient.builder()
        .nodes(Set.of(new HostAndPort(FreePorts.HOST, hosts.port(0))))
        .clientConfig(DefaultJedisClientConfig.builder()
            .socketTimeoutMillis(RespFixture.SOCKET_TIMEOUT).build())
        .maxTotalRetriesDuration(LIMIT).build();
  }

  private static RedisClusterClient lettuce() {
    return RedisClusterClient.create(RedisURI.create(FreePorts.HOST, hosts.port(0)));
  }

  @Test
  void eachCopyServesAndOtherHostsNameThePreferredLeader() throws Exception {
    String key = tag(1) + "moved";
    assertThat(hosts.connect(without(1)).ask("INCR", key))
        .isEqualTo("-MOVED " + JedisClusterCRC16.getSlot(key) + " "
            + hosts.redis(index(hosts.shard(1).preferredLeader())));
    int count = 0;
    for (NodeId copy : hosts.shard(1).hosts()) {
      assertThat(hosts.connect(index(copy)).ask("INCR", key)).isEqualTo(":" + ++count);
    }
  }

  @Test
  void keysOfDifferentSlotsAreRefusedWithoutEffect() throws Exception {
    RespFixture.Raw client = at(0);
    String key = tag(0) + "cross";
    String other = IntStream.iterate(0, i -> i + 1).mapToObj(i -> "other" + i)
        .filter(name -> SHARDS.of(JedisClusterCRC16.getSlot(name)) == 0).findFirst().orElseThrow();
    for (String request : List.of("MSET K 1 O 2", "RENAME K O", "DEL K O", "WATCH K O",
        "ONCE me 1 MSET K 1 O 2", "EVAL script 2 K O")) {
      assertThat(client.ask(Stream.of(request.split(" "))
          .map(word -> Map.of("K", key, "O", other).getOrDefault(word, word))
          .toArray(String[]::new))).as(request).startsWith("-CROSSSLOT");
    }
    client.ask("WATCH", other);
    client.ask("MULTI");
    assertThat(client.ask("SET", key, "1")).isEqualTo("+QUEUED");
    assertThat(client.ask("EXEC")).startsWith("-CROSSSLOT");
    assertThat(client.ask("EXISTS", key)).isEqualTo(":0");
    assertThat(client.ask("MSET", key, other, key + "2", other)).isEqualTo("+OK");
  }

  @Test
  void transactionsLocksAndLeasesWorkWithinOneSlot() throws Exception {
    RespFixture.Raw client = at(2);
    String key = tag(2) + "watched";
    for (boolean disturbed : List.of(true, false)) {
      assertThat(client.ask("WATCH", key)).isEqualTo("+OK");
      at(2).ask(disturbed ? "INCR" : "GET", key);
      List.of("MULTI", "PING", "INCR " + key).forEach(line -> send(client, line));
      assertThat(client.ask("EXEC")).isEqualTo(disturbed ? "*-1" : "*2 +PONG :2");
    }
    assertThat(client.ask("EVAL", UNLOCK, "1", key, "2")).isEqualTo(":1");
    assertThat(client.ask("EVAL", UNLOCK, "0")).startsWith("-ERR this command needs a key");
    assertThat(client.ask("LEASE", "ACQUIRE", key, "me", "60000")).matches(":[1-9].*");
    assertThat(client.ask("HOLDER", key)).contains("me");
    List.of("MULTI", "PING").forEach(line -> send(client, line));
    assertThat(client.ask("EXEC")).isEqualTo("*1 +PONG");
    RespFixture.Raw elsewhere = hosts.connect(without(2));
    elsewhere.ask("MULTI");
    assertThat(elsewhere.ask("INCR", key)).startsWith("-MOVED");
    assertThat(elsewhere.ask("EXEC")).startsWith("-EXECABORT");
  }

  private static void send(RespFixture.Raw client, String line) {
    try {
      assertThat(client.ask(line.split(" "))).startsWith("+");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aPipelineOverAllShardsKeepsTheOrderOfRepliesAndOfEachKey() throws Exception {
    RespFixture.Raw client = hosts.connect(0);
    StringBuilder requests = new StringBuilder();
    List<String> expected = new ArrayList<>();
    for (int round = 1; round <= 20; round++) {
      for (int shard = 0; shard < SHARDS.count(); shard++) {
        boolean here = without(shard) != 0;
        requests.append(RespFixture.Raw.encode("INCR", tag(shard) + "piped"))
            .append(RespFixture.Raw.encode("GET", tag(shard) + "piped"));
        expected.add(here ? ":" + round : "-MOVED .*");
        expected.add(here ? "\\$. " + round : "-MOVED .*");
      }
    }
    client.send(requests.toString());
    for (String reply : expected) {
      assertThat(client.reply()).matches(reply);
    }
  }

  @ParameterizedTest
  @EnumSource(value = ProtocolVersion.class, names = {"RESP2", "RESP3"})
  void lettuceSeesEachKeyOnceWithCommandsThatHaveNoKey(ProtocolVersion protocol) {
    List<String> keys = IntStream.range(0, 20).mapToObj(i -> "key" + i).toList();
    try (RedisClusterClient client = lettuce()) {
      client.setOptions(ClusterClientOptions.builder().protocolVersion(protocol).build());
      try (StatefulRedisClusterConnection<String, String> connection = client.connect()) {
        assertThat(connection.sync().flushall()).isEqualTo("OK");
        keys.forEach(key -> connection.sync().set(key, key));
        assertThat(connection.sync().dbsize()).isEqualTo(keys.size());
        assertThat(connection.sync().keys("*")).containsExactlyInAnyOrderElementsOf(keys);
        assertThat(ScanIterator.scan(connection.sync()).stream())
            .containsExactlyInAnyOrderElementsOf(keys);
        assertThat(connection.sync().clusterShards()).hasSize(3);
        assertThat(connection.sync().clusterInfo()).contains("cluster_state:ok");
        connection.sync().flushall();
        assertThat(connection.sync().exists(keys.toArray(String[]::new))).isZero();
      }
    }
  }

  @Test
  void redisCliFollowsRedirectsAndFindsAllSlotsCovered() throws Exception {
    assumeTrue(Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .anyMatch(directory -> Files.isExecutable(Path.of(directory, "redis-cli"))));
    assertThat(redisCli("-c", "-p", "" + hosts.port(without(3)), "INCR", tag(3) + "cli"))
        .isEqualTo("1\n");
    assertThat(redisCli("--cluster", "check", hosts.redis(0)))
        .contains("All nodes agree about slots configuration", "All 16384 slots covered");
  }

  private static String redisCli(String... arguments) throws Exception {
    Process process = new ProcessBuilder(
        Stream.concat(Stream.of("redis-cli"), Stream.of(arguments)).toList())
        .redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  @Order(Order.DEFAULT + 1)
  void aDeletedShardIsDownUntilItIsCreatedAgain() throws Exception {
    RespFixture.Raw client = at(0);
    client.ask("SET", tag(0), "old");
    hosts.host(0).change(new HostChange.Delete(Shards.name(0))).toCompletableFuture().get();
    await(() -> client.ask("GET", tag(0)).startsWith("-CLUSTERDOWN Hash slot not served: shard-0"));
    assertThat(client.ask("DBSIZE")).startsWith("-CLUSTERDOWN");
    assertThat(client.ask("CLUSTER", "INFO")).contains("cluster_state:fail");
    hosts.host(0).create(GroupSpec.named(Shards.name(0)).variant("vertical-paxos"))
        .toCompletableFuture().get();
    RespFixture.Raw again = at(0);
    await(() -> again.ask("GET", tag(0)).equals("$-1"));
  }

  @Test
  @Order(Order.DEFAULT + 2)
  void noCommandOfJedisOrLettuceFailsWhileAHostJoinsAndAnotherIsDrained() throws Exception {
    try (redis.clients.jedis.RedisClusterClient jedis = jedis();
        RedisClusterClient client = lettuce();
        StatefulRedisClusterConnection<String, String> lettuce = client.connect()) {
      hosts.start(3, Map.of());
      await(() -> hosts.host(0).hosts().size() == 4);
      hosts.host(0).change(new HostChange.Drain(NodeId.of("h1"))).toCompletableFuture().get();
      long[] rounds = new long[1];
      await(() -> {
        boolean drained = IntStream.range(0, SHARDS.count()).mapToObj(hosts::shard)
            .noneMatch(group -> group.moving() || group.hosts().contains(NodeId.of("h1")));
        List<RedisFuture<Long>> replies = IntStream.range(0, SHARDS.count())
            .mapToObj(shard -> lettuce.async().incr(tag(shard) + "lettuce")).toList();
        rounds[0]++;
        for (int shard = 0; shard < SHARDS.count(); shard++) {
          assertThat(jedis.incr(tag(shard) + "jedis")).isEqualTo(rounds[0]);
          assertThat(replies.get(shard).get()).isEqualTo(rounds[0]);
        }
        return drained;
      });
    }
  }

  @Test
  @Order(Order.DEFAULT + 3)
  void jedisGoesOnWithoutAHost() {
    try (redis.clients.jedis.RedisClusterClient jedis = jedis()) {
      IntStream.range(0, SHARDS.count()).forEach(shard -> jedis.set(tag(shard), "kept"));
      hosts.stop(3);
      await(() -> hosts.host(0).hosts().stream().anyMatch(host -> !host.live()));
      for (int shard = 0; shard < SHARDS.count(); shard++) {
        assertThat(jedis.append(tag(shard), "!")).isEqualTo("kept!".length());
      }
    }
  }

  @Test
  @Order(Order.DEFAULT + 4)
  void aHostWithAnotherNumberOfShardsRefuses() throws Exception {
    for (Map.Entry<Integer, String> other : Map.of(3, "4", 4, "7").entrySet()) {
      Future<Void> stopped =
          hosts.start(other.getKey(), Map.of("synod.kv.shards", other.getValue())).stopped();
      assertThatThrownBy(() -> stopped.get(LIMIT.toSeconds(), TimeUnit.SECONDS))
          .hasMessageContaining("synod.kv.shards = " + other.getValue())
          .hasMessageContaining("this cluster has 6 shards");
      assertThat(hosts.connect(other.getKey()).ask("GET", "key")).startsWith("-CLUSTERDOWN");
      hosts.stop(other.getKey());
    }
    assertThat(hosts.host(0).group(Shards.name(SHARDS.count()))).isEmpty();
  }
}
