package io.synod.runtime.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.codec.KryoCodec;
import io.synod.files.Disk;
import io.synod.files.ForwardingDisk;
import io.synod.files.OsDisk;
import io.synod.storage.file.FileStoragePlugin;
import io.synod.storage.rocksdb.RocksStoragePlugin;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Converts a store with promises, a checkpoint and a snapshot, in real directories. */
@Tag("slow")
class StoreConversionTest {
  private static final Disk DISK = new OsDisk();
  private static final Stores FILE = stores(new FileStoragePlugin());
  private static final Stores ROCKS = stores(new RocksStoragePlugin());
  private static final byte[] SNAPSHOT = "the state".getBytes(StandardCharsets.UTF_8);
  private static final List<DurableRecord> RECORDS = List.of(
      new DurableRecord.EpochStarted(1), new DurableRecord.AbdRewriteStart(1),
      new DurableRecord.EpochStarted(2));

  @TempDir
  private Path temporary;
  private Path directory;
  private StoreIdentity identity;

  /** Passes all handlers of the conversion, as the end of its process does. */
  private static final class Crash extends Error {
    private static final long serialVersionUID = 1L;
  }

  private static Stores stores(Plugins.StoragePlugin plugin) {
    return new Stores(plugin, "c", NodeId.of("n1"),
        Settings.DEFAULTS.with(FileStoragePlugin.SEGMENT, 4096L));
  }

  /** A storage like {@code file}, whose stores are decorated. */
  private static Stores other(UnaryOperator<Storage> decorator) {
    return stores(new Plugins.StoragePlugin() {
      @Override
      public String name() {
        return "other";
      }

      @Override
      public boolean durable() {
        return true;
      }

      @Override
      public Storage open(Path place, String cluster, NodeId self, Incarnation incarnation,
          Settings settings) throws StorageException {
        return decorator.apply(FILE.openAs(place, incarnation));
      }
    });
  }

  private static Storage replacing(Storage storage, String method, Supplier<Object> result) {
    return (Storage) Proxy.newProxyInstance(Storage.class.getClassLoader(),
        new Class<?>[] {Storage.class}, (proxy, called, arguments) ->
            called.getName().equals(method) ? result.get() : called.invoke(storage, arguments));
  }

  @BeforeEach
  void createStore() throws IOException {
    directory = Files.createTempDirectory(temporary, "n1");
    try (Storage storage = FILE.open(directory)) {
      identity = storage.identity();
      storage.journal().replay((position, bytes) -> { });
      for (DurableRecord record : RECORDS) {
        storage.journal().append(new KryoCodec().encodeRecord(record));
      }
      Journals.force(storage.journal());
      try (SnapshotStore.Sink sink = storage.snapshots().create(InstanceId.of(7))) {
        sink.stream().write(SNAPSHOT);
        sink.commit();
      }
    }
  }

  private List<Long> assertWhole(Stores stores) throws IOException {
    try (Storage storage = stores.open(directory)) {
      List<DurableRecord> records = new ArrayList<>();
      List<Long> positions = new ArrayList<>();
      storage.journal().replay((position, bytes) -> {
        positions.add(position);
        records.add(StoreContent.decode(new KryoCodec(), position, bytes));
      });
      assertThat(storage.identity()).isEqualTo(identity);
      assertThat(records).isEqualTo(RECORDS);
      assertThat(storage.snapshots().newest().orElseThrow().last()).isEqualTo(InstanceId.of(7));
      try (InputStream in = storage.snapshots().openNewest()) {
        assertThat(in.readAllBytes()).isEqualTo(SNAPSHOT);
      }
      return positions;
    }
  }

