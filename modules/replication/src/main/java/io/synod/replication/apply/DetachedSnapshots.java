package io.synod.replication.apply;

import io.synod.api.model.ClusterId;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.Limits;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.replication.log.LogDigests;
import io.synod.replication.log.NumberedGoal;
import io.synod.replication.session.SessionTable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;

/** Takes snapshots apart and makes new ones without a replica, to move data between logs. */
public final class DetachedSnapshots {
  /** The last instance of a snapshot of {@link #continuing}. */
  public static final InstanceId FIRST = InstanceId.NONE.next();

  private DetachedSnapshots() {}

  /** Reads a snapshot of any release up to the bytes of its state machine, and leaves these. */
  public static SnapshotHead takeHead(InputStream snapshot, InstanceId last) throws IOException {
    return head(snapshot, last, new LogDigests());
  }

  /** The same, and replaces those digests. */
  static SnapshotHead head(InputStream snapshot, InstanceId last, LogDigests digests)
      throws IOException {
    Applier applier = applier();
    return applier.head(new StateSnapshots(applier).restore(snapshot, last, digests));
  }

  /**
   * What precedes the bytes of the state machine in a new log with data of these. It has no
   * sessions, and its fencing tokens are above theirs. Its time is the earliest of theirs, because
   * leases may last longer but never shorter.
   */
  public static byte[] continuing(List<SnapshotHead> sources, Limits limits) throws IOException {
    SnapshotHead head = new SnapshotHead(
        sources.stream().mapToInt(SnapshotHead::logFormat).max().orElseThrow(), FIRST,
        sources.stream().mapToLong(SnapshotHead::timeMillis).min().orElseThrow(),
        sources.stream().mapToLong(SnapshotHead::limitsSet).max().orElseThrow(),
        limits, sources.get(0).eras(), List.of(),
        new TokenFloor(sources.stream().mapToLong(one -> one.tokens().tokenOf(one.applied()))
            .max().orElseThrow(), FIRST), ClusterId.NONE, NumberedGoal.UNSET);
    Applier applier = applier();
    applier.continueAfter(head);
    LogDigests digests = new LogDigests();
    digests.add(FIRST, head.tokens().value());
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new StateSnapshots(applier).take(head.eras(), digests).writeTo(bytes);
    return bytes.toByteArray();
  }

  private static Applier applier() {
    Absent absent = new Absent();
    return new Applier(
        absent, new SessionTable(), absent, Limits.DEFAULT.sessionTimeoutMillis(), () -> false);
  }

  /** A state machine that reads and writes no byte, and has no callers. */
  private static final class Absent implements StateMachine, Applier.Callers {
    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      throw new UnsupportedOperationException("no log is applied");
    }

    @Override
    public byte[] query(ByteBuffer query) {
      throw new UnsupportedOperationException("there is no state");
    }

    @Override
    public SnapshotContent snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream snapshot) {}

    @Override
    public void opened(long nonce, long session) {}

    @Override
    public void answered(long session, long sequence, List<Outcome> outcomes) {}

    @Override
    public void expired(long session) {}
  }
}
