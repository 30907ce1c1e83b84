package io.synod.serving.snapshot;

import io.synod.api.effect.EventLog;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.storage.SnapshotInfo;
import io.synod.api.storage.StorageException;
import io.synod.files.DamagedCopyException;
import io.synod.files.SnapshotCopy;
import java.io.IOException;
import java.util.Optional;

/** The snapshot that is being copied from a peer. Store's thread only. */
final class IncomingSnapshot {
  private final EventLog log;
  private final NodeId source;
  private final InstanceId last;
  private final long length;
  /** Null when it is closed. */
  private SnapshotCopy copy;
  private long received;

  IncomingSnapshot(StatePlace place, NodeId source, InstanceId last, long length, EventLog log)
      throws StorageException {
    this.log = log;
    this.source = source;
    this.last = last;
    this.length = length;
    this.copy = place.receive(source, last);
  }

  /** Returns the offset of the next part; the end if no more is wanted. */
  long append(byte[] bytes) throws IOException {
    try {
      received = copy == null ? length : copy.append(bytes);
      return received;
    } catch (DamagedCopyException e) {
      giveUp(e);
      return length;
    }
  }

  private void giveUp(DamagedCopyException why) {
    log.warn("the snapshot of " + source + " is not used: " + why.getMessage()
        + ". If this repeats, see the log of " + source);
    close();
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
  Optional<SnapshotInfo> commit() throws IOException {
    try {
      return copy == null || received != length ? Optional.empty() : Optional.of(copy.commit());
    } catch (DamagedCopyException e) {
      giveUp(e);
      return Optional.empty();
    }
  }

  /** Deletes the stream, unless it was committed. */
  void close() {
    if (copy != null) {
      copy.close();
      copy = null;
    }
  }
}
