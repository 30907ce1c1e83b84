package io.synod.typed.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A snapshot keeps the files that RocksDB replaces, so its own compactions can fill the disk. */
class CompactionPaceTest {
  private StateDatabase database;
  private Sweeper sweeper;
  private long room;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    RocksBudget budget = new RocksBudget(() -> 64 << 20, 8 << 20);
    database = new StateDatabase(directory, budget);
    sweeper = new Sweeper(database, budget, () -> 0);
    room = 2 * database.sizes().roomForStep();
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void theRoomLastsForSeveralLooksOfTheSweeper() throws IOException {
    for (long left : new long[] {room, room / 4, 4 * room}) {
      sweeper.step(left, false);
      assertThat(database.ownCompactionRate()).isBetween(left / 8, left / 4);
    }
  }

  @Test
  void aSweepDoesNotShareLittleRoomWithRocksDb() throws IOException {
    sweeper.request();
    assertThat(sweeper.step(room, false)).as("the sweep begins").isTrue();
    assertThat(sweeper.step(room, false)).as("it goes on").isFalse();
    assertThat(database.ownCompactionRate()).isZero();

    sweeper.step(room, false);
    assertThat(database.ownCompactionRate()).isPositive();
  }
}
