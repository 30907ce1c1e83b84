package io.synod.server.hosts;

import static io.synod.server.OperatedHosts.offline;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.host.GroupPlacement;
import io.synod.api.host.HostInfo;
import io.synod.files.OsDisk;
import io.synod.server.OperatedHosts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands and swaps of a single node, at real hosts. */
@Tag("slow")
class NodeCommandsAtHostsTest {
  @TempDir
  private Path directory;

  @Test
  void aTransferredLeaderStaysThroughTheSwapOfTheTransportUntilItIsUnpinned() throws Exception {
    try (OperatedHosts hosts = new OperatedHosts(directory, 3, "synod.kv.shards = 2")) {
      hosts.ask("SET", "a", "0");
      hosts.ask("SET", "b", "0");
      for (String shard : List.of("shard-0", "shard-1")) {
        assertThat(hosts.run(0, "leader", "transfer", "h2", "--group", shard)).contains("h2 leads");
      }
      assertThat(hosts.run(1, "leader", "transfer", "h9", "--group", "shard-0"))
          .contains("h9 cannot lead shard-0");
      assertThat(hosts.run(1, "leader", "show")).contains("--group");

      for (List<String> round :
          List.of(List.of("netty", "shm"), List.of("shm", "netty"), List.of("shm", ""))) {
        for (int host = 0; host < 3; host++) {
          hosts.stop(host);
          hosts.start(host,
              Map.of("synod.transport", round.get(0), "synod.transport.second", round.get(1)));
          await().atMost(Duration.ofSeconds(30)).until(() -> IntStream.range(0, 3).allMatch(
              each -> hosts.host(each).hosts().stream().filter(HostInfo::live).count() == 3));
          hosts.ask("SET", "a", round + " at " + host);
        }
      }
      await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(List.of(0, 1))
          .allMatch(shard -> hosts.run(0, "leader", "show", "--group", "shard-" + shard)
              .contains("h2 leads")));
      hosts.run(0, "verify");

      hosts.run(0, "groups", "unpin", "shard-0");
      await().atMost(Duration.ofSeconds(30)).until(() ->
          !hosts.host(0).group("shard-0").orElseThrow().preferredLeader().name().equals("h2"));
    }
  }

  @Test
  void anOperatorPlacesTheReplicasOfAGroup() throws Exception {
    try (OperatedHosts hosts = new OperatedHosts(directory, 3, "synod.kv.shards = 1")) {
      hosts.ask("SET", "a", "0");
      assertThat(hosts.run(0, "groups", "plan", "remove-replica", "shard-0", "h1")).contains("h1");
      assertThat(hosts.run(0, "groups", "remove-replica", "shard-0", "h1")).doesNotContain("h1");
      assertThat(hosts.run(0, "groups", "add-replica", "shard-0", "h1")).contains("h1");
      assertThat(hosts.run(0, "groups", "show", "shard-0")).containsPattern("placement +manual");
      hosts.run(0, "groups", "place", "shard-0", "every-host");
      assertThat(hosts.host(0).group("shard-0").orElseThrow().placement())
          .isEqualTo(GroupPlacement.EVERY_HOST);
    }
  }

  @Test
  void thePreferredLeaderOfAGroupOnDiskIsRebuiltAtItsHost() throws Exception {
    try (OperatedHosts hosts =
        new OperatedHosts(directory, 3, "synod.kv.shards = 1", "synod.kv.state = disk")) {
      hosts.ask("SET", "a", "0");
      hosts.run(0, "leader", "transfer", "h0", "--group", "shard-0");
      hosts.run(0, "backup", "--force", "--group", "shard-0", directory.resolve("h0.gz"));

      assertThat(hosts.run(1, "rebuild", "h1", "--from", "h2", "--group", "shard-0"))
          .contains("this is h0");
      assertThat(hosts.run(0, "rebuild", "h0", "--from", "h2", "--group", "shard-0"))
          .contains("h0 has the state of h2");

      hosts.run(0, "verify");
      assertThat(hosts.ask("GET", "a")).isEqualTo("0");
    }
  }

  @Test
  void aHostKeepsItsDataThroughConversionsAndALostSnapshotIsFound() throws Exception {
    try (OperatedHosts hosts = new OperatedHosts(directory, 1, "synod.kv.shards = 2",
        "synod.kv.state = disk", "synod.kv.shard-variant = vertical-paxos")) {
      hosts.ask("SET", "a", "in a snapshot");
      hosts.run(0, "snapshot", "--group", "shard-1");
      String from = "file";
      for (String to : List.of("rocksdb", "file")) {
        hosts.ask("SET", "b", "in the journal of " + from);
        Object[] convert =
            {"storage", "convert", "--config", hosts.file(0), "--from", from, "--to", to};
        assertThat(offline(1, convert)).contains("in use");
        hosts.stop(0);
        assertThat(offline(0, convert)).contains("is converted");
        assertThat(offline(0, convert)).contains("has this storage already");
        assertThat(offline(0, "log", "dump", hosts.data(0))).contains("Voted");
        hosts.start(0, Map.of("synod.storage", to));
        assertThat(hosts.ask("GET", "a")).isEqualTo("in a snapshot");
        assertThat(hosts.ask("GET", "b")).isEqualTo("in the journal of " + from);
        from = to;
      }
      hosts.stop(0);
      new OsDisk().emptied(hosts.data(0).resolve("groups"));
      assertThat(offline(1, "log", "verify", hosts.data(0))).contains("missing", "groups move");
      assertThat(offline(1, "storage", "convert", "--config", hosts.file(0), "--to", "rocksdb"))
          .contains("a snapshot is missing", "shard-1", "The store is as it was");
    }
  }

  @Test
  void commandsThatReadAFileKnowThatItIsOfAHost() {
    String file = "../../examples/hosts/h1.properties";
    offline(0, "check-config", file);
    assertThat(offline(2, "check-config", file, "-D", "synod.variant=paxos"))
        .contains("each group of a host has its own variant");
    assertThat(offline(0, "explain", file)).contains("explain --variant multi-paxos");
    assertThat(offline(1, "members", "force", "--config", file, "--cluster", "x", "--data", "x"))
        .contains("synod hosts recover");
  }
}
