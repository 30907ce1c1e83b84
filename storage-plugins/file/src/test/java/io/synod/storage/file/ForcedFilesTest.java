package io.synod.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.InstanceId;
import io.synod.api.storage.Journal;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.Storage;
import io.synod.files.Disk;
import io.synod.files.DiskFile;
import io.synod.files.ForwardingDisk;
import io.synod.files.ForwardingFile;
import io.synod.testkit.simulator.disk.SimulatedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What single fsyncs are for. Random losses of power, as in {@link PowerLossTest}, may miss it. */
class ForcedFilesTest {
  private static final int MIB = 1 << 20;

  private final SimulatedFiles disk = new SimulatedFiles();
  private final Path store = disk.root().resolve("new/parent/store");
  private final StoreFiles files = new StoreFiles(store);
  private long mostUnforced;

  /** One run of a node, which begins a segment if it has records. Returns what it has found. */
  private List<String> run(String... records) throws IOException {
    try (Storage storage = Stores.open(disk, store)) {
      List<String> found = Stores.replay(storage.journal());
      for (String record : records) {
        storage.journal().append(Stores.bytes(record));
        Stores.force(storage.journal());
      }
      return found;
    }
  }

  @Test
  void aNewStoreStaysWithItsParents() throws IOException {
    Stores.open(disk, store).close();
    disk.loseAllUnforced();

    try (Storage storage = Stores.open(disk, store)) {
      assertThat(storage.fresh()).isFalse();
    }
  }

  @Test
  void anUnforcedRecordThatAStartHasFoundStays() throws IOException {
    try (Storage storage = Stores.open(disk, store)) {
      Journal journal = storage.journal();
      Stores.replay(journal);
      journal.append(Stores.bytes("a"));
      Stores.force(journal);
      disk.failNextForce();
      journal.append(Stores.bytes("b"));
      assertThatThrownBy(() -> Stores.force(journal)).hasMessageContaining("Input/output");
    }
    assertThat(run()).containsExactly("a", "b");
    disk.loseAllUnforced();

    assertThat(run()).containsExactly("a", "b");
  }

  @Test
  void droppedSegmentsAreNotMissed() throws IOException {
    run("dropped");
    try (Storage storage = Stores.open(disk, store)) {
      Stores.replay(storage.journal());
      long checkpoint = storage.journal().appendCheckpoint(Stores.bytes("kept"));
      Stores.force(storage.journal());
      storage.journal().dropBefore(checkpoint);
    }
    disk.forceDirectory(store);
    disk.loseAllUnforced();

    assertThat(files.segments()).containsOnlyKeys(2L);
    assertThat(run()).containsExactly("kept");
  }

  @Test
  void theLossOfTheNewestSegmentIsNoticed() throws IOException {
    run("a");
    run("b");
    disk.loseAllUnforced();
    Files.delete(files.segment(2));

    assertThatThrownBy(this::run).hasMessageContaining("the journal ends with it");
  }

  @Test
  void theLossOfARecordThatAStartHasFoundIsNoticed() throws IOException {
    run("a");
    run();
    disk.loseAllUnforced();
    try (DiskFile segment = disk.update(files.segment(1))) {
      segment.truncate(FileHeader.SIZE);
    }

    assertThatThrownBy(this::run).hasMessageContaining("all up to record 1 was durable");
  }

  @Test
  void theUnusedPartOfAnEarlierSegmentStaysCutOff() throws IOException {
    run("a");
    run("b");
    disk.loseAllUnforced();

    assertThat(Files.size(files.segment(1))).isLessThan(Disk.BLOCK);
  }

  @Test
  void theFirstSnapshotOfAReplicaIsDurableWithItsDirectory() throws IOException {
    snapshot(disk, new byte[] {7});
    disk.loseAllUnforced();

    try (SnapshotStore snapshots = new SeparateSnapshots(disk, store, Stores.IDENTITY)) {
      assertThat(snapshots.openNewest()).hasBinaryContent(new byte[] {7});
    }
  }

  @Test
  void aLargeSnapshotIsForcedInParts() throws IOException {
    snapshot(measured(), new byte[10 * MIB]);

    assertThat(mostUnforced).isLessThan(9 * MIB);
  }

  @Test
  void aPreparedSegmentIsForcedInPartsAndToItsEnd() throws IOException {
    disk.created(store);
    try (SegmentAllocator allocator = new SegmentAllocator(measured(), files, 5 * MIB, "n1")) {
      allocator.prepare();
      allocator.take(0).close();
      disk.forceDirectory(store);
      disk.loseAllUnforced();

      assertThat(Files.size(files.prepared())).isEqualTo(5 * MIB);
      assertThat(mostUnforced).isLessThanOrEqualTo(4 * MIB);
    }
  }

  private void snapshot(Disk on, byte[] content) throws IOException {
    try (SnapshotStore snapshots = new SeparateSnapshots(on, store, Stores.IDENTITY);
        SnapshotStore.Sink sink = snapshots.create(InstanceId.FIRST)) {
      sink.stream().write(content);
      sink.commit();
    }
  }

  private Disk measured() {
    return new ForwardingDisk(disk) {
      @Override
      protected DiskFile wrap(Path path, DiskFile opened) {
        return new ForwardingFile(opened) {
          private long forced;

          @Override
          public void force(boolean metadata) throws IOException {
            mostUnforced = Math.max(mostUnforced, size() - forced);
            forced = size();
            super.force(metadata);
          }
        };
      }
    };
  }
}
