package io.synod.storage.file;

import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.Journal;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.OsDisk;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The base of a storage that keeps its journal in an embedded database. A subclass has a name and
 * opens a {@link RecordStore}.
 *
 * <p>Synod supplies the lock, the identity, the snapshots and the journal's thread, which passes
 * all waiting records to one {@link RecordStore#append}. It refuses a store in which a record is
 * damaged, or an fsynced one is missing. The storage also serves hosts, states on disk,
 * {@code synod storage convert} and {@code synod log verify}.
 */
public abstract class DirectoryStoragePlugin implements Plugins.StoragePlugin {
  private static final String RECORDS = "records";

  /** For subclasses, which need a public constructor for the service loader. */
  protected DirectoryStoragePlugin() {}

  /** Lower-case letters, digits and hyphens. Each store records it, so it must never change. */
  @Override
  public abstract String name();

  /**
   * Opens the records in this directory, or creates an empty store there. Any thread; may block.
   * If it throws, it must release what it has opened.
   *
   * @param directory exists, and is locked for this store alone. All its data must be there and
   *     must not depend on this path, because the tools move and copy the directory. Synod fsyncs
   *     it before and after this call.
   */
  protected abstract RecordStore openRecords(Path directory, Settings settings) throws Exception;

  @Override
  public final boolean durable() {
    return true;
  }

  @Override
  public final Storage open(
      Path directory, String cluster, NodeId self, Incarnation newIncarnation,
      Settings settings) throws StorageException {
    if (!name().matches("[a-z0-9-]+")) {
      throw new StorageException("a store cannot record the name '" + name() + "' of "
          + getClass().getName() + ": use only lower-case letters, digits and hyphens");
    }
    StoreIdentity wanted = new StoreIdentity(cluster, self, newIncarnation);
    return DirectoryStorage.open(directory, wanted, new DirectoryStorage.JournalKind() {
      @Override
      public String name() {
        return DirectoryStoragePlugin.this.name();
      }

      @Override
      public long growth(Path real) {
        return 0;
      }

      @Override
      public Journal open(Path real, StoreIdentity identity, DurableEndFile end)
          throws StorageException {
        Path place = real.resolve(RECORDS);
        return new RecordJournal(real, identity, end,
            CheckedRecords.open(place, identity, () -> openRecords(place, settings)));
      }
    });
  }

  @Override
  public final Optional<SnapshotStore> openSnapshots(
      Path directory, StoreIdentity owner, Settings settings) {
    return Optional.of(new SeparateSnapshots(OsDisk.ownerOnly(), directory, owner));
  }

  @Override
  public final Optional<Predicate<String>> ownFiles() {
    return Optional.of(name -> name.equals(RECORDS) || DirectoryStorage.owns(name));
  }

  @Override
  public final Optional<StoreIdentity> identify(Path directory) {
    return IdentityFile.isStore(new StoreFiles(directory).identity(), name())
        ? IdentityFile.owner(directory) : Optional.empty();
  }
}
