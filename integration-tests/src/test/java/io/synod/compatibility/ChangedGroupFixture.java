package io.synod.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.api.host.HostChange;
import io.synod.api.replication.Outcome;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;

/** A host that has stopped in the middle of a change of variant: format 3 of the directory. */
final class ChangedGroupFixture implements Fixture {
  private static final String VARIANT = "vertical-paxos+plain";

  @Override
  public String name() {
    return "changed-group";
  }

  private static long count(Host host) {
    Outcome outcome = Site.result(HostFixture.replica(host, "g").submit(new byte[0]));
    return ByteBuffer.wrap(((Outcome.Applied) outcome).result()).getLong();
  }

  @Override
  public JsonNode write(Path directory) throws Exception {
    try (Host host = HostFixture.start(directory)) {
      Site.result(host.create(GroupSpec.named("g")));
      long count = count(host);
      Site.result(host.change(HostChange.Configure.of("g").variant(VARIANT)));
      return JsonNodeFactory.instance.objectNode().put("count", count);
    }
  }

  @Override
  public void check(Path directory, JsonNode expected) throws Exception {
    try (Host host = HostFixture.start(directory)) {
      await().atMost(Duration.ofMinutes(1)).until(() -> !host.group("g").orElseThrow().moving());
      assertThat(host.group("g").orElseThrow().variant()).isEqualTo(VARIANT);
      assertThat(count(host)).isEqualTo(expected.path("count").asLong() + 1);
      assertThat(Site.result(HostFixture.replica(host, "g").status()).configuration()
          .quorumAndAuthority()).isEqualTo("all@master");
    }
  }
}
