package io.synod.runtime.store;

import io.synod.api.plugin.Plugins;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.FilePool;
import io.synod.files.LogFiles;
import io.synod.files.OsDisk;
import io.synod.storage.file.IdentityFile;
import io.synod.storage.file.VolumeEntries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds out whether a directory has a store, and whose it is. Creates none. All methods block. */
public record StoreOwners(List<Plugins.StoragePlugin> storages) {
  /** The owner, if one of the storages can tell without opening the store. */
  public Optional<StoreIdentity> of(Path directory) {
    return Staging.placesOfStore(directory).filter(Files::isDirectory)
        .flatMap(place -> IdentityFile.owner(place).or(() -> identify(place)).stream()).findFirst();
  }

  /** Where the files of a store may be, whether or not it is being converted. */
  public static Stream<Path> placesOf(Path directory) {
    return Staging.placesOfStore(directory);
  }

  private Optional<StoreIdentity> identify(Path directory) {
    return storages.stream().flatMap(storage -> storage.identify(directory).stream()).findFirst();
  }

  /** Whether the directory certainly has a store. */
  public boolean hasStore(Path directory) {
    return Staging.existsIn(directory) || of(directory).isPresent();
  }

  /** Whether the directory has files that may be a store of this storage, perhaps a damaged one. */
  public static boolean mayHaveStore(Plugins.StoragePlugin storage, Path directory) {
    if (!Files.isDirectory(directory)) {
      return false;
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.anyMatch(file -> mayBelongTo(storage, file.getFileName().toString()));
    } catch (IOException e) {
      return true; // Opening it says what is wrong, and creates nothing elsewhere.
    }
  }

  /**
   * Whether the entry of this name in the directory of a store may be a part of the store. The
   * state on disk and the log files are the same for all storages.
   */
  public static boolean mayBelongTo(Plugins.StoragePlugin storage, String name) {
    return mayBelongTo(storage.ownFiles(), name);
  }

  /** The same for a store with these files, if they are known. */
  public static boolean mayBelongTo(Optional<Predicate<String>> files, String name) {
    return files.map(own -> own.test(name))
        .orElse(!VolumeEntries.contains(name)
            && !List.of(Staging.REPLACED, FilePool.NAME, LogFiles.NAME).contains(name));
  }

  /**
   * The owner, if the store opens under these names: every storage refuses those of another owner.
   * Empty too while a node runs with the store.
   */
  public static Optional<StoreIdentity> byOpening(Stores stores, Path directory) {
    if (Staging.existsIn(directory)) {
      return Optional.empty();
    }
    try (Storage store = stores.openExisting(new OsDisk(), directory)) {
      return Optional.of(store.identity());
    } catch (IOException | RuntimeException e) {
      return Optional.empty();
    }
  }
}
