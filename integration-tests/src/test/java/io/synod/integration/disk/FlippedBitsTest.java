package io.synod.integration.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.format.Feature;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.DiskStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.StorageException;
import io.synod.examples.disk.Inventory;
import io.synod.examples.disk.Warehouse;
import io.synod.files.Disk;
import io.synod.files.FilePool;
import io.synod.files.Manifest;
import io.synod.files.RocksManifest;
import io.synod.files.SnapshotFile;
import io.synod.files.UnforcedDisk;
import io.synod.files.WorkingDirectory;
import io.synod.testkit.decorator.ForwardingDiskMachine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Damage that the files of RocksDB get before the node has hashed them. */
@Tag("slow")
class FlippedBitsTest {
  private static final List<String> ITEMS = List.of("bolt", "nut", "screw");
  private static final At NOW = new At(InstanceId.FIRST, 1);

  private final Random random = new Random(Long.getLong("seed", 1));
  @TempDir
  private Path directory;
  private FilePool pool;
  private WorkingDirectory work;
  private DiskStateMachine machine;
  private DiskStateMachine.Remainder afterCheckpoint = DiskStateMachine.Remainder.NONE;
  private DiskStateMachine.Remainder duringCheck = DiskStateMachine.Remainder.NONE;

  private record At(InstanceId instance, long timeMillis) implements StateMachine.Context {}

  /** Without {@code checks}, it stands for an application that uses RocksDB on its own. */
  private void open(boolean checks) throws IOException {
    machine = new ForwardingDiskMachine(Warehouse.machine()) {
      @Override
      public Remainder snapshotFiles(Path target) throws IOException {
        Remainder rest = super.snapshotFiles(target);
        return () -> {
          rest.finish();
          afterCheckpoint.finish();
        };
      }

      @Override
      public void checkSnapshotFiles(Path files, Set<String> newFiles) throws IOException {
        duringCheck.finish();
        if (checks) {
          super.checkSnapshotFiles(files, newFiles);
        }
      }
    };
    pool = FilePool.in(directory, new UnforcedDisk());
    pool.create();
    work = new WorkingDirectory(machine, pool);
    work.open(Manifest.NONE);
  }

  @AfterEach
  void close() throws IOException {
    work.close();
  }

  private void restock(String item) {
    machine.apply(NOW, ByteBuffer.wrap(Inventory.TYPES.encode(new Inventory.Restock(item, 1))));
    machine.endOfBatch(NOW);
  }

  private List<ByteBuffer> stock() {
    return ITEMS.stream().map(item -> Inventory.TYPES.encode(new Inventory.Stock(item)))
        .map(query -> ByteBuffer.wrap(machine.query(NOW, ByteBuffer.wrap(query)))).toList();
  }

  private Manifest snapshot() throws IOException {
    WorkingDirectory.Staged staged = work.stage(Feature.HIGHEST_LEVEL).finish();
    pool.add(staged.manifest(), file -> staged.directory().resolve(file.name()));
    return staged.manifest();
  }

  private Path newest(String place, String kind) throws IOException {
    return Disk.list(pool.root().resolve(place)).stream()
        .filter(file -> file.getFileName().toString().contains(kind))
        .reduce((one, later) -> later).orElseThrow();
  }

  private static void flip(Path file, int bit) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bit / 8] ^= (byte) (1 << bit % 8);
    Files.write(file, bytes, StandardOpenOption.WRITE);
  }

  private void flipAny(Path file) throws IOException {
    flip(file, random.nextInt(8 * (int) Files.size(file)));
  }

  @ParameterizedTest
  @CsvSource({"work, MANIFEST, true", "work, MANIFEST, false", "work, CURRENT, true",
      "work, OPTIONS, true", "work, IDENTITY, true", "staging, MANIFEST, true",
      "staging, CURRENT, true", "staging, .sst, true"})
  void aSnapshotHasAllDataOrReplacesNothing(String place, String kind, boolean checks)
      throws IOException {
    open(checks);
    for (int round = 0; round < 25; round++) {
      afterCheckpoint = DiskStateMachine.Remainder.NONE;
      work.open(Manifest.NONE);
      restock("bolt");
      Manifest before = snapshot();
      restock("nut");
      List<ByteBuffer> all = stock();
      if (place.equals("work")) {
        flipAny(newest(place, kind));
      } else {
        afterCheckpoint = () -> flipAny(newest(place, kind));
      }
      Manifest kept = before;
      try {
        kept = snapshot();
      } catch (IOException refusal) {
        assertThat(refusal).hasMessageContaining(pool.root().toString());
      }
      work.open(kept);
      if (kept == before) {
        restock("nut"); // from the journal
      }
      assertThat(stock()).isEqualTo(all);
    }
  }

  @Test
  void eachFlippedBitOfAManifestIsDamageButATornTailIsNot() throws IOException {
    open(false);
    restock("bolt");
    snapshot();
    Path manifest = newest("staging", "MANIFEST");
    byte[] sound = Files.readAllBytes(manifest);
    for (int bit = 0; bit < 8 * sound.length; bit++) {
      flip(manifest, bit);
      assertThat(RocksManifest.damageIn(manifest.getParent())).as("bit %s", bit).isPresent();
      flip(manifest, bit);
    }
    for (int length = 0; length <= sound.length; length++) {
      Files.write(manifest, Arrays.copyOf(sound, length));
      assertThat(RocksManifest.damageIn(manifest.getParent())).as("%s bytes", length).isEmpty();
    }
  }

  @Test
  void aManifestOfSeveralBlocksAndCompactionsCauseNoFalseAlarm() throws IOException {
    open(true);
    Manifest last;
    do {
      restock(ITEMS.get(random.nextInt(ITEMS.size())));
      last = snapshot();
    } while (Files.size(newest("staging", "MANIFEST")) < 70_000);
    List<ByteBuffer> all = stock();
    work.open(last);
    assertThat(stock()).isEqualTo(all);
  }

  @ParameterizedTest
  @CsvSource({"false, has a damaged record", "true, not at the position"})
  void aStoredSnapshotWhoseHashesCoverTheDamageIsNotOpened(boolean cutOff, String cause)
      throws IOException {
    open(cutOff);
    restock("bolt");
    snapshot();
    byte[] earlier = Files.readAllBytes(newest("staging", "MANIFEST"));
    restock("nut");
    Path staged = work.stage(Feature.HIGHEST_LEVEL).finish().directory();
    if (cutOff) {
      Files.write(newest("staging", "MANIFEST"), earlier);
    } else {
      flip(newest("staging", "MANIFEST"), 8 * (earlier.length + 5) + 4); // in a length
    }
    List<SnapshotFile> files = new ArrayList<>();
    for (Path file : Disk.list(staged)) {
      files.add(new SnapshotFile("" + file.getFileName(), Files.size(file), Disk.hash(file)));
    }
    pool.add(Manifest.of(files), file -> staged.resolve(file.name()));
    assertThatThrownBy(() -> work.open(Manifest.of(files))).isInstanceOf(StorageException.class)
        .hasMessageContainingAll(cause, "Lost disk");
  }

  @Test
  void aCheckThatChangesTheFilesFailsTheSnapshot() throws IOException {
    open(false);
    duringCheck = () -> Files.writeString(newest("staging", "CURRENT"), "other");
    assertThatThrownBy(this::snapshot).hasMessageContaining("open them only for reading");
  }
}
