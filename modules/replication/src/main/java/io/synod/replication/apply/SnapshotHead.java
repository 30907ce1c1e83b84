package io.synod.replication.apply;

import io.synod.api.format.Feature;
import io.synod.api.model.ClusterId;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Release;
import io.synod.api.replication.Limits;
import io.synod.api.storage.StorageException;
import io.synod.replication.log.LogEntry;
import io.synod.replication.log.LogPosition;
import io.synod.replication.log.NumberedGoal;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The replicated state that precedes the sessions in a snapshot, and its bytes in each version.
 *
 * @param limitsSet how often the log has set the limits
 */
public record SnapshotHead(int logFormat, InstanceId applied, long timeMillis, long limitsSet,
    Limits limits, KnownConfigurations eras, List<LogPosition> skipped, TokenFloor tokens,
    ClusterId cluster, NumberedGoal goal) {
  /** A list of files, and then a snapshot of another version. The list never reaches the core. */
  public static final int WITH_FILES = 5;

  /** The same with subdirectories. The next {@link #VERSION} is therefore 9. */
  public static final int WITH_DIRECTORIES = 8;

  private static final int VERSION = 7;
  /** Written until the log has set a goal, so that earlier releases can read it. */
  private static final int WITHOUT_GOAL = 6;
  /** The same while the cluster has no id. */
  private static final int WITHOUT_ID = 4;
  /** The same while there is no {@link TokenFloor} either. */
  private static final int WITHOUT_FLOOR = 3;

  /** The same at another place of the log. */
  SnapshotHead at(InstanceId instance, long millis) {
    return new SnapshotHead(
        logFormat, instance, millis, limitsSet, limits, eras, skipped, tokens, cluster, goal);
  }

  /** Whether it shows the effect of an entry, which an old log cannot have had. */
  boolean wasChanged() {
    return logFormat > Feature.NEW_LOG || limitsSet > 0 || tokens.value() > 0;
  }

  void writeTo(DataOutputStream out) throws IOException {
    int version = goal.number() > 0 ? VERSION
        : cluster.isKnown() ? WITHOUT_GOAL : tokens.value() > 0 ? WITHOUT_ID : WITHOUT_FLOOR;
    out.writeInt(version);
    out.writeInt(logFormat);
    out.writeLong(applied.number());
    out.writeLong(timeMillis);
    out.write(LogEntry.limits(limitsSet, limits));
    eras.writeTo(out);
    out.writeInt(skipped.size());
    for (LogPosition position : skipped) {
      out.writeLong(position.instance().number());
      out.writeInt(position.index());
    }
    if (version > WITHOUT_FLOOR) {
      tokens.writeTo(out);
    }
    if (version > WITHOUT_ID) {
      out.writeLong(cluster.number());
    }
    if (version > WITHOUT_GOAL) {
      goal.writeTo(out);
    }
  }

  static SnapshotHead readFrom(DataInputStream in) throws IOException {
    int version = readVersion(in);
    int logFormat = in.readInt();
    if (logFormat < 1 || logFormat > Feature.HIGHEST_LEVEL) {
      throw new IOException(tooNew(logFormat));
    }
    InstanceId applied = InstanceId.of(in.readLong());
    long timeMillis = in.readLong();
    ByteBuffer entry = ByteBuffer.wrap(in.readNBytes(LogEntry.LIMITS_LENGTH));
    entry.get();
    long limitsSet = entry.getLong();
    Limits limits = LogEntry.limits(entry);
    KnownConfigurations eras = KnownConfigurations.readFrom(in);
    List<LogPosition> skipped = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      skipped.add(new LogPosition(InstanceId.of(in.readLong()), in.readInt()));
    }
    TokenFloor tokens = version > WITHOUT_FLOOR ? TokenFloor.readFrom(in) : TokenFloor.NONE;
    ClusterId cluster = version > WITHOUT_ID ? new ClusterId(in.readLong()) : ClusterId.NONE;
    NumberedGoal goal = version > WITHOUT_GOAL ? NumberedGoal.readFrom(in) : NumberedGoal.UNSET;
    return new SnapshotHead(
        logFormat, applied, timeMillis, limitsSet, limits, eras, skipped, tokens, cluster, goal);
  }

  private static int readVersion(DataInputStream in) throws IOException {
    int version = in.readInt();
    if (version == WITH_FILES || version == WITH_DIRECTORIES) {
      throw new StorageException("the snapshot is of a state on disk, but this node keeps its"
          + " state in the heap: give it the DiskStateMachine of the cluster (the server:"
          + " synod.kv.state = disk)");
    } else if (version < WITHOUT_FLOOR || version > VERSION) {
      throw new IOException("the snapshot has format " + version + ", but this release reads format"
          + " " + VERSION + ": run the release that wrote it (this is " + Release.current()
          + ")");
    }
    return version;
  }

  /** Why this release cannot go on with a log of that format. */
  static String tooNew(int logFormat) {
    return "the log has format " + logFormat + ", but this release reads formats up to "
        + Feature.HIGHEST_LEVEL + ": start this node with the release of the other nodes"
        + " (this is " + Release.current() + ")";
  }
}
