package io.synod.integration.upgrade;

import static io.synod.integration.harness.Waiting.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.format.Feature;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.client.SynodClient;
import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.ThisJvm;
import io.synod.server.kv.KvCodec;
import io.synod.server.kv.Operation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;

/** Four hosts with shards. No group has a replica at each, so none sees all releases. */
final class HostsUpgrade extends ThereAndBack {
  private static final int HOSTS = 4;
  private static final List<String> SHARDS = List.of("shard-0", "shard-1");
  private static final String NAME = "upgrade";

  private final Path backup;
  private final Map<String, String> keys = new TreeMap<>(Map.of(
      "synod.kv.shards", Integer.toString(SHARDS.size()), "synod.kv.shard-copies", "3",
      "synod.election", "plain", "synod.cluster", NAME));
  private final AtomicInteger nextHost = new AtomicInteger();

  HostsUpgrade(Path directory, String commit, int level, Map<String, String> more) {
    super(directory, commit, level);
    this.backup = directory.resolve("backup");
    cluster.members(IntStream.range(0, HOSTS).boxed().toList());
    keys.putAll(more);
  }

  @Override
  void startOld(int host) {
    cluster.launchRelease(host, earlier, keys);
  }

  @Override
  void startNew(int host) {
    Map<String, String> all = new TreeMap<>(keys);
    all.putAll(holding);
    cluster.launch(host, all);
  }

  @Override
  void awaitHealth() {
    cluster.members().forEach(host -> cluster.node(host).awaitReady());
    cluster.members().forEach(host -> eventually(() -> {
      JsonNode status = cluster.status(host);
      assertThat(status.path("problem").isNull() && status.path("moving").asInt() == 0
          && status.path("healthy").asInt() == SHARDS.size()).as(status.toString()).isTrue();
    }));
    eventually(() -> assertThat(replicas()).allMatch(replica -> replica.status().path("members")
        .valueStream().allMatch(member -> member.path("votes").asBoolean())));
  }

  /** The hosts take turns, and one without a replica of the shard refuses. */
  @Override
  void write(int number) {
    try (Jedis redis = cluster.redis(nextHost.getAndIncrement() % HOSTS)) {
      redis.set(key(number), "written");
    }
  }

  private static String key(int number) {
    return "key-" + number;
  }

  private record Replica(int host, String group, JsonNode status) {}

  private List<Replica> replicas() throws IOException {
    List<Replica> all = new ArrayList<>();
    for (int host : cluster.members()) {
      for (String group : SHARDS) {
        all.add(new Replica(
            host, group, cluster.get(host, "/group?group=" + group).required("replica")));
      }
    }
    return all.stream().filter(replica -> !replica.status().isNull()).toList();
  }

  @Override
  List<Integer> levels() throws IOException {
    return replicas().stream().map(replica -> replica.status().path("logFormat").asInt()).toList();
  }

  @Override
  void takeSnapshotsAndBackup() {
    eventually(() -> {
      for (Replica each : replicas()) {
        assertThat(cluster.post(each.host(), "/snapshot?group=" + each.group()).statusCode())
            .isEqualTo(200);
      }
    });
    eventually(() -> assertSuccess(synod("backup", backup.toString())));
  }

  /** As other groups at the first host, which has gone back. */
  @Override
  void checkBackup(int writes) {
    Set<String> missing = keys(writes);
    for (String shard : SHARDS) {
      String group = "saved-" + shard;
      assertSuccess(synod("groups", "restore", group, "--copies", "1",
          backup.resolve(shard + ".gz").toString()));
      missing.removeAll(keysIn(group));
      eventually(() -> assertSuccess(synod("groups", "delete", group, "--yes")));
    }
    assertThat(missing).isEmpty();
  }

  private static Set<String> keys(int writes) {
    return IntStream.range(0, writes).mapToObj(HostsUpgrade::key)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** With the other lines of the reply. */
  private Set<String> keysIn(String group) {
    try (SynodClient client =
        SynodClient.builder(NAME).node(cluster.addresses(0).listen().toString()).build()) {
      ReadOutcome outcome = await().atMost(ChildProcess.TIMEOUT).until(() -> client.group(group)
          .read(ReadMode.LINEARIZABLE, InstanceId.NONE, KvCodec.encode(Operation.KEYS, "*"))
          .toCompletableFuture().join(), ReadOutcome.Answer.class::isInstance);
      return new String(((ReadOutcome.Answer) outcome).result(), StandardCharsets.UTF_8).lines()
          .collect(Collectors.toSet());
    }
  }

  @Override
  Optional<String> finalizeUpgrade() {
    return Optional.of(synod("upgrade", "finalize")).filter(result -> result.exit() != 0)
        .map(ChildProcess.Result::err);
  }

  @Override
  void checkData(int writes) {
    Set<String> missing = keys(writes);
    SHARDS.forEach(shard -> missing.removeAll(keysIn(shard)));
    assertThat(missing).isEmpty();
    SHARDS.forEach(group -> eventually(() -> {
      assertThat(cluster.post(0, "/verify?group=" + group).body()).contains("\"equal\"");
      assertThat(cluster.get(0, "/group?group=" + group).path("variant").asText())
          .as("what it really runs").endsWith("+plain");
    }));
  }

  /** After {@link #run}. */
  void assertThatNoHostCanGoBack() {
    cluster.kill(HOSTS - 1);
    startOld(HOSTS - 1);
    assertThat(cluster.node(HOSTS - 1).result().err())
        .contains("the cluster has level " + Feature.HIGHEST_LEVEL, "with the release of the");
  }

  private ChildProcess.Result synod(String... command) {
    return ThisJvm.synod(Stream.concat(Stream.of(command), Stream.of("--server", cluster.admin(0)))
        .toArray(String[]::new));
  }

  private static void assertSuccess(ChildProcess.Result result) {
    assertThat(result.exit()).as(result.out() + result.err()).isZero();
  }
}
