package io.synod.storage.rocksdb;

import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.Journal;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.OsDisk;
import io.synod.files.StoreGuard;
import io.synod.storage.file.DirectoryStorage;
import io.synod.storage.file.DurableEndFile;
import io.synod.storage.file.JournalInspector;
import io.synod.storage.file.SeparateSnapshots;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Storage whose journal is a RocksDB database; snapshots are files in the same directory. */
public final class RocksStoragePlugin
    implements Plugins.StoragePlugin, JournalInspector.OtherJournal {
  /**
   * The size at which the database moves records from its log to sorted files; may change at each
   * start.
   */
  public static final Setting<Long> MEMTABLE = Setting.bytes("synod.storage.rocksdb.memtable",
      16L << 20, 64L << 10, 1L << 30,
      "bytes of the journal that the database keeps in memory before it sorts them into a file");

  /** If more bytes wait to be written, an append waits for the disk. */
  public static final Setting<Long> BUFFER = Setting.bytes("synod.storage.rocksdb.buffer",
      64L << 20, 1L << 20, 1L << 30,
      "bytes of the journal that may wait for the database before appends block");

  private static final String NAME = "rocksdb";
  private static final String DATABASE = "db";

  /** For the service loader. */
  public RocksStoragePlugin() {}

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String description() {
    return "journal in a RocksDB database, its log fsynced before anything is promised";
  }

  @Override
  public List<Setting<?>> settings() {
    return List.of(MEMTABLE, BUFFER);
  }

  @Override
  public boolean durable() {
    return true;
  }

  @Override
  public void read(
      Path directory, StoreIdentity identity, long durable, Journal.Visitor visitor)
      throws StorageException {
    Database.read(directory.resolve(DATABASE), identity, durable, visitor);
  }

  @Override
  public Optional<Predicate<String>> ownFiles() {
    return Optional.of(
        name -> DatabaseFiles.names(DATABASE).contains(name) || DirectoryStorage.owns(name));
  }

  @Override
  public Optional<SnapshotStore> openSnapshots(
      Path directory, StoreIdentity owner, Settings settings) {
    return Optional.of(new SeparateSnapshots(OsDisk.ownerOnly(), directory, owner));
  }

  @Override
  public Storage open(
      Path directory, String cluster, NodeId self, Incarnation newIncarnation,
      Settings settings) throws StorageException {
    StoreIdentity wanted = new StoreIdentity(cluster, self, newIncarnation);
    return DirectoryStorage.open(directory, wanted, new DirectoryStorage.JournalKind() {
      @Override
      public String name() {
        return NAME;
      }

      @Override
      public long growth(Path real) {
        // The database writes them to a new file when this size is reached.
        return DirectoryStorage.fitting(real, settings.get(MEMTABLE));
      }

      @Override
      public Journal open(Path real, StoreIdentity identity, DurableEndFile end)
          throws StorageException {
        Database database = Database.open(
            real.resolve(DATABASE), identity, end.durable(), growth(real));
        StoreGuard.of(real).ifPresent(guard -> guard.watch(database.directory(), database::mend));
        return new RocksJournal(real, identity, database, end, settings.get(BUFFER));
      }
    });
  }
}
