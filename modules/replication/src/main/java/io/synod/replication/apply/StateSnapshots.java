package io.synod.replication.apply;

import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.storage.SnapshotContent;
import io.synod.legacy.OldSnapshot;
import io.synod.replication.log.LogDigests;
import io.synod.replication.log.LogKind;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/**
 * Takes and restores snapshots of the replicated state: the digests of the log, the {@link
 * SnapshotHead}, the sessions, and then the state machine. Machine's thread only.
 */
public record StateSnapshots(Applier applier) {
  /** Copies Synod's part of the state now; the state machine makes its own view. */
  public SnapshotContent take(KnownConfigurations eras, LogDigests digests) {
    SnapshotContent state = take(eras);
    return isOld() ? state : digests.before(state);
  }

  /** The same without the digests. */
  public SnapshotContent take(KnownConfigurations eras) {
    byte[] head = bytes(applier.head(eras));
    SnapshotContent sessions = isOld() ? out -> {} : applier.sessions().snapshot();
    SnapshotContent content = UserCode.snapshot(applier.machine());
    return new SnapshotContent() {
      @Override
      public void writeTo(OutputStream out) throws IOException {
        out.write(head);
        sessions.writeTo(out);
        content.writeTo(out);
      }

      @Override
      public void release() {
        content.release();
      }
    };
  }

  private boolean isOld() {
    return applier.old().kind() == LogKind.OLD;
  }

  private byte[] bytes(SnapshotHead head) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      if (isOld()) {
        applier.old().snapshot(head).writeTo(out);
      } else {
        head.writeTo(out);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** Replaces the state and {@code digests} by a snapshot up to {@code last}; returns its eras. */
  public KnownConfigurations restore(InputStream snapshot, InstanceId last, LogDigests digests)
      throws IOException {
    DataInputStream in = new DataInputStream(snapshot);
    byte[] start = new byte[LogDigests.HEADER];
    in.readFully(start);
    if (OldSnapshot.beginsWith(start, last)) {
      OldSnapshot old = applier.old().restore(in, last);
      restoreMachine(applier.head(old.eras()).at(old.applied(), old.timeMillis()), in);
      digests.restoredOld(last, applier.old().kind());
      return old.eras();
    }
    digests.readFrom(ByteBuffer.wrap(start), in);
    KnownConfigurations eras = restore(snapshot);
    digests.restored(applier.old().kind());
    return eras;
  }

  /** The same for what follows the digests. */
  public KnownConfigurations restore(InputStream snapshot) throws IOException {
    DataInputStream in = new DataInputStream(snapshot);
    SnapshotHead head;
    try {
      head = SnapshotHead.readFrom(in);
      applier.sessions().readFrom(in);
    } catch (IllegalArgumentException | BufferUnderflowException e) {
      throw new IOException("the snapshot is damaged: " + e.getMessage(), e);
    }
    boolean used = head.wasChanged() || applier.sessions().wasUsed();
    applier.old().enter(used ? LogKind.NUMBERED : LogKind.EMPTY);
    restoreMachine(head, in);
    return head.eras();
  }

  private void restoreMachine(SnapshotHead head, DataInputStream rest) throws IOException {
    applier.continueAfter(head);
    UserCode.restore(applier.machine(), rest, head.applied());
    applier.origin().restored(head.logFormat());
  }
}
