package io.synod.runtime.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.codec.KryoCodec;
import io.synod.examples.embedding.Counter;
import io.synod.files.Disk;
import io.synod.files.FilePool;
import io.synod.files.OsDisk;
import io.synod.runtime.HostBuilder;
import io.synod.runtime.Synod;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.host.store.HostInspector;
import io.synod.runtime.host.store.HostLayout;
import io.synod.runtime.host.store.HostStore;
import io.synod.storage.file.FileStorage;
import io.synod.storage.file.FileStoragePlugin;
import io.synod.storage.file.JournalInspector;
import io.synod.testkit.simulator.disk.InterruptedDisk;
import io.synod.testkit.simulator.disk.SimulatedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole directories are created and replaced, and the power fails before each of the changes. */
@Tag("slow")
class PowerLossTest {
  private static final int SEEDS = 2;
  private static final DurableRecord RECORD = new DurableRecord.EpochStarted(7);

  private SimulatedFiles files;
  private Path data;

  private interface Work {
    void run(Disk disk) throws Exception;
  }

  private interface Check {
    void run(boolean completed) throws Exception;
  }

  private void atEachChange(Work before, Work work, Check after) throws Exception {
    Random random = new Random(1);
    int completions = 0;
    for (int run = 0; completions < 4 * SEEDS; run++) {
      files = new SimulatedFiles();
      data = files.root().resolve("var/synod/data");
      before.run(files);
      files.forceAll();
      boolean completed = completes(work, InterruptedDisk.after(run / SEEDS, files));
      completions += completed ? 1 : 0;
      files.losePower(random);
      after.run(completed);
    }
  }

  private static boolean completes(Work work, Disk disk) throws Exception {
    try {
      work.run(disk);
      return true;
    } catch (IOException e) {
      assertThat(e).hasStackTraceContaining(InterruptedDisk.NO_POWER);
      return false;
    }
  }

  private static Stores stores(Plugins.StoragePlugin plugin) {
    return new Stores(plugin, "c", NodeId.of("n1"),
        Settings.DEFAULTS.with(FileStoragePlugin.SEGMENT, 4096L));
  }

  /** Has another name, and does not name its files. */
  private record OtherStorage(Disk disk) implements Plugins.StoragePlugin {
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
      return FileStorage.on(disk).open(place, cluster, self, incarnation, settings);
    }

