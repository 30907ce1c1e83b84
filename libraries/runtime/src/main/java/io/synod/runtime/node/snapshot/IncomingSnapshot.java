package io.synod.runtime.node.snapshot;

import io.synod.api.model.InstanceId;
import io.synod.api.storage.SnapshotInfo;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.StorageException;
import java.io.IOException;
import java.util.Optional;

/** The snapshot that is being copied from a peer. Store's thread only. */
final class IncomingSnapshot {
  private final InstanceId last;
  private final long length;
  /** Null when it is closed. */
  private SnapshotStore.Sink sink;
  private long received;

  IncomingSnapshot(SnapshotStore store, InstanceId last, long length) throws StorageException {
    this.last = last;
    this.length = length;
    this.sink = store.create(last);
  }

  /** Returns how many bytes have arrived. */
  long append(byte[] bytes) throws IOException {
    if (sink != null) {
      sink.stream().write(bytes);
    }
    received += bytes.length;
    return received;
  }

  /**
   * The node writes its own snapshot up to that instance. If it has caught up in another way, the
   * copy is needless, and a store cannot write two snapshots of one instance at a time.
   */
  void giveWayTo(InstanceId own) {
    if (!own.before(last)) {
      close();
    }
  }

  /** Empty if it is closed or incomplete. */
  Optional<SnapshotInfo> commit() throws StorageException {
    return sink == null || received != length ? Optional.empty() : Optional.of(sink.commit());
  }

  /** Deletes what was not committed. */
  void close() {
    if (sink != null) {
      sink.close();
      sink = null;
    }
  }
}
