package io.synod.api.storage;

import java.nio.file.Path;
import java.util.Optional;

/** The store of one node. A plugin opens and locks it; the runtime closes it. */
public interface Storage extends AutoCloseable {
  /** The cluster and node that the store belongs to, and its incarnation. */
  StoreIdentity identity();

  /** Whether this opening created the store, so that no promise was ever made with it. */
  boolean fresh();

  /** Whether forced data survives the end of the process (false for memory). */
  boolean durable();

  /**
   * The largest amount of disk space that its journal allocates at once, in bytes; 0 if it grows
   * with each record.
   */
  default long growth() {
    return 0;
  }

  /**
   * A directory in which the node may keep the entries {@code synod-state} and {@code synod-log},
   * which the storage leaves alone. Without one, neither a {@code DiskStateMachine} nor log files
   * are possible.
   */
  default Optional<Path> filesDirectory() {
    return Optional.empty();
  }

  /** The journal of the node. */
  Journal journal();

  /** The snapshots. */
  SnapshotStore snapshots();

  /** Closes the journal and the snapshots, and releases the lock. Idempotent. */
  @Override
  void close();
}
