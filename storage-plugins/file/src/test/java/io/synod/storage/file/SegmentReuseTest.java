package io.synod.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.storage.Journal;
import io.synod.api.storage.Storage;
import io.synod.files.Disk;
import io.synod.files.DiskFile;
import io.synod.files.ForwardingDisk;
import io.synod.files.UnforcedDisk;
import io.synod.testkit.simulator.disk.InterruptedDisk;
import io.synod.testkit.simulator.disk.SimulatedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files of deleted segments are reused, and their old content is never read as new. */
class SegmentReuseTest {
  private static final int SNAPSHOTS = 12;

  @TempDir
  Path temp;

  private final List<String> kept = new ArrayList<>();
  private int acknowledged;
  private int reused;

  /** Ends when the disk fails. Each snapshot drops two or three segments. */
  private void live(Disk disk, Path store) throws IOException {
    try (Storage storage = Stores.open(disk, store)) {
      Journal journal = storage.journal();
      Stores.replay(journal);
      for (int snapshot = 0; snapshot < SNAPSHOTS; snapshot++) {
        kept.add("checkpoint " + snapshot);
        long checkpoint = journal.appendCheckpoint(Stores.bytes("checkpoint " + snapshot));
        for (int i = 0; i < 9; i++) {
          String record = snapshot + "-" + i + "-" + "z".repeat(1000 - 7 * snapshot);
          kept.add(record);
          journal.append(Stores.bytes(record));
          Stores.force(journal);
          acknowledged = kept.size();
        }
        journal.dropBefore(checkpoint);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void noFileIsKeptIfTheFreeSpaceIsShortOrUnknown(boolean known) throws IOException {
    Disk disk = new ForwardingDisk(new UnforcedDisk()) {
      @Override
      public long freeSpace(Path directory) throws IOException {
        if (!known) {
          throw new IOException("Input/output error");
        }
        return Disk.BLOCK;
      }

      @Override
      public void move(Path from, Path to) throws IOException {
        reused += from.toString().contains("journal-spare") ? 1 : 0;
        super.move(from, to);
      }
    };
    live(disk, temp);

    assertThat(reused).isZero();
    assertThat(new StoreFiles(temp).segments()).hasSizeLessThan(SNAPSHOTS);
  }

  /** Also on the simulated disk, or the losses of power would never meet a reused file. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void afterTheFirstSnapshotsSegmentsAreReused(boolean real) throws IOException {
    int[] made = {0};
    SimulatedFiles simulated = new SimulatedFiles();
    Disk disk = new ForwardingDisk(real ? new UnforcedDisk() : simulated) {
      @Override
      public DiskFile create(Path path) throws IOException {
        made[0] += path.endsWith("journal-prepared.tmp") ? 1 : 0;
        return super.create(path);
      }

      @Override
      public void move(Path from, Path to) throws IOException {
        reused += from.toString().contains("journal-spare") ? 1 : 0;
        super.move(from, to);
      }
    };
    Path store = (real ? temp.toRealPath() : simulated.root()).resolve("store");
    live(disk, store);
    assertThat(made[0]).isLessThan(3 * 3);
    assertThat(reused).isGreaterThan(SNAPSHOTS);
    assertThat(Stores.contents(store)).startsWith("checkpoint " + (SNAPSHOTS - 1)).hasSize(10);
    try (var files = Files.list(store)) {
      assertThat(files).noneMatch(file -> file.toString().endsWith(".tmp"));
    }
  }

  @Test
  void aSegmentIsRemovedOnceAlsoIfTheNextSnapshotFollowsAtOnce() throws IOException {
    CompletableFuture<Void> bothDropped = new CompletableFuture<>();
    List<Path> removed = new CopyOnWriteArrayList<>();
    Disk disk = new ForwardingDisk(new UnforcedDisk()) {
      @Override
      protected DiskFile wrap(Path path, DiskFile file) {
        return file;
      }

      @Override
      public void move(Path from, Path to) throws IOException {
        if (to.toString().contains("journal-spare")) {
          removed.add(from);
          bothDropped.join();
        }
        super.move(from, to);
      }
    };
    try (Storage storage = Stores.open(disk, temp.toRealPath())) {
      Journal journal = storage.journal();
      Stores.replay(journal);
      journal.append(Stores.bytes("first"));
      long[] checkpoints = {
          journal.appendCheckpoint(Stores.bytes("a")), journal.appendCheckpoint(Stores.bytes("b"))};
      Stores.force(journal);
      for (long checkpoint : checkpoints) {
        journal.dropBefore(checkpoint);
        for (int i = 0; i < 2; i++) { // the second force follows the drop
          journal.append(Stores.bytes("more"));
          Stores.force(journal);
        }
      }
      bothDropped.complete(null);
    }
    assertThat(removed).hasSize(2).doesNotHaveDuplicates();
  }

  /** At each change that is made to the disk, of which there are some hundreds. */
  @Tag("slow")
  @Test
  void aLossOfPowerLosesNoRecordAndRestoresNoDeletedOne() throws IOException {
    boolean gone = true;
    for (int changes = 30; gone; changes += 7) {
      kept.clear();
      acknowledged = 0;
      SimulatedFiles disk = new SimulatedFiles();
      Path store = disk.root().resolve("store");
      try {
        live(InterruptedDisk.after(changes, disk), store);
        gone = false;
      } catch (IOException e) {
        assertThat(e.toString()).containsAnyOf("the power is gone", "closed");
      }
      disk.losePower(new Random(changes));
      List<String> found;
      try (Storage storage = Stores.open(disk, store)) {
        found = Stores.replay(storage.journal());
      }
      int first = found.isEmpty() ? 0 : kept.indexOf(found.get(0));
      assertThat(first).as("first record found after %s changes", changes).isNotNegative();
      assertThat(found).as("found after %s changes", changes)
          .isEqualTo(kept.subList(first, first + found.size()));
      assertThat(first + found.size()).isGreaterThanOrEqualTo(acknowledged);
    }
  }
}
