package io.synod.runtime.host.store;

import io.synod.api.storage.Journal;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StoreIdentity;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The part of a host's store that one replica uses.
 *
 * @param filesDirectory need not exist; whoever puts something into it creates it
 */
record ReplicaStorage(
    StoreIdentity identity, boolean fresh, boolean durable, long growth,
    Optional<Path> filesDirectory, Journal journal, SnapshotStore snapshots) implements Storage {
  @Override
  public void close() {
    journal.close();
    snapshots.close();
  }
}
