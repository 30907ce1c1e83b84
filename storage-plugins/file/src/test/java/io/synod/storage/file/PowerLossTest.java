package io.synod.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.storage.Journal;
import io.synod.api.storage.Storage;
import io.synod.files.Disk;
import io.synod.testkit.simulator.disk.InterruptedDisk;
import io.synod.testkit.simulator.disk.SimulatedFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs that end with a loss of power at a random change to the disk, with several segments,
 * checkpoints and deletions. All acknowledged records are read in order.
 */
class PowerLossTest {
  private static final int RUNS = 60;

  private SimulatedFiles disk = new SimulatedFiles();

  /** What was appended from the first kept record on, and how much of it was acknowledged. */
  private final List<String> appended = new ArrayList<>();
  private int acknowledged;
  private int dropAllowed;
  private int number;

  @Test
  void acknowledgedRecordsSurvive() throws Exception {
    liveAndLosePower(1);
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(longs = {2, 3, 4, 5, 6})
  void acknowledgedRecordsSurviveWithOtherSeeds(long seed) throws Exception {
    liveAndLosePower(seed);
  }

  private void liveAndLosePower(long seed) {
    Random random = new Random(seed);
    Path store = disk.root().resolve("new/parent/store");
    for (int run = 0; run < RUNS; run++) {
      try {
        live(InterruptedDisk.after(1 + random.nextInt(90), disk), store, random);
      } catch (IOException e) {
        assertThat(e.toString()).as("seed %s run %s", seed, run)
            .containsAnyOf("the power is gone", "closed");
      }
      disk.losePower(random);
    }
    assertThat(number).isGreaterThan(RUNS);
  }

  /** Each run is the first start of this release, and loses the power one step later. */
  @Test
  void recordsInSegmentsOfVersion1SurviveEachStepOfTheFirstStart() throws Exception {
    for (int step = 1; step <= RUNS; step++) {
      disk = new SimulatedFiles();
      Path store = disk.root().resolve("store");
      writeVersion1(store, "a", "b", "c");
      Random random = new Random(step);
      disk.forceAll();
      Disk failing = InterruptedDisk.after(step, disk);
      assertThatThrownBy(() -> live(failing, store, random)).isInstanceOf(IOException.class);
      disk.losePower(random);
      check(contents(store));
    }
  }

  /** A store as a82f4a2 left it: the checksums of its segment contain no position. */
  private void writeVersion1(Path store, String... records) throws IOException {
    contents(store);
    StoreFiles files = new StoreFiles(store);
    ByteBuffer segment = Frames.buffer(4 << 10).put(
        new FileHeader(FileHeader.SEGMENT, 1, 1, false, Stores.IDENTITY).encode());
    Frames frames = new Frames(Stores.IDENTITY);
    for (int i = 0; i < records.length; i++) {
      frames.write(segment, Frames.RECORD, i + 1, List.of(Stores.bytes(records[i])));
    }
    byte[] bytes = new byte[segment.capacity()];
    segment.get(0, bytes);
    Files.write(files.segment(1), bytes);
    try (DurableEndFile end = DurableEndFile.open(disk, files, Stores.IDENTITY)) {
      end.write(end.current().newest(1).durable(records.length));
    }
    appended.clear();
    appended.addAll(List.of(records));
    acknowledged = records.length;
    dropAllowed = 0;
  }

  @Test
  void recordsOfAFailedForceAreWrittenAgainBeforeTheyCount() throws Exception {
    Path store = disk.root().resolve("store");
    Random random = new Random(1);
    try (Storage storage = Stores.open(disk, store)) {
      Stores.replay(storage.journal());
      storage.journal().append(Stores.bytes("a"));
      Stores.force(storage.journal());
      disk.failNextForce();
      storage.journal().append(Stores.bytes("b"));
      assertThatThrownBy(() -> Stores.force(storage.journal()))
          .hasMessageContaining("Input/output");
    }
    try (Storage storage = Stores.open(disk, store)) {
      assertThat(Stores.replay(storage.journal())).containsExactly("a", "b");
      storage.journal().append(Stores.bytes("c"));
      Stores.force(storage.journal());
    }
    disk.losePower(random);
    assertThat(contents(store)).containsExactly("a", "b", "c");
  }

  private List<String> contents(Path store) throws IOException {
    try (Storage storage = Stores.open(disk, store)) {
      return Stores.replay(storage.journal());
    }
  }

  private void live(Disk failing, Path store, Random random) throws IOException {
    try (Storage storage = Stores.open(failing, store)) {
      Journal journal = storage.journal();
      check(Stores.replay(journal));
      for (int i = 0; i < 200; i++) {
        append(journal, random);
        if (random.nextInt(3) == 0) {
          Stores.force(journal);
          acknowledged = appended.size();
        }
      }
    }
  }

  private void append(Journal journal, Random random) throws IOException {
    String record = number + "-" + "z".repeat(random.nextInt(1200));
    number++;
    appended.add(record);
    if (random.nextInt(20) == 0) {
      int at = appended.size() - 1;
      long position = journal.appendCheckpoint(Stores.bytes(record));
      Stores.force(journal);
      acknowledged = appended.size();
      dropAllowed = at;
      journal.dropBefore(position);
    } else {
      journal.append(Stores.bytes(record));
    }
  }

  private void check(List<String> found) {
    int kept = found.isEmpty() ? 0 : appended.indexOf(found.get(0));
    assertThat(kept).as("first record found").isBetween(0, dropAllowed);
    assertThat(kept + found.size()).as("records found").isGreaterThanOrEqualTo(acknowledged);
    assertThat(found).isEqualTo(appended.subList(kept, kept + found.size()));
    appended.clear();
    appended.addAll(found);
    acknowledged = found.size();
    dropAllowed = 0;
  }
}
