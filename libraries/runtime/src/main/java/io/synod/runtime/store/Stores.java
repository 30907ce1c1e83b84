package io.synod.runtime.store;

import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.files.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;

/** The stores of one node in one storage. All methods block. */
public record Stores(
    Plugins.StoragePlugin plugin, String cluster, NodeId node, Settings settings) {

  /**
   * Opens or creates the store with which a node runs. Refuses a directory that is being converted,
   * and the copies that conversions and checks make: they have the vote of the original.
   */
  public Storage open(Path directory) throws StorageException {
    if (!plugin.durable()) {
      return openAs(directory, newIncarnation());
    }
    Staging.refuseUnfinished(directory);
    Storage storage = openAs(directory, newIncarnation());
    try {
      Staging.refuseUnfinished(directory); // a conversion may have had the lock in between
    } catch (StorageException e) {
      storage.close();
      throw e;
    }
    return storage;
  }

  /** Makes the empty store that will take over the votes of that incarnation. */
  public Storage create(Path directory, Incarnation incarnation) throws StorageException {
    Storage storage = openAs(directory, incarnation);
    if (!storage.fresh()) {
      storage.close();
      throw new StorageException("the storage '" + plugin.name() + "' already has a store of this"
          + " node, outside its directory");
    }
    return storage;
  }

  Storage openAs(Path directory, Incarnation ifNew) throws StorageException {
    return plugin.open(directory, cluster, node, ifNew, settings);
  }

  /** Opens a store that exists. If there is none, the directory stays as it is. */
  public Storage openExisting(Disk disk, Path directory) throws IOException {
    List<Path> before = Files.isDirectory(directory) ? FileTrees.list(directory) : List.of();
    if (!before.isEmpty()) {
      Storage storage = openAs(directory, newIncarnation());
      if (!storage.fresh()) {
        return storage;
      }
      storage.close();
      for (Path entry : FileTrees.list(directory)) {
        if (!before.contains(entry)) {
          disk.deleteTree(entry);
        }
      }
    }
    throw new StorageException(
        "there is no store of the storage '" + plugin.name() + "' in " + directory);
  }

  private static Incarnation newIncarnation() {
    return Incarnation.random(new SecureRandom());
  }
}