  private List<Path> identities() throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(path -> path.endsWith("identity")).toList();
    }
  }

  @Test
  void aStoreKeepsItsContentInBothDirectionsAndOtherFilesStay() throws IOException {
    Path notes = Files.writeString(directory.resolve("notes.txt"), "mine");

    assertThat(new StoreConversion(FILE, ROCKS, directory, DISK).run().converted()).isTrue();
    assertWhole(ROCKS);
    assertThat(directory).isDirectoryNotContaining("glob:**/journal-*");
    assertThat(new StoreConversion(FILE, ROCKS, directory, DISK).run().converted()).isFalse();
    new StoreConversion(ROCKS, FILE, directory, DISK).run();

    assertWhole(FILE);
    assertThat(directory.resolve("db")).doesNotExist();
    assertThat(identities()).hasSize(1);
    assertThat(notes).hasContent("mine");
  }

  @Test
  void aCheckpointStillBeginsASegment() throws IOException {
    new StoreConversion(FILE, other(storage -> storage), directory, DISK).run();

    assertThat(directory).isDirectoryContaining(
        "glob:**/journal-%016x.seg".formatted(assertWhole(FILE).get(1)));
  }

  private static Disk afterEachStep(Runnable then) {
    return new ForwardingDisk(DISK) {
      @Override
      public void moveDurably(Path from, Path to) throws IOException {
        DISK.moveDurably(from, to);
        then.run();
      }

      @Override
      public void deleteTree(Path path) throws IOException {
        DISK.deleteTree(path);
        then.run();
      }
    };
  }

  /** Whether the conversion has got as far as that step. */
  private boolean crashesAt(int step, Stores from, Stores to) throws IOException {
    AtomicInteger steps = new AtomicInteger();
    try {
      new StoreConversion(from, to, directory, afterEachStep(() -> {
        if (steps.incrementAndGet() == step) {
          throw new Crash();
        }
      })).run();
      return false;
    } catch (Crash e) {
      return true;
    }
  }

  @Test
  void afterACrashAtAnyStepNoCopyCanVoteAndTheNextRunFinishes() throws IOException {
    Stores to = other(storage -> storage);
    int step = 1;
    for (; crashesAt(step, FILE, to); step++) {
      if (Staging.existsIn(directory)) {
        assertThatThrownBy(() -> FILE.open(directory)).hasMessageContaining("run it again");
        for (Path copy : identities()) {
          assertThatThrownBy(() -> FILE.open(copy.getParent()))
              .hasMessageMatching(".*(run it again|unfinished copy).*");
        }
      }
      crashesAt(2, FILE, to); // also while it cleans up

      new StoreConversion(FILE, to, directory, DISK).run();

      assertWhole(to);
      assertThat(identities()).hasSize(1);
      createStore();
    }
    assertThat(step).isGreaterThan(10);
  }

  @Test
  void aStorageThatDoesNotNameItsFilesLosesNoneAtAnyStep() throws IOException {
    Stores from = other(storage -> storage);
    for (int step = 1; ; step++) {
      Files.writeString(directory.resolve("notes.txt"), "mine");
      boolean crashed = crashesAt(step, from, FILE);
      if (crashed) {
        new StoreConversion(from, FILE, directory, DISK).run();
      }

      assertWhole(FILE);
      Path kept = directory.resolve("synod-replaced/1");
      assertThat(kept.resolve("notes.txt")).hasContent("mine");
      assertThatThrownBy(() -> from.open(kept)).hasMessageContaining("outdated copy");
      if (!crashed) {
        assertThat(step).isGreaterThan(10);
        return;
      }
      createStore();
    }
  }

  @Test
  void theStateOnDiskStaysInPlaceIfAStorageDoesNotNameItsFiles() throws IOException {
    Path state = Files.createDirectory(directory.resolve("synod-state"));
    Path log = Files.createDirectory(directory.resolve("synod-log"));

    new StoreConversion(other(storage -> storage), FILE, directory, DISK).run();

    assertThat(state).isDirectory();
    assertThat(log).isDirectory();
  }

  @Test
  void aFullDiskLeavesTheStoreAsItWas() throws IOException {
    Stores full = other(storage -> replacing(storage, "snapshots", () -> {
      throw new UncheckedIOException(new IOException("No space left on device"));
    }));

    assertThatThrownBy(() -> new StoreConversion(FILE, full, directory, DISK).run())
        .hasMessageContainingAll("No space left", "as it was");

    assertWhole(FILE);
    assertThat(identities()).hasSize(1);
  }

  @Test
  void aStorageThatChangesTheIncarnationIsRefused() throws IOException {
    Stores careless = other(storage -> replacing(storage, "identity",
        () -> new StoreIdentity("c", NodeId.of("n1"), new Incarnation(5))));

    assertThatThrownBy(() -> new StoreConversion(FILE, careless, directory, DISK).run())
        .hasMessageContaining("does not return what was written");

    assertWhole(FILE);
  }

  @Test
  void aFileWithANameOfTheNewStoreIsNotReplaced() throws IOException {
    Path mine = Files.writeString(directory.resolve("db"), "mine");

    assertThatThrownBy(() -> new StoreConversion(FILE, ROCKS, directory, DISK).run())
        .hasMessageContainingAll("needs the name", "as it was");

    assertWhole(FILE);
    assertThat(mine).hasContent("mine");
  }

  @Test
  void theStoreOfARunningNodeIsRefused() throws IOException {
    try (Storage running = FILE.open(directory)) {
      assertThatThrownBy(() -> new StoreConversion(FILE, ROCKS, directory, DISK).run())
          .hasMessageContaining("in use by a running node");
      assertThat(running.identity()).isEqualTo(identity);
    }
    assertWhole(FILE);
  }

  @Test
  void aSecondConversionAtTheSameTimeIsRefused() throws IOException {
    Stores to = other(storage -> storage);

    new StoreConversion(FILE, to, directory, afterEachStep(() -> {
      if (Staging.existsIn(directory)) {
        assertThatThrownBy(() -> new StoreConversion(FILE, to, directory, DISK).run())
            .hasMessageContaining("another conversion");
      }
    })).run();

    assertWhole(to);
  }

  @Test
  void aDirectoryWithoutAStoreGetsNone() throws IOException {
    Path lock = Files.createFile(Files.createDirectory(temporary.resolve("empty")).resolve("lock"));

    for (Path none : List.of(temporary.resolve("missing"), lock.getParent())) {
      assertThatThrownBy(() -> new StoreConversion(FILE, ROCKS, none, DISK).run())
          .hasMessageContaining("there is no store");
    }

    assertThat(temporary.resolve("missing")).doesNotExist();
    assertThat(FileTrees.list(lock.getParent())).containsExactly(lock);
  }

  @Test
  void aCheckThroughThePluginFindsDamageAndChangesNothing() throws IOException {
    Stores stores = other(storage -> storage);
    assertThat(StoreCheck.run(stores, directory, (position, bytes) -> { }))
        .isEqualTo(new StoreCheck.Result(RECORDS.size(), 1, Optional.empty(), false));
    Path snapshot = directory.resolve("snapshot-0000000000000007.snap");
    byte[] damaged = Files.readAllBytes(snapshot);
    damaged[damaged.length - 1] ^= 1;
    Files.write(snapshot, damaged);
    Path leftover = Files.createFile(directory.resolve("snapshot-8.tmp"));

    StoreCheck.Result found = StoreCheck.run(stores, directory, (position, bytes) -> { });

    assertThat(found.damage().orElseThrow()).contains(snapshot.toString());
    assertThat(leftover).exists();
  }
}
