package io.synod.storage.file;

import io.synod.api.plugin.Settings;
import io.synod.api.storage.Journal;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.Disk;
import java.nio.file.Path;

/** Storage in a directory with a journal in segments. */
public final class FileStorage {
  /** The kind that the identity of such a store names. */
  static final String KIND = "file";

  private FileStorage() {}

  /** The plugin on another file system than that of this machine. */
  public static FileStoragePlugin on(Disk disk) {
    return new FileStoragePlugin(disk);
  }

  /** Opens or creates; {@code wanted} holds the incarnation for a new store. */
  static Storage open(Disk disk, Path directory, StoreIdentity wanted, Settings settings)
      throws StorageException {
    return DirectoryStorage.open(disk, directory, wanted, new DirectoryStorage.JournalKind() {
      @Override
      public String name() {
        return KIND;
      }

      @Override
      public long growth(Path real) {
        return DirectoryStorage.fitting(real, settings.get(FileStoragePlugin.SEGMENT));
      }

      @Override
      public Journal open(Path real, StoreIdentity identity, DurableEndFile end) {
        StoreFiles files = new StoreFiles(real);
        return new FileJournal(files.journalGuardedOn(disk), files, identity, end,
            growth(real), settings.get(FileStoragePlugin.BUFFER));
      }
    });
  }
}
