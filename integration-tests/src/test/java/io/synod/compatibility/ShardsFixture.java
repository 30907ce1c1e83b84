package io.synod.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.api.host.HostChange;
import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.runtime.host.ServerHost;
import io.synod.server.ServerSettings;
import io.synod.server.command.RunningServer;
import io.synod.server.kv.KvCodec;
import io.synod.server.kv.Operation;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A server with a stored number of shards, a shard that was created again, and its backup. */
final class ShardsFixture implements Fixture {
  private static final String SHARD = "shard-0";

  @Override
  public String name() {
    return "shards";
  }

  private static RunningServer start(Path directory) throws Exception {
    Path file = Files.write(directory.resolve("h1.properties"), List.of("synod.node = h1",
        "synod.cluster = shards", "synod.members = h1@127.0.0.1:7371", "synod.transport = local",
        "synod.storage.file.segment = 16K", "synod.kv.shards = 1", "synod.resp.listen =",
        "synod.admin.listen ="));
    return RunningServer.startHost(file, Map.of("synod.data", directory + "/data"));
  }

  private static Node replica(Host host) {
    return Site.result(host.replica(SHARD)).orElseThrow();
  }

  private static long token(Host host, String resource) {
    Outcome outcome = Site.result(replica(host).submit(KvCodec.encode(Operation.LEASE,
        Stream.of("ACQUIRE", resource, "me", "1").map(StoredKeys::bytes).toArray(byte[][]::new))));
    return Long.parseLong(new String(((Outcome.Applied) outcome).result(), StandardCharsets.UTF_8)
        .substring(1).strip());
  }

  @Override
  public JsonNode write(Path directory) throws Exception {
    try (RunningServer server = start(directory)) {
      ServerHost host = (ServerHost) server.host();
      await().atMost(Duration.ofMinutes(1))
          .until(() -> host.constant(ServerSettings.KV_SHARDS.key()).isPresent());
      try (InputStream backup = Site.result(replica(host).backup())) {
        Files.copy(backup, directory.resolve("backup"));
      }
      Site.result(host.change(new HostChange.Delete(SHARD)));
      Site.result(host.create(GroupSpec.named(SHARD)));
      return JsonNodeFactory.instance.objectNode().put("token", token(host, "first"));
    }
  }

  @Override
  public void check(Path directory, JsonNode expected) throws Exception {
    try (RunningServer server = start(directory);
        InputStream backup = Files.newInputStream(directory.resolve("backup"))) {
      ServerHost host = (ServerHost) server.host();
      assertThat(host.constant(ServerSettings.KV_SHARDS.key())).contains("1");
      assertThat(token(host, "second")).isEqualTo(expected.path("token").asLong() + 1);
      Site.result(host.change(new HostChange.Delete(SHARD)));
      Site.result(host.restore(GroupSpec.named(SHARD), backup));
    }
  }
}
