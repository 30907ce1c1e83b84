package io.synod.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.peers.timing.Durations;
import io.synod.runtime.host.ServerHost;
import io.synod.runtime.host.backup.Blocking;
import io.synod.runtime.host.backup.ClusterRestore;
import io.synod.runtime.host.backup.SavedGroups;
import io.synod.server.OperatedHosts;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code synod backup} and {@code synod restore} at real hosts. */
@Tag("slow")
class HostsRestoreTest {
  private static final int KEYS = 40;
  private static final String WAITING = "synod.kv.restore = true";
  private static final String ON_DISK = "synod.kv.state = disk";

  @TempDir
  private Path directory;

  private OperatedHosts start(String name, int hosts, String... keys) throws Exception {
    return new OperatedHosts(directory.resolve(name), hosts, keys);
  }

  /** Some values lie apart from their keys on disk, and one needs several pieces between hosts. */
  private static String value(int key) {
    return (key + ";").repeat(key == 0 ? 300_000 : 5 * key);
  }

  private static void fill(OperatedHosts hosts) {
    IntStream.range(0, KEYS).forEach(key -> hosts.ask("SET", "key" + key, value(key)));
  }

  private static void assertFilled(OperatedHosts hosts) {
    assertThat(IntStream.range(0, KEYS))
        .allMatch(key -> hosts.ask("GET", "key" + key).equals(value(key)));
  }

  private static List<String> shapes(OperatedHosts hosts) {
    return hosts.host(0).overview().toCompletableFuture().join().groups().stream()
        .map(group -> List.of(group.info().id().name(), group.info().variant(),
            group.info().hosts().size(), group.keys(), group.info().moving()).toString()).toList();
  }

  @Test
  void allGroupsComeBackWithTheirShapesThroughOneHost() throws Exception {
    Path backup = directory.resolve("backup");
    List<String> shapes;
    try (OperatedHosts old =
        start("old", 3, "synod.kv.shards = 3", "synod.kv.shard-variant = vertical-paxos")) {
      fill(old);
      old.run(0, "groups", "create", "cheap", "--variant", "cheap-paxos", "--hosts", "h1,h2,h0");
      old.run(0, "groups", "create", "far", "--hosts", "h2");
      old.run(0, "groups", "create", "flexible", "--variant", "multi-paxos+flexible:read=3");
      shapes = shapes(old).stream().map(shape -> shape.replace("true]", "false]")).toList();
      old.run(0, "groups", "create", "volatile", "--variant", "crash-stop");
      assertThat(old.run(0, "backup", backup)).contains("7 of 7", "far is saved");
      assertThat(old.run(0, "verify")).contains("far is equal", "cheap is equal");
      assertThat(old.run(1, "restore", backup)).contains("was not made of this backup", WAITING);

      old.stop(2);
      await().until(() -> !old.host(0).hosts().get(2).live());
      assertThat(old.run(1, "backup", directory.resolve("later"))).contains("replica of far is up");
      assertThat(directory.resolve("later")).doesNotExist();
    }
    try (OperatedHosts hosts = start("new", 3, "synod.kv.shards = 3", WAITING)) {
      assertThat(hosts.run(0, "restore", backup))
          .contains("7 of 7", "volatile runs multi-paxos instead of crash-stop");
      assertFilled(hosts);
      await().atMost(Duration.ofSeconds(30))
          .untilAsserted(() -> assertThat(shapes(hosts)).containsAll(shapes));
    }
  }

  @Test
  void aKeyGetsErrorsUntilARepeatedRestoreHasBroughtItBack() throws Exception {
    Path backup = directory.resolve("backup");
    try (OperatedHosts old = start("old", 1, "synod.kv.shards = 2")) {
      old.ask("SET", "b", "of shard-0");
      old.ask("SET", "a", "of shard-1");
      old.run(0, "backup", backup);
      old.stop(0);
      assertThat(old.start(0, Map.of("synod.kv.restore", "true")).stopped())
          .failsWithin(Duration.ofSeconds(30)).withThrowableThat()
          .withMessageContaining("has begun without it");
    }
    try (OperatedHosts hosts = start("new", 1, "synod.kv.shards = 2", WAITING)) {
      await().until(() -> hosts.host(0).constant("synod.kv.shards").isPresent());
      assertThat(hosts.reply("GET", "a")).startsWith("-CLUSTERDOWN").contains("synod restore");
      SavedGroups saved = SavedGroups.read(backup, line -> {});
      try (InputStream content = saved.part("shard-0").source().open()) {
        hosts.host(0).groups().restore(saved.part("shard-0").group(), content);
      }
      hosts.ask("APPEND", "b", ", changed");
      stopDuring(hosts, saved.part("shard-1"));

      hosts.start(0, Map.of("synod.kv.restore", "false"));
      assertThat(hosts.ask("GET", "b")).isEqualTo("of shard-0, changed");
      assertThat(hosts.host(0).group("shard-1")).isPresent();
      assertThat(hosts.reply("GET", "a")).startsWith("-");
      assertThat(hosts.run(0, "restore", backup, "--json")).contains("\"restored\":1");
      assertThat(hosts.ask("GET", "a")).isEqualTo("of shard-1");
      assertThat(hosts.ask("GET", "b")).isEqualTo("of shard-0, changed");
    }
  }

