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
import io.synod.examples.embedding.Counter;
import io.synod.runtime.HostBuilder;
import io.synod.runtime.Synod;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A host with its master, a group with a snapshot, one of Vertical Paxos, and a deleted one. */
final class HostFixture implements Fixture {
  private static final List<String> GROUPS = List.of("plain", "vertical");

  @Override
  public String name() {
    return "host";
  }

  static Host start(Path directory) throws Exception {
    return builder(directory).start();
  }

  static HostBuilder builder(Path directory) {
    return Synod.host().set("synod.node", "h1").set("synod.cluster", "hosts")
        .set("synod.members", "h1@127.0.0.1:7371").set("synod.transport", "local")
        .set("synod.storage.file.segment", "16K").set("synod.data", directory + "/data")
        .machines(group -> new Counter());
  }

  static Node replica(Host host, String group) {
    return Site.result(host.replica(group)).orElseThrow();
  }

  private static List<Long> count(Host host) {
    return GROUPS.stream().map(group -> Site.result(replica(host, group).submit(new byte[0])))
        .map(outcome -> ByteBuffer.wrap(((Outcome.Applied) outcome).result()).getLong()).toList();
  }

  @Override
  public JsonNode write(Path directory) throws Exception {
    try (Host host = start(directory)) {
      Site.result(host.create(GroupSpec.named("plain")));
      Site.result(host.create(GroupSpec.named("vertical").variant("vertical-paxos")));
      Site.result(host.create(GroupSpec.named("deleted")));
      Site.result(host.change(new HostChange.Delete("deleted")));
      count(host);
      Site.result(replica(host, "plain").snapshot());
      return JsonNodeFactory.instance.objectNode().put("count", count(host).get(0));
    }
  }

  @Override
  public void check(Path directory, JsonNode expected) throws Exception {
    try (Host host = start(directory)) {
      assertThat(count(host)).containsOnly(expected.path("count").asLong() + 1);
      assertThat(host.group("deleted")).isEmpty();
      await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertThat(
          Site.result(host.overview()).groups()).map(group -> group.keys().get("synod.quorum"))
          .containsExactly("majority", "all"));
    }
  }
}
