package io.synod.typed.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SweeperTest {
  private static final long ROOM = 1L << 40;
  private static final int VALUE_BYTES = 10_000;

  @TempDir
  private Path directory;
  private final Random random = new Random(1);
  private RocksStore store;
  private long seconds;

  @BeforeEach
  void open() throws IOException {
    store = new RocksStore(Files.createDirectory(directory.resolve("work")),
        new RocksBudget(() -> 64 << 20, 8 << 20), () -> TimeUnit.SECONDS.toNanos(seconds));
  }

  @AfterEach
  void close() {
    store.close();
  }

  private static byte[] key(int number) {
    return new byte[] {(byte) number};
  }

  private void writeFile(int from, int to) throws IOException {
    for (int i = from; i < to; i++) {
      byte[] value = new byte[VALUE_BYTES];
      random.nextBytes(value);
      store.put(key(i), value);
    }
    store.snapshotFiles(Files.createTempDirectory(directory, "snapshot")).finish();
  }

  private void deleteOfHundred(int count) throws IOException {
    writeFile(0, 100);
    IntStream.range(0, count).forEach(i -> store.put(key(i), null));
    store.endOfBatch();
  }

  private List<File> sweep(long room, boolean full) throws IOException {
    for (int steps = 0; store.reclaimSpace(room, full); steps++) {
      assertThat(steps).isLessThan(10);
    }
    store.endOfBatch();
    Path live = Files.createTempDirectory(directory, "snapshot");
    store.snapshotFiles(live).finish();
    return List.of(live.toFile().listFiles((in, name) -> RocksStore.isTable(name)));
  }

  private long valuesAfterSweep(long room, boolean full) throws IOException {
    return sweep(room, full).stream().mapToLong(File::length).sum() / VALUE_BYTES;
  }

  @Test
  void manyDeletionsFreeTheirSpaceAtOnce() throws IOException {
    deleteOfHundred(60);
    assertThat(valuesAfterSweep(ROOM, false)).isEqualTo(40);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void fewDeletionsWaitForAFullDiskOrForTheirTime(boolean full) throws IOException {
    deleteOfHundred(5);
    assertThat(valuesAfterSweep(ROOM, false)).isEqualTo(100);
    seconds += full ? 0 : 60;
    assertThat(valuesAfterSweep(ROOM, full)).isEqualTo(95);
  }

  @Test
  void deletionsBehindTheSweepOfAFullDiskDoNotWaitForTheirTime() throws IOException {
    deleteOfHundred(5);
    store.reclaimSpace(ROOM, true);
    store.reclaimSpace(ROOM, true);
    IntStream.range(5, 15).forEach(i -> store.put(key(i), null));
    store.endOfBatch();
    sweep(ROOM, false);
    seconds += 5;
    assertThat(valuesAfterSweep(ROOM, false)).isEqualTo(85);
  }

  @Test
  void aStepWaitsForRoomAndForViews() throws IOException {
    deleteOfHundred(60);
    store.reclaimSpace(ROOM, true);
    assertThat(valuesAfterSweep(VALUE_BYTES, true)).isEqualTo(100);
    RocksStore.View view = store.view();
    assertThat(valuesAfterSweep(ROOM, true)).isEqualTo(100);
    view.release().run();
    assertThat(valuesAfterSweep(ROOM, true)).isEqualTo(40);
  }

  @Test
  void anAbandonedRangeIsFreed() throws IOException {
    writeFile(0, 100);
    store.abandon(key(0), key(90));
    store.endOfBatch();
    assertThat(valuesAfterSweep(ROOM, false)).isEqualTo(10);
  }

  @Test
  void theSmallFilesOfRisingKeysAreMerged() throws IOException {
    for (int i = 0; i < 20; i++) {
      writeFile(i, i + 1);
    }
    assertThat(sweep(ROOM, false)).hasSize(1);
  }

  @Test
  void aClosedStoreHasNothingToDo() throws IOException {
    deleteOfHundred(60);
    store.close();
    assertThat(store.reclaimSpace(ROOM, true)).isFalse();
  }

  @Test
  void aTinyStateDoesNotKeepAFileForEachSnapshot() throws IOException {
    for (int i = 0; i < 4; i++) {
      writeFile(0, 2);
    }
    assertThat(sweep(ROOM, false)).hasSize(1);
  }
}