    @Override
    public Optional<SnapshotStore> openSnapshots(Path place, StoreIdentity owner, Settings settings)
        throws StorageException {
      return FileStorage.on(disk).openSnapshots(place, owner, settings);
    }
  }

  private static void fill(Storage storage) throws StorageException {
    try (storage) {
      storage.journal().replay((position, bytes) -> {});
      storage.journal().append(new KryoCodec().encodeRecord(RECORD));
      Journals.force(storage.journal());
      try (SnapshotStore.Sink sink = storage.snapshots().create(InstanceId.FIRST)) {
        sink.commit();
      }
    }
  }

  private static void assertFilled(Storage storage) throws StorageException {
    try (storage) {
      List<DurableRecord> records = new ArrayList<>();
      storage.journal().replay(
          (position, bytes) -> records.add(StoreContent.decode(new KryoCodec(), position, bytes)));
      assertThat(records).containsExactly(RECORD);
      assertThat(storage.snapshots().newest()).isPresent();
    }
  }

  private static Storage open(Disk disk, Path directory) throws StorageException {
    return stores(FileStorage.on(disk)).open(directory);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aConversionLeavesTheWholeStore(boolean namesItsFiles) throws Exception {
    Work convert = disk -> {
      Stores file = stores(FileStorage.on(disk));
      Stores other = stores(new OtherStorage(disk));
      new StoreConversion(namesItsFiles ? file : other, namesItsFiles ? other : file, data, disk)
          .run();
    };
    atEachChange(disk -> fill(open(disk, data)), convert, completed -> {
      if (!completed && Staging.existsIn(data)) {
        convert.run(files);
      }
      assertFilled(open(files, data));
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRestoredStoreIsWholeOrNoneOrRefused(boolean directoryExists) throws Exception {
    atEachChange(disk -> Files.createDirectories(directoryExists ? data : files.root()),
        disk -> NewDirectory.fill(disk, data, place -> fill(open(disk, place))), completed -> {
          if (!completed && Files.exists(data.resolve("synod-unfinished"))) {
            assertThatThrownBy(() -> open(files, data)).hasMessageContaining("is not complete");
          } else if (completed || Files.exists(data) && !Disk.list(data).isEmpty()) {
            assertFilled(open(files, data));
          }
        });
  }

  @Test
  void theNextStartCompletesAnImport() throws Exception {
    atEachChange(disk -> Files.createDirectories(files.root()),
        disk -> new ImportDirectory(disk, data).fill(place -> fill(open(disk, place))),
        completed -> {
          ImportDirectory again = new ImportDirectory(files, data);
          if (again.recover() || !NewDirectory.isInUse(data)) {
            assertThat(completed).isFalse();
            again.fill(place -> fill(open(files, place)));
          }
          assertFilled(open(files, data));
        });
  }

  @Test
  void aNewHostStartsAgainAndHasWhatItAcknowledged() throws Exception {
    NodeConfig config = NodeConfig.resolve(Synod.catalog(), ConfigurationInputs.of(Map.of(
        "synod.node", "h1", "synod.members", "h1@127.0.0.1:7001",
        "synod.data", "replaced", "synod.storage.file.segment", "4096")));
    atEachChange(disk -> {}, disk -> {
      try (HostStore host = host(config, disk)) {
        fill(host.replica(1, host.identity(), true));
      }
    }, completed -> {
      assertThat(!completed || HostInspector.isHost(data)).as("its identity is durable").isTrue();
      try (HostStore host = host(config, files)) {
        if (completed) {
          assertFilled(host.replica(1, host.identity(), false));
        }
      }
    });
  }

  /** Leaves a stopped host with one group and its snapshot. */
  private static NodeConfig hostIn(Path real) throws Exception {
    Map<String, String> keys = Map.of("synod.node", "n1", "synod.cluster", "c",
        "synod.members", "n1@127.0.0.1:7001", "synod.transport", "local",
        "synod.data", real.toString(), "synod.storage.file.segment", "16K");
    HostBuilder builder = Synod.host().machines(group -> new Counter());
    keys.forEach(builder::set);
    try (Host host = builder.start()) {
      host.create(GroupSpec.named("g")).thenCompose(id -> host.replica("g"))
          .thenApply(Optional::orElseThrow)
          .thenCompose(node -> node.submit(new byte[0]).thenCompose(done -> node.snapshot()))
          .toCompletableFuture().join();
    }
    return NodeConfig.resolve(Synod.catalog(), ConfigurationInputs.of(keys));
  }

  private void convertHost(NodeConfig config, Disk disk) throws IOException {
    new StoreConversion(new HostLayout(config), stores(FileStorage.on(disk)),
        stores(new OtherStorage(disk)), data, disk).run();
  }

  @Test
  void aConversionForcesTheFilesThatItLinks(@TempDir Path real) throws Exception {
    NodeConfig config = hostIn(real);
    files = new SimulatedFiles();
    data = files.root().resolve("data");
    copy(real, data);
    Path replica = Disk.list(data.resolve("groups")).get(0);
    Path linked = files.created(FilePool.in(replica, files).directory()).resolve("table");
    files.forceAll();
    Files.writeString(linked, "content");
    convertHost(config, files);
    files.loseAllUnforced();

    assertThat(linked).hasContent("content");
  }

  @Test
  void aConversionLeavesTheWholeHost(@TempDir Path real) throws Exception {
    NodeConfig config = hostIn(real);
    assertThat(HostInspector.check(config, real, new JournalInspector.Visitor() {}))
        .matches(found -> found.snapshots() == 1 && found.damage().isEmpty());
    StoreContent whole = content(config, new OsDisk(), real);
    Work convert = disk -> convertHost(config, disk);
    atEachChange(disk -> copy(real, data), convert, completed -> {
      assertThat(HostInspector.isHost(data)).isTrue();
      if (!completed && Staging.existsIn(data)) {
        assertThatThrownBy(() -> host(config, files)).hasMessageContaining("has not ended");
        convert.run(files);
      }
      assertThat(content(config, files, data)).isEqualTo(whole);
    });
  }

  private static StoreContent content(NodeConfig config, Disk disk, Path root) throws IOException {
    try (var host = new HostLayout(config).open(stores(FileStorage.on(disk)), disk, root)) {
      return host.read();
    }
  }

  /** Into another file system. */
  private static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(to);
    for (Path entry : Disk.list(from)) {
      Path target = to.resolve(entry.getFileName().toString());
      if (Files.isDirectory(entry)) {
        copy(entry, target);
      } else {
        Files.write(target, Files.readAllBytes(entry));
      }
    }
  }

  private HostStore host(NodeConfig c, Disk disk) throws StorageException {
    Map<Slot, Plugin> modules = new EnumMap<>(c.modules());
    modules.put(Slot.STORAGE, FileStorage.on(disk));
    return HostStore.open(new NodeConfig(c.node(), c.cluster(), c.members(),
        c.initialConfiguration(), c.listen(), data, c.variant(), c.settings(), modules, c.quorums(),
        c.passives(), c.values(), c.warnings()), disk, 1 << 20, failure -> {});
  }
}
