package io.synod.typed.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Env;
import org.rocksdb.Priority;

class RocksBudgetTest {
  private static final long MB = 1 << 20;

  @TempDir
  Path directory;
  private final RocksBudget budget = new RocksBudget(() -> 4 * MB, MB, 8);
  private final List<RocksStore> stores = new ArrayList<>();
  private final Random random = new Random(1);

  @AfterEach
  void close() {
    stores.forEach(RocksStore::close);
  }

  private RocksStore open(String name) throws IOException {
    RocksStore store = new RocksStore(directory.resolve(name), budget);
    stores.add(store);
    return store;
  }

  private void write(RocksStore store, int tenKilobytes) {
    for (int i = 0; i < tenKilobytes; i++) {
      byte[] value = new byte[10_000];
      random.nextBytes(value);
      store.put(Arrays.copyOf(value, 8), value);
      store.endOfBatch();
    }
  }

  @Test
  void anIdleDatabaseIsFlushedWhenOthersNeedItsMemory() throws IOException {
    write(open("idle"), 150);
    write(open("busy"), 100);
    await().untilAsserted(
        () -> assertThat(directory.resolve("idle")).isDirectoryContaining("glob:**.sst"));
  }

  @Test
  void changesThatWaitForCheckpointsShareTheHeap() throws IOException {
    for (String name : List.of("first", "second")) {
      RocksStore store = open(name);
      store.snapshotFiles(Files.createDirectory(directory.resolve(name + "-checkpoint")));
      write(store, 80);
    }
    assertThat(directory.resolve("first-checkpoint")).isEmptyDirectory();
    assertThat(directory.resolve("second-checkpoint")).isNotEmptyDirectory();
  }

  @Test
  void severalDatabasesGetSeveralThreadsToFlushAndToCompact() throws IOException {
    for (String name : List.of("first", "second", "third")) {
      open(name);
    }
    assertThat(Env.getDefault().getBackgroundThreads(Priority.HIGH)).isBetween(3, 4);
    assertThat(Env.getDefault().getBackgroundThreads(Priority.LOW)).isBetween(3, 4);
  }

  @Test
  void theThreadsAreLimitedByProcessorsDatabasesAndFreeSpace() {
    assertThat(BackgroundThreads.count(1, 16)).isEqualTo(1);
    assertThat(BackgroundThreads.count(6, 16)).isEqualTo(3);
    assertThat(BackgroundThreads.count(64, 2)).isEqualTo(2);
    assertThat(BackgroundThreads.count(64, 16)).isEqualTo(4);
  }

  @Test
  void theSizeFollowsTheHeapUnlessItIsGiven() {
    assertThat(RocksBudget.bytes(null, 96 * MB)).isEqualTo(256 * MB);
    assertThat(RocksBudget.bytes(null, 8_192 * MB)).isEqualTo(1_024 * MB);
    assertThat(RocksBudget.bytes("50000000", MB)).isEqualTo(50_000_000);
    assertThatThrownBy(() -> RocksBudget.bytes("1G", MB)).hasMessageContaining("number of bytes");
  }
}
