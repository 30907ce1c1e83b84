package io.synod.integration.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Cluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** Servers whose data directories are small file systems; needs the right to mount them. */
@Tag("slow")
class FullDiskTest {
  private static final int FILLER = 36 << 20;
  private static final String VALUE = "v".repeat(100_000);

  @TempDir
  private Path directory;
  private Cluster cluster;
  @RegisterExtension
  final TestExecutionExceptionHandler logs = (test, failure) -> {
    throw cluster.explain(failure);
  };

  @BeforeEach
  void mount(TestInfo test) throws Exception {
    cluster = new Cluster(directory, Map.of("synod.kv.state",
        test.getDisplayName().startsWith("aStateOnDisk") ? "disk" : "heap"));
    for (int i = 0; i < Cluster.SIZE; i++) {
      Path data = Files.createDirectories(cluster.data(i));
      assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=48m", "none", data.toString()),
          "no right to mount a file system");
    }
    cluster.startMissing();
  }

  @AfterEach
  void unmount() throws Exception {
    cluster.close();
    for (int i = 0; i < Cluster.SIZE; i++) {
      run("umount", cluster.data(i).toString());
    }
  }

  private static boolean run(String... command) throws Exception {
    try {
      return new ProcessBuilder(command).redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor() == 0;
    } catch (IOException e) {
      return false; // there is no such program
    }
  }

  private void occupy(int node, int bytes) throws IOException {
    Files.write(cluster.data(node).resolve("other-file"), new byte[bytes]);
  }

  private void free(int node) throws IOException {
    Files.delete(cluster.data(node).resolve("other-file"));
  }

  private boolean accepts(int node) {
    try (Jedis redis = cluster.redis(node)) {
      redis.set("key", VALUE);
      return true;
    } catch (JedisDataException e) {
      assertThat(e).hasMessageContaining("free some space");
      return false;
    }
  }

  private void awaitRejected() {
    await().atMost(ChildProcess.TIMEOUT).until(() ->
        IntStream.range(0, Cluster.SIZE).noneMatch(this::accepts));
  }

  private void assertReads() {
    for (int i = 0; i < Cluster.SIZE; i++) {
      try (Jedis redis = cluster.redis(i)) {
        assertThat(redis.get("key")).isEqualTo(VALUE);
      }
    }
  }

  @Test
  void theJournalOfANodeDoesNotFillItsDisk() {
    for (int i = 0; i < 700; i++) {
      if (!accepts(0)) {
        await().atMost(ChildProcess.TIMEOUT).until(() -> accepts(0));
      }
    }
    cluster.kill(0, 1, 2);
    cluster.startMissing();
    assertReads();
  }

  @Test
  void aLeaderWithAFullDiskIsReplaced() throws Exception {
    int full = cluster.awaitLeader();
    occupy(full, FILLER);
    await().atMost(ChildProcess.TIMEOUT).until(() -> cluster.awaitLeader() != full);
    int other = cluster.awaitLeader();
    await().atMost(ChildProcess.TIMEOUT).until(() -> accepts(other));
    assertReads();
  }

  @Test
  void withFullDisksOnlyReadsAreServed() throws Exception {
    await().atMost(ChildProcess.TIMEOUT).until(() -> accepts(0));
    for (int i = 0; i < Cluster.SIZE; i++) {
      occupy(i, FILLER);
    }
    awaitRejected();
    assertReads();
    for (int i = 0; i < Cluster.SIZE; i++) {
      int node = i;
      await().atMost(ChildProcess.TIMEOUT).until(() -> !cluster.isReady(node));
    }
    cluster.kill(0, 1, 2);
    cluster.startMissing();
    assertReads();
    awaitRejected();

    for (int i = 0; i < Cluster.SIZE; i++) {
      free(i);
    }
    await().atMost(ChildProcess.TIMEOUT).until(() ->
        IntStream.range(0, Cluster.SIZE).allMatch(this::accepts));
  }

  @Test
  void aStateOnDiskThatFillsAllDisksShrinksByDeletions() throws IOException {
    for (int i = 0; i < Cluster.SIZE; i++) {
      occupy(i, FILLER / 2);
    }
    int follower = (cluster.awaitLeader() + 1) % Cluster.SIZE;
    Random random = new Random(1);
    List<String> keys = new ArrayList<>();
    try (Jedis redis = cluster.redis(follower)) {
      await().atMost(Duration.ofMinutes(2)).during(Duration.ofSeconds(2))
          .until(() -> fill(redis, random, keys) == 0);
      for (int i = 0; i < keys.size(); i += 2) {
        assertThat(redis.del(keys.get(i))).isOne();
      }
    }
    await().atMost(ChildProcess.TIMEOUT).until(() -> allHaveReserve()
        && IntStream.range(0, Cluster.SIZE).allMatch(
            node -> freeBytes(node) > 12 << 20 && accepts(node)));
  }

  private long freeBytes(int node) {
    return cluster.data(node).toFile().getUsableSpace();
  }

  /**
   * A disk is full below 9 MB. On so small a disk, a compaction that RocksDB has begun and further
   * writes can together use up the reserve, which stops that node.
   */
  private boolean allHaveReserve() {
    return IntStream.range(0, Cluster.SIZE).allMatch(node -> freeBytes(node) > 7 << 20);
  }

  /** The data fits, but the log and the overwritten values do not, and they come at full speed. */
  @Test
  void aStateOnDiskAtAFullFollowerFreesItsSpaceByItself() throws IOException {
    int full = cluster.awaitFollower();
    int leader = cluster.awaitLeader();
    occupy(full, FILLER - (7 << 20));
    Random random = new Random(1);
    byte[] value = new byte[100_000];
    try (Jedis redis = cluster.redis(leader)) {
      for (int i = 0; i < 200; i++) {
        random.nextBytes(value);
        byte[] key = {(byte) (i % 10)};
        await().pollDelay(Duration.ZERO).atMost(ChildProcess.TIMEOUT)
            .ignoreExceptionsInstanceOf(JedisDataException.class)
            .until(() -> redis.set(key, value) != null);
      }
    }
    await().atMost(Duration.ofMinutes(2)).until(() -> cluster.isReady(full) && accepts(full));
    assertReads();
  }

  /** Writes until it is refused or a reserve runs low, and returns the number of new keys. */
  private int fill(Jedis redis, Random random, List<String> keys) {
    byte[] value = new byte[50_000];
    int count = 0;
    for (; allHaveReserve(); count++) {
      String key = "k" + keys.size();
      random.nextBytes(value);
      try {
        redis.set(key.getBytes(StandardCharsets.UTF_8), value);
      } catch (JedisDataException e) {
        break;
      }
      keys.add(key);
    }
    return count;
  }
}
