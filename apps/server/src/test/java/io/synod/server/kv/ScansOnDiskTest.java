package io.synod.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.replication.Limits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that read many keys, beside a replica that still has its state in the heap. */
class ScansOnDiskTest {
  private final Machine heap = new Machine();
  private final Machine disk = new Machine();
  private final List<Machine> both = List.of(heap, disk);

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    disk.moveToDisk(directory);
    both.forEach(each -> each.logFormat = 3);
  }

  @AfterEach
  void close() {
    disk.close();
  }

  private String applyToBoth(String... words) {
    String reply = heap.apply(words);
    assertThat(disk.apply(words)).isEqualTo(reply);
    return reply;
  }

  @Test
  void aListingInTheLogHasTheSameOrderInTheHeapAndOnDisk() {
    IntStream.range(0, 500).forEach(key -> applyToBoth("SET", "k" + (500 - key), "v"));
    assertThat(applyToBoth("KEYS", "*")).startsWith("*500 ");
  }

  @Test
  @Tag("slow")
  void noCommandReadsALargeStateAtOnce() {
    String tail = "x".repeat(1 << 20);
    int keys = (int) (Scans.MAX_BYTES / tail.length()) + 5;
    IntStream.range(0, keys).forEach(key -> disk.apply("SET", key + tail, "v"));
    assertThat(disk.query("KEYS", "none")).startsWith("-ERR").contains("use SCAN");
    assertThat(disk.query("DIGEST")).startsWith("-ERR").contains("synod verify");
    String cursor = disk.query("SCAN", "0", "MATCH", "none", "COUNT", "999").split(" ")[2];
    assertThat(cursor).isNotEqualTo("0");
    assertThat(disk.query("SCAN", cursor, "MATCH", "none", "COUNT", "999")).startsWith("*2 $1 0");

    assertThat(disk.apply("KEYS", "none")).as("as a replica in the heap").isEqualTo("*0");
    disk.limit(1 << 20, Limits.MAX_BYTES);
    assertThat(disk.apply("KEYS", "none")).startsWith("-ERR");
    disk.logFormat = 2;
    assertThat(disk.apply("KEYS", "none")).as("as an earlier release").isEqualTo("*0");
  }

  @Test
  void keysWithOneDeadlineAreRemovedAndCountedAlike() {
    String deadline = Long.toString(heap.time + 10);
    IntStream.range(0, 1_000).forEach(key -> applyToBoth("SET", "k" + key, "v", "PXAT", deadline));
    assertThat(applyToBoth("DBSIZE")).isEqualTo(":1000");
    both.forEach(each -> each.time += 10);
    for (int i = 1; i <= 5; i++) {
      applyToBoth("SET", "k99" + i, "v");
      assertThat(applyToBoth("DBSIZE")).isEqualTo(":" + i);
      assertThat(disk.bytes()).isEqualTo(heap.bytes());
    }
  }
}
