package io.synod.integration.upgrade;

import static io.synod.integration.harness.Waiting.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.format.Feature;
import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Cluster;
import io.synod.integration.harness.PreviousRelease;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;

/**
 * Upgrades three hosts with shards one by one. All shards take writes while each host is down and
 * after it is back, and every acknowledged key is read again at each step.
 */
final class HostsUpgrade implements AutoCloseable {
  private static final int SHARDS = 2;
  private static final int KEYS_PER_STEP = 10;

  private final Cluster cluster;
  private final String earlier;
  private final Map<String, String> keys = new TreeMap<>(Map.of(
      "synod.kv.shards", Integer.toString(SHARDS), "synod.kv.shard-copies", "3",
      "synod.election", "plain"));
  private final List<String> written = new ArrayList<>();

  HostsUpgrade(Path directory, String commit, Map<String, String> more) {
    earlier = PreviousRelease.classPath(commit);
    cluster = new Cluster(directory, Map.of());
    keys.putAll(more);
  }

  void run() {
    cluster.members().forEach(this::startOld);
    serveAtAll();
    snapshots();
    restart(0, this::startNew);
    restart(0, this::startOld); // the way back is open until the last host is upgraded
    cluster.members().forEach(host -> restart(host, this::startNew));
    atEachReplica((host, group) -> eventually(() ->
        assertThat(replica(host, group).path("logFormat").asInt())
            .isEqualTo(Feature.HIGHEST_LEVEL)));
    atEachReplica((host, group) -> eventually(() ->
        assertThat(cluster.get(host, "/group?group=" + group).path("variant").asText())
            .as("what it really runs").endsWith("+plain")));
    snapshots();
    cluster.kill(cluster.members());
    cluster.members().forEach(this::startNew);
    serveAtAll();
    shards().forEach(group -> eventually(() ->
        assertThat(cluster.post(0, "/verify?group=" + group).body()).contains("\"equal\"")));
  }

  private void startOld(int host) {
    cluster.launchRelease(host, earlier, keys);
  }

  private void startNew(int host) {
    cluster.launch(host, keys);
  }

  private void restart(int host, IntConsumer start) {
    RollingUpgrade.stop(cluster, host);
    serve((host + 1) % Cluster.SIZE);
    start.accept(host);
    serveAtAll();
    snapshots();
  }

  private void serveAtAll() {
    cluster.members().forEach(host -> cluster.node(host).awaitReady());
    cluster.members().forEach(this::serve);
    atEachReplica((host, group) -> eventually(() -> {
      JsonNode replica = replica(host, group);
      assertThat(replica.path("speaking").asBoolean()).as(replica.toString()).isTrue();
    }));
  }

  /** An error is tried again, but a wrong value is not. */
  private void serve(int host) {
    List<String> more = IntStream.range(0, KEYS_PER_STEP)
        .mapToObj(i -> "key-" + (written.size() + i)).toList();
    written.addAll(more);
    List<String> values = await().atMost(ChildProcess.TIMEOUT).ignoreExceptions().until(() -> {
      try (Jedis redis = cluster.redis(host)) {
        more.forEach(key -> redis.set(key, key));
        Pipeline together = redis.pipelined();
        List<Response<String>> answers = written.stream().map(together::get).toList();
        together.sync();
        return answers.stream().map(Response::get).toList();
      }
    }, Objects::nonNull);
    assertThat(values).isEqualTo(written);
  }

  private void snapshots() {
    atEachReplica((host, group) -> eventually(() ->
        assertThat(cluster.post(host, "/snapshot?group=" + group).statusCode()).isEqualTo(200)));
  }

  private JsonNode replica(int host, String group) throws IOException {
    return cluster.get(host, "/group?group=" + group).path("replica");
  }

  private void atEachReplica(BiConsumer<Integer, String> action) {
    cluster.members().forEach(host -> shards().forEach(group -> action.accept(host, group)));
  }

  private static Stream<String> shards() {
    return IntStream.range(0, SHARDS).mapToObj(i -> "shard-" + i);
  }

  @Override
  public void close() {
    cluster.close();
  }
}
