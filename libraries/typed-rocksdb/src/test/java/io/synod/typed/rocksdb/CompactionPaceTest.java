package io.synod.typed.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.typed.bytes.Overlay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RateLimiter;
import org.rocksdb.RateLimiterMode;

/** A snapshot keeps the files that RocksDB replaces, so its own compactions can fill the disk. */
class CompactionPaceTest {
  @TempDir
  private Path directory;
  private final RocksBudget budget = new RocksBudget(() -> 64 << 20, 8 << 20);
  private Pace pace;
  private StateDatabase database;
  private Sweeper sweeper;
  private long room;

  /** Only notes the rate that is asked for, so that the test decides when a compaction ends. */
  private static final class Pace extends RateLimiter {
    /** What is left of a millisecond at this rate must not suffice for a compaction. */
    private static final long FAST = 16L << 20;
    private long asked;

    Pace() {
      super(FAST, 1_000, DEFAULT_FAIRNESS, RateLimiterMode.READS_ONLY);
    }

    @Override
    public void setBytesPerSecond(long rate) {
      asked = rate;
    }

    void holdReads(boolean hold) {
      super.setBytesPerSecond(hold ? 1_000 : FAST);
    }
  }

  @BeforeEach
  void open() throws IOException {
    database = new StateDatabase(directory, budget, rate -> {
      pace = new Pace();
      return pace;
    });
    sweeper = new Sweeper(database, budget, () -> 0);
    room = 2 * database.sizes().roomForStep();
  }

  @AfterEach
  void close() {
    pace.holdReads(false);
    database.close();
  }

  /** RocksDB writes a file with a higher number whenever its options change. */
  private boolean compactsByItself() throws IOException {
    String[] names = directory.toFile().list((in, name) -> name.startsWith("OPTIONS-"));
    return Files.readString(directory.resolve(Collections.max(List.of(names))))
        .contains("disable_auto_compactions=false");
  }

  /** Their ranges overlap. RocksDB would move files with one key down without reading them. */
  private void writeFiles(int count) {
    Random random = new Random(1);
    Overlay changes = new Overlay(database);
    for (int i = 0; i < count; i++) {
      for (byte key = 0; key < 50; key++) {
        byte[] value = new byte[1_000];
        random.nextBytes(value);
        changes.put(new byte[] {key}, value);
      }
      database.take(changes, 0);
      database.flush(true);
    }
  }

  @Test
  void theRoomLastsForSeveralLooksOfTheSweeper() throws IOException {
    for (long left : new long[] {room, room / 4, 4 * room}) {
      sweeper.step(left, false);
      assertThat(compactsByItself()).isTrue();
      assertThat(pace.asked).isBetween(left / 8, left / 4);
    }
  }

  @Test
  void aSweepDoesNotShareLittleRoomWithRocksDb() throws IOException {
    sweeper.request();
    assertThat(sweeper.step(room, false)).as("the sweep begins").isTrue();
    assertThat(sweeper.step(room, false)).as("it goes on").isFalse();
    assertThat(compactsByItself()).isFalse();

    sweeper.step(room, false);
    assertThat(compactsByItself()).isTrue();
  }

  @Test
  void aRunningCompactionKeepsItsPaceAfterCompactionsAreSwitchedOff() throws IOException {
    database.compactByItself(false, room);
    writeFiles(FileSizes.FILES_IN_LEVEL_0);
    pace.holdReads(true); // not earlier, because a flush reads too
    database.compactByItself(true, 4 * room);
    await().until(database::isCompacting);
    sweeper.step(room, true);
    assertThat(compactsByItself()).isFalse();
    assertThat(pace.asked).isBetween(room / 8, room / 4);

    pace.holdReads(false);
    await().until(() -> !database.isCompacting());
    sweeper.step(room, true);
    assertThat(pace.asked).as("for the sweeper's own steps").isGreaterThan(room);
  }
}
