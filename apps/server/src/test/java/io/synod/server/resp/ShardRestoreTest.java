package io.synod.server.resp;

import static io.synod.server.resp.HostsFixture.tag;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.HostChange;
import io.synod.runtime.host.ServerHost;
import io.synod.server.shards.Shards;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One host whose last shard is deleted after a backup. */
@Tag("slow")
class ShardRestoreTest {
  private static final int LAST = HostsFixture.SHARDS.count() - 1;
  private static final String SHARD = Shards.name(LAST);

  private final Map<String, String> keys = new TreeMap<>();
  private HostsFixture hosts;

  @BeforeEach
  void prepare(@TempDir Path directory) {
    hosts = new HostsFixture(directory);
    keys.put("synod.members", "h0@" + hosts.replication(0));
  }

  @AfterEach
  void close() throws IOException {
    hosts.close();
  }

  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(1, TimeUnit.MINUTES).join();
  }

  private void expect(String reply, String... request) throws IOException {
    RespFixture.Raw client = hosts.connect(0);
    await().atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> assertThat(client.ask(request)).contains(reply));
  }

  private byte[] backup(String group) throws IOException {
    try (InputStream in = join(join(hosts.host(0).replica(group)).orElseThrow().backup())) {
      return in.readAllBytes();
    }
  }

  private byte[] saveAndDelete() throws Exception {
    hosts.start(0, keys);
    expect("+OK", "SET", tag(0), "other");
    expect("+OK", "SET", tag(LAST), "saved");
    byte[] backup = backup(SHARD);
    join(hosts.host(0).change(new HostChange.Delete(SHARD, true)));
    return backup;
  }

  /** Returns the variant. */
  private String restore(String group, byte[] backup) {
    join(((ServerHost) hosts.host(0))
        .restore(group, Optional.empty(), 0, new ByteArrayInputStream(backup)));
    return hosts.host(0).group(group).orElseThrow().variant();
  }

  @ParameterizedTest
  @ValueSource(strings = {"heap", "disk"})
  void aShardTakesOnlyItsOwnKeysAndKeepsItsVariant(String state) throws Exception {
    keys.put("synod.kv.state", state);
    byte[] own = saveAndDelete();
    assertThatThrownBy(() -> restore(SHARD, backup("shard-0")))
        .hasMessageContaining("the backup is of shard-0 of 6");
    assertThat(restore("no-shard", backup("shard-0"))).isEqualTo("vertical-paxos");
    assertThatThrownBy(() -> restore(SHARD, backup("no-shard")))
        .hasMessageContaining("has keys from slot");

    assertThat(restore(SHARD, own)).isEqualTo("vertical-paxos");
    expect("saved", "GET", tag(LAST));
  }

  @Test
  void theLayoutOutlastsADeletedShardAStrayNameAndARestart() throws Exception {
    byte[] own = saveAndDelete();
    join(hosts.host(0).create(GroupSpec.named("shard-9")));
    hosts.stop(0);
    hosts.start(0, keys);

    expect("other", "GET", tag(0));
    expect(SHARD + " is deleted: restore", "GET", tag(LAST));
    expect("-CLUSTERDOWN", "KEYS", "*");
    restore(SHARD, own);
    expect("saved", "GET", tag(LAST));
  }
}
