package io.synod.runtime.store;

import io.synod.api.plugin.Plugins;
import io.synod.files.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;

/** What the directory of a node or a host consists of, for a conversion. All methods block. */
public interface StoreLayout {
  /** A store that is locked until it is closed, which may be done twice. It can be read once. */
  interface Opened extends AutoCloseable {
    /** Refuses a store with which its owner could not start. */
    StoreContent read() throws IOException;

    /** The same, while it writes a durable copy into a new directory. */
    StoreContent copy(Stores to, Path place) throws IOException;

    @Override
    void close();
  }

  /** Opens a store that exists. If there is none, the directory stays as it is. */
  Opened open(Stores stores, Disk disk, Path directory) throws IOException;

  /** The entries of the directory that make up a store of that storage; empty if unknown. */
  Optional<Predicate<String>> ownFiles(Plugins.StoragePlugin storage);
}
