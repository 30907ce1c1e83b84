package io.synod.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.replication.DiskStateMachine;
import io.synod.api.replication.Limits;
import io.synod.testkit.contracts.DiskStateMachineContract;
import io.synod.typed.rocksdb.RocksStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tests of the commands once more, with the keys on disk. */
@Tag("slow")
class OnDiskTest {
  private Machine moved = new Machine();

  @TempDir
  private Path directory;

  private void move(Machine machine) throws IOException {
    moved = machine;
    machine.moveToDisk(directory);
  }

  @AfterEach
  void close() {
    moved.close();
  }

  private static String anyCommand(RandomGenerator random) {
    String key = " k" + random.nextInt(30) + " ";
    int number = 1 + random.nextInt(200);
    List<String> all = List.of("SET" + key + number, "SET" + key + "v PX " + number, "INCR" + key,
        "PEXPIRE" + key + number, "PERSIST" + key, "DEL" + key, "RENAME" + key + "k1", "DBSIZE",
        "SETRANGE" + key + 2 * number + " x", random.nextInt(20) == 0 ? "FLUSHALL" : "GET" + key);
    return all.get(random.nextInt(all.size()));
  }

  @Test
  void diskAndHeapGiveTheSameAnswersAlsoWhenTransactionsAreUndone() throws IOException {
    Machine heap = new Machine();
    move(new Machine());
    Random random = new Random(1);
    for (int i = 1; i <= 2_000; i++) {
      String[] commands = Stream.generate(() -> anyCommand(random)).limit(1 + random.nextInt(12))
          .toArray(String[]::new);
      long limit = random.nextBoolean() ? Limits.LEAST_BYTES : Limits.MAX_BYTES;
      long time = heap.time + random.nextInt(10);
      assertThat(Stream.of(heap, moved).map(each -> {
        each.time = time;
        each.limit(1 << 20, limit);
        return List.of(each.multi(commands), each.bytes(), each.machine.nextDeadlineMillis(time));
      }).distinct()).as("step %s", i).hasSize(1);
      if (i % 500 == 0) {
        moved.machine = moved.copy().machine;
        assertThat(moved.hash()).isEqualTo(heap.hash());
      }
    }
  }

  @Test
  void noLongValueOutlastsItsKey() throws IOException {
    move(new Machine());
    Random random = new Random(2);
    for (int i = 0; i < 500; i++) {
      moved.time += 5;
      moved.limit(1 << 20, random.nextBoolean() ? Limits.LEAST_BYTES : Limits.MAX_BYTES);
      moved.multi(anyCommand(random), anyCommand(random), anyCommand(random));
    }
    IntStream.range(0, 30).forEach(key -> moved.apply("DEL", "k" + key));
    Path files = Files.createDirectory(directory.resolve("files"));
    ((KeyValuesOnDisk) moved.machine).snapshotFiles(files).finish();
    RocksStore stored = new RocksStore(files);
    List<byte[]> left = new ArrayList<>();
    stored.scan(new byte[0], new byte[] {-1}, (key, value) -> left.add(key));
    stored.close();
    assertThat(left).isEmpty();
  }

  @Nested
  class Contract extends DiskStateMachineContract {
    @Override
    protected DiskStateMachine create() {
      return new KeyValuesOnDisk();
    }

    @Override
    protected byte[] command(RandomGenerator random) {
      return Machine.encode(anyCommand(random).split(" "));
    }

    @Override
    protected byte[] query(RandomGenerator random) {
      return Machine.encode("GET", "k" + random.nextInt(30));
    }
  }

  @Nested
  class WithKeyCommands extends KeyCommandsTest {
    @BeforeEach
    void onDisk() throws IOException {
      move(kv);
    }
  }

  @Nested
  class WithKvLimits extends KvLimitsTest {
    @BeforeEach
    void onDisk() throws IOException {
      move(kv);
    }
  }

  @Nested
  class WithLaterCommands extends LaterCommandsTest {
    @BeforeEach
    void onDisk() throws IOException {
      move(kv);
    }
  }

  @Nested
  class WithLeaseCommands extends LeaseCommandsTest {
    @BeforeEach
    void onDisk() throws IOException {
      move(kv);
    }
  }

  @Nested
  class WithLockScript extends LockScriptTest {
    @BeforeEach
    void onDisk() throws IOException {
      move(kv);
    }
  }

  @Nested
  class WithStringCommands extends StringCommandsTest {
    @BeforeEach
    void onDisk() throws IOException {
      move(kv);
    }
  }

  @Nested
  class WithWatch extends WatchTest {
    @BeforeEach
    void onDisk() throws IOException {
      move(kv);
    }
  }
}
