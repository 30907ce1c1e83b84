package io.synod.integration.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Cluster;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** Servers with 64 MB of heap and the default settings. */
@Tag("slow")
class SmallHeapTest {
  private static final String HEAP = "64m";
  private static final String VALUE = "v".repeat(100_000);

  @TempDir
  private Path directory;
  private Cluster cluster;

  @BeforeEach
  void create() {
    cluster = new Cluster(directory, Map.of());
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  /** A node may slow the client down, but must take writes again by itself. */
  private void write(int times, int keys) {
    try (Jedis redis = cluster.redis(0)) {
      for (int i = 0; i < times; i++) {
        String key = "key" + i % keys;
        String value = i + VALUE;
        try {
          redis.set(key, value);
        } catch (JedisDataException e) {
          await().atMost(ChildProcess.TIMEOUT).ignoreException(JedisDataException.class)
              .until(() -> redis.set(key, value).equals("OK"));
        }
      }
    }
  }

  private String read(int node, String key) {
    try (Jedis redis = cluster.redis(node)) {
      return redis.get(key);
    }
  }

  @Test
  void threeNodesWriteFiveTimesTheirHeapAndRestart() {
    cluster.startWithHeap(HEAP, 0, 1, 2);
    write(3_400, 4);
    cluster.kill(0, 1, 2);
    cluster.startWithHeap(HEAP, 0, 1, 2);
    for (int node = 0; node < Cluster.SIZE; node++) {
      assertThat(read(node, "key3")).isEqualTo(3_399 + VALUE);
    }
  }

  /** Its journal is almost as large as its heap, and it needs the snapshot of a peer. */
  @Test
  void aNodeWhoseHeapWasReducedStartsAndCatchesUp() {
    cluster.startMissing();
    cluster.kill(2);
    cluster.startWithHeap("1g", 2);
    write(550, 80);
    cluster.kill(2);
    write(400, 80);
    cluster.startWithHeap(HEAP, 2);
    assertThat(read(2, "key79")).isEqualTo(399 + VALUE);
  }
}
