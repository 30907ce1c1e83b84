package io.synod.runtime.store;

import io.synod.api.plugin.Plugins;
import io.synod.api.storage.Storage;
import io.synod.files.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;

/** One journal and its snapshots, directly in the directory. */
public final class NodeLayout implements StoreLayout {
  @Override
  public Opened open(Stores stores, Disk disk, Path directory) throws IOException {
    return new NodeStore(stores.openExisting(disk, directory));
  }

  @Override
  public Optional<Predicate<String>> ownFiles(Plugins.StoragePlugin storage) {
    return storage.ownFiles();
  }

  private record NodeStore(Storage storage) implements Opened {
    @Override
    public StoreContent read() throws IOException {
      return StoreContent.read(storage, (position, bytes) -> { });
    }

    @Override
    public StoreContent copy(Stores to, Path place) throws IOException {
      try (Storage target = to.create(place, storage.identity().incarnation())) {
        return new StoreCopy(target).from(storage);
      }
    }

    @Override
    public void close() {
      storage.close();
    }
  }
}