  @Test
  void theRestoreWaitsForAHostThatIsAwayForAMoment() throws Exception {
    Path backup = directory.resolve("backup");
    try (OperatedHosts hosts = start("new", 3, "synod.kv.shards = 1", WAITING)) {
      long began = System.nanoTime();
      try (OperatedHosts old = start("old", 1)) {
        old.ask("SET", "a", "saved");
        old.run(0, "backup", backup);
      }
      // For so long after its start, a host waits for the others anyway.
      await().atMost(Duration.ofMinutes(1)).until(() -> hosts.host(0).hosts().size() == 3
          && System.nanoTime() - began > Durations.PATIENCE);
      hosts.stop(2);
      await().until(() -> !hosts.host(0).hosts().get(2).live());
      CompletableFuture<String> restore =
          Blocking.on(Blocking.threads("restore"), () -> hosts.run(0, "restore", backup));
      assertThat(restore.copy().completeOnTimeout("waits", 3, TimeUnit.SECONDS).join())
          .isEqualTo("waits");
      hosts.start(2, Map.of());
      assertThat(restore).succeedsWithin(Duration.ofMinutes(1));
      assertThat(hosts.ask("GET", "a")).isEqualTo("saved");
    }
  }

  /** The backup breaks off only when the host can no longer delete the group. */
  private static void stopDuring(OperatedHosts hosts, ClusterRestore.Part part) throws Exception {
    ServerHost host = hosts.host(0);
    byte[] whole;
    try (InputStream in = new GZIPInputStream(part.source().open())) {
      whole = in.readAllBytes();
    }
    InputStream end = new FilterInputStream(InputStream.nullInputStream()) {
      @Override
      public int read(byte[] into, int at, int max) {
        await().atMost(Duration.ofMinutes(1)).until(() ->
            host.overview().handle((all, stopped) -> stopped != null).toCompletableFuture().join());
        return -1;
      }
    };
    CompletableFuture<?> restore = Blocking.on(Blocking.threads("restore"),
        () -> host.groups().restore(part.group(),
            new SequenceInputStream(new ByteArrayInputStream(whole, 0, whole.length - 1), end)));
    await().until(() -> host.group(part.group().name()).isPresent());
    assertThat(hosts.reply("GET", "a")).startsWith("-");
    hosts.stop(0);
    assertThat(restore).failsWithin(Duration.ofSeconds(30));
  }

  @Test
  void aNodeGrowsIntoShardsAndTheseShrinkAgainWithAllTheirState() throws Exception {
    Path ofNode = directory.resolve("node.gz");
    Path ofShards = directory.resolve("shards");
    String token;
    long last;
    try (OperatedHosts node = start("node", 1)) {
      fill(node);
      node.ask("SET", "expires", "x", "EX", "1000");
      node.ask("ONCE", "client", "1", "INCR", "b");
      token = node.ask("LEASE", "ACQUIRE", "held", "ann", "1000000");
      node.run(0, "limits", "set", "--max-data", "100M");
      node.run(0, "backup", ofNode);
      last = acquire(node);
    }
    try (OperatedHosts five = start("five", 1, "synod.kv.shards = 5", ON_DISK, WAITING,
        "synod.kv.shard-variant = vertical-paxos")) {
      five.run(0, "restore", ofNode);
      assertState(five, token);
      five.ask("ONCE", "client", "2", "INCRBY", "c", "7");
      five.run(0, "backup", ofShards);
      assertThat(acquire(five)).isGreaterThan(last);
      last = acquire(five);
    }
    try (OperatedHosts two = start("two", 1, "synod.kv.shards = 2", WAITING)) {
      refusesIncomplete(two, ofShards);
      two.run(0, "restore", ofShards);
      assertState(two, token);
      assertThat(two.ask("ONCE", "client", "2", "INCRBY", "c", "7")).isEqualTo("7");
      assertThat(two.ask("DBSIZE")).isEqualTo("" + (KEYS + 3));
      assertThat(acquire(two)).isGreaterThan(last);
      assertThat(two.host(0).group("shard-1").orElseThrow().variant()).isEqualTo("vertical-paxos");
      assertThat(two.run(0, "limits", "show", "--group", "shard-0", "--json"))
          .contains("" + (300 << 20));
    }
    assertThat(directory).isDirectoryNotContaining("glob:**/synod-{keys,shard}*");
  }

  private void refusesIncomplete(OperatedHosts hosts, Path backup) throws IOException {
    Path some = Files.createDirectory(directory.resolve("some"));
    for (String file : List.of("index", "shard-0.gz", "shard-1.gz", "shard-2.gz", "shard-3.gz")) {
      Files.copy(backup.resolve(file), some.resolve(file));
    }
    assertThat(hosts.run(1, "restore", some)).contains("shard-4.gz", "Nothing was restored");
    Files.copy(some.resolve("shard-3.gz"), some.resolve("shard-4.gz"));
    assertThat(hosts.run(1, "restore", some)).contains("from another backup");
    Files.delete(some.resolve("shard-4.gz"));
    Files.delete(some.resolve("index"));
    assertThat(hosts.run(1, "restore", some)).contains("it lacks shard-4");
    assertThat(hosts.run(1, "restore", some.resolve("shard-0.gz"))).contains("only shard-0");
    assertThat(OperatedHosts.offline(2, "restore", "--config", hosts.file(0), backup))
        .contains("the file of a host");
  }

  private static long acquire(OperatedHosts hosts) {
    return Long.parseLong(hosts.ask("LEASE", "ACQUIRE", "later", "bob", "1000000"));
  }

  private static void assertState(OperatedHosts hosts, String token) {
    assertFilled(hosts);
    assertThat(Long.parseLong(hosts.ask("TTL", "expires"))).isBetween(800L, 1000L);
    assertThat(hosts.ask("HOLDER", "held")).startsWith("[ann, " + token + ",");
    assertThat(hosts.ask("ONCE", "client", "1", "INCR", "b")).isEqualTo("1");
  }
}
