package io.synod.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.GroupStatus;
import io.synod.api.host.Host;
import io.synod.api.host.HostChange;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that begins with one host. */
@Tag("slow")
class GrowingClusterTest {

  @Test
  void groupsGetTheUsualCopiesOfTheirVariantWhenHostsJoin(@TempDir Path directory)
      throws Exception {
    try (HostsFixture hosts = new HostsFixture(directory)) {
      Map<String, String> keys =
          Map.of("synod.members", "h0@" + hosts.replication(0), "synod.kv.shards", "1");
      Host first = hosts.start(0, keys).host();
      for (GroupSpec group : List.of(GroupSpec.named("usual"), GroupSpec.named("changed"),
          GroupSpec.named("single").copies(1))) {
        first.create(group).toCompletableFuture().get();
      }
      first.change(HostChange.Configure.of("changed").variant("paxos")).toCompletableFuture().get();

      hosts.start(1, keys);
      awaitCopies(first, Map.of("shard-0", 2, "usual", 1, "changed", 1, "single", 1));
      assertThat(first.overview().toCompletableFuture().get().warnings())
          .anyMatch(text -> text.contains("has 1 of 3"));

      hosts.start(2, keys);
      awaitCopies(first, Map.of("shard-0", 2, "usual", 3, "changed", 3, "single", 1));
    }
  }

  private static void awaitCopies(Host host, Map<String, Integer> copies) {
    Awaitility.await().atMost(Duration.ofSeconds(60)).untilAsserted(() ->
        assertThat(host.overview().toCompletableFuture().get().groups()).hasSize(copies.size())
            .allMatch(group -> group.health() == GroupStatus.Health.HEALTHY
                && !group.info().moving()
                && group.info().hosts().size() == copies.get(group.info().id().name())));
  }

  @Test
  void clientsAreToldTheAnnouncedAddress(@TempDir Path directory) throws Exception {
    try (HostsFixture hosts = new HostsFixture(directory)) {
      hosts.start(0, Map.of("synod.members", "h0@" + hosts.replication(0),
          "synod.resp.announce", "redis.example:16379"));
      RespFixture.Raw client = hosts.connect(0);

      Awaitility.await().atMost(Duration.ofSeconds(60)).untilAsserted(
          () -> assertThat(client.ask("CLUSTER", "SLOTS")).contains("redis.example :16379"));
    }
  }
}
