package io.synod.replication;

import io.synod.api.effect.LogArchive;
import io.synod.api.effect.Snapshots;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Invariant;
import io.synod.api.plugin.FixedLimit;
import io.synod.api.plugin.NodeContext;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.SnapshotInfo;
import io.synod.peers.timing.Durations;
import io.synod.replication.apply.UserCode;
import io.synod.replication.limits.ReplicationSettings;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a snapshot is taken, and runs it. First it persists a checkpoint of everything that
 * is not in the snapshot. Once the snapshot is complete, all records before the checkpoint may be
 * deleted. If user code fails, the log is kept, and another snapshot is tried later, after growing
 * delays. A node that is short of heap or disk space takes its snapshots earlier.
 */
public final class SnapshotPolicy {
  /** A snapshot that stops the loop for no longer is not worth a line in the log. */
  public static final long UNNOTICED_MILLIS = 20;

  private static final long FIRST_PAUSE_SECONDS = 5;
  /** Pauses are this much shorter while peers cannot catch up, as writes may wait for them. */
  private static final int HURRY = 5;
  private static final long MAX_PAUSE_SECONDS = 600;
  /** Looking at the free space costs nothing, and writes may wait for the snapshot. */
  private static final long MAX_PAUSE_FOR_SPACE_SECONDS = 20;
  /** A snapshot that takes longer is shown in the status. */
  private static final long LONG_SECONDS = 20;
  /**
   * A snapshot is taken only after the log has grown by this part of the last snapshot. So the cost
   * of snapshots per byte of the log does not grow with the state, and the log in memory stays
   * small compared to it.
   */
  private static final int PART = 4;
  private static final FixedLimit LEAST_GAIN = new FixedLimit(1 << 20, 2 << 10);
  private static final long NO_CHECKPOINT = -1;
  private static final int LEAST_GAIN_PART = 16;
  /** The logs of a host share the least gain, but each snapshot must be worth its file. */
  private static final double LEAST_SHARE = 1.0 / 64;

  private final NodeContext context;
  private final long leastGain;
  private final Snapshots snapshots;
  private final SnapshotSource snapshotSource;
  private final long everyBytes;
  private final long everyNanos;
  private long bytes;
  private long takenNanos;
  private long advancedNanos;
  /** The deletions before the last snapshot, or before the last look at the size of the state. */
  private long knownDeletions;
  private long checkpoints;
  private long longestPauseMillis = UNNOTICED_MILLIS;
  private boolean running;
  /** The disk was short at the start, perhaps because of records that a crash has left over. */
  private boolean startedShort;
  /**
   * The number of failed attempts since the last snapshot, the reason of the last failure, and the
   * pause after it.
   */
  private int failures;
  private String failure = "";
  private long failedNanos;
  private long pauseNanos;

  /** The node, as this policy uses it. */
  public interface SnapshotSource {
    /** Whether all decisions are applied. */
    boolean quiet();

    public InstanceId applied();

    /** Whether values after the newest snapshot have left the memory: peers cannot get them. */
    default boolean hasGap() {
      return false;
    }

    /** Persists how far the log is decided, and returns a checkpoint of the current state. */
    DurableRecord.Checkpoint checkpoint();

    /** The checkpoint is persisted: persists other records again that are still needed. */
    void checkpointed();

    /** Rises if the state may have become smaller while the disk is full. */
    default long deletions() {
      return 0;
    }

    /** Asks the leader for an instance without an effect. It may be lost. */
    default void advanceLog() {}

    SnapshotContent content();

    void taken(InstanceId last);
  }

  public SnapshotPolicy(NodeContext context, Snapshots snapshots, SnapshotSource snapshotSource) {
    this.context = context;
    this.snapshots = snapshots;
    this.snapshotSource = snapshotSource;
    this.leastGain = LEAST_GAIN.in(context.settings());
    this.everyBytes = context.settings().get(ReplicationSettings.SNAPSHOT_EVERY_BYTES);
    this.everyNanos = context.settings().nanos(ReplicationSettings.SNAPSHOT_EVERY);
    this.takenNanos = context.clock().nanos();
    this.advancedNanos = takenNanos;
    this.startedShort = snapshots.logDiskSpace() == 0 && snapshots.refusalReason(0).isEmpty();
  }

  /** The journal has grown by a value of the log, or by a record of a plugin. */
  public void applied(int size) {
    bytes += size;
  }

  /** The size of the values applied since the last snapshot. */
  public long bytes() {
    return bytes;
  }

  public void endOfTurn() {
    long now = context.clock().nanos();
    boolean old = everyNanos > 0 && bytes > 0 && now - takenNanos >= everyNanos;
    boolean mayTry = failures == 0
        || now - failedNanos >= (snapshotSource.hasGap() ? pauseNanos / HURRY : pauseNanos);
    if (!running && mayTry && snapshots.keepsDeletedFiles() && snapshotSource.quiet()) {
      replaceFiles(now);
    }
    if (!running && mayTry && (hasGrown() || old || isShortOfSpace()) && snapshotSource.quiet()) {
      compact();
    } else if (!running && snapshotSource.deletions() != knownDeletions && snapshotSource.quiet()
        && now - takenNanos >= TimeUnit.SECONDS.toNanos(FIRST_PAUSE_SECONDS)) {
      takeSmaller(now);
    }
  }

  /**
   * Deleted data leaves a full disk only with the snapshot that has it. If there is no room for
   * another one of that size, the state is measured first: an attempt that fails costs space.
   */
  private void takeSmaller(long now) {
    knownDeletions = snapshotSource.deletions();
    takenNanos = now;
    if (snapshots.refusalReason(snapshots.rewrittenBytes()).isEmpty()) {
      take(Snapshots.Writing.NOBODY);
      return;
    }
    content(Snapshots.Writing.NOBODY).ifPresent(content -> {
      running = true;
      ContentSize size = new ContentSize(content);
      snapshots.hash(size, unused -> {
        running = false;
        release(content);
        take(size.bytes(), Snapshots.Writing.NOBODY);
      }, thrown -> {
        running = false;
        release(content);
        failed(snapshotSource.applied(), UserCode.threw("writeTo()", thrown), thrown,
            MAX_PAUSE_SECONDS, Snapshots.Writing.NOBODY);
      });
    });
  }

  /** A snapshot is known by its instance, so an idle log needs one more for the next snapshot. */
  private void replaceFiles(long now) {
    if (!isSaved() && snapshots.isDiskFull()) {
      takeWithoutCheckpoint(now);
    } else if (!isSaved()) {
      take(Snapshots.Writing.NOBODY);
    } else if (now - advancedNanos >= Durations.COSTLY_RESEND) {
      advancedNanos = now;
      snapshotSource.advanceLog();
    }
  }

  /**
   * A checkpoint makes the journal allocate, and the replaced files may have taken the room for
   * that. The journal stays whole, as after a crash between a snapshot and its checkpoint's fsync.
   */
  private void takeWithoutCheckpoint(long now) {
    InstanceId last = snapshotSource.applied();
    content(Snapshots.Writing.NOBODY).ifPresent(content -> {
      running = true;
      takenNanos = now;
      snapshots.write(
          last, content, new Attempt(last, content, 0, NO_CHECKPOINT, Snapshots.Writing.NOBODY));
    });
  }

  private boolean isSaved() {
    return snapshots.newest().map(SnapshotInfo::last).orElse(InstanceId.NONE)
        .equals(snapshotSource.applied());
  }

  /**
   * Whether the heap or the disk cannot hold more log, so that nothing may delay the next snapshot.
   * A quarter of the memory is left for what is decided while it is written.
   */
  public boolean isShortOfSpace() {
    long floor = (long) (leastGain * Math.max(LEAST_SHARE, snapshots.logShare()));
    long onDisk = Math.max(snapshots.logDiskSpace(), leastGain(floor, snapshots.rewrittenBytes()));
    long inMemory = snapshots.archive() == LogArchive.NONE
        ? snapshots.logMemory() / 4 * 3 : Long.MAX_VALUE;
    return bytes >= Math.min(inMemory, onDisk) || startedShort || snapshotSource.hasGap();
  }

  /** The bytes that must be freed to be worth writing a state of that size to a disk again. */
  public static long leastGain(long stateBytes) {
    return leastGain(LEAST_GAIN.real(), stateBytes);
  }

  private static long leastGain(long floor, long stateBytes) {
    return Math.max(floor, stateBytes / LEAST_GAIN_PART);
  }

  /** The same while the disk has space. */
  public static long usualGain(long stateBytes) {
    return stateBytes / PART;
  }

  private boolean hasGrown() {
    return bytes >= everyBytes && bytes >= usualGain(snapshots.rewrittenBytes());
  }

  /** Takes a snapshot now; false if another one is running or decisions are not applied yet. */
  public boolean take(Snapshots.Writing then) {
    return take(snapshots.rewrittenBytes(), then);
  }

  private boolean take(long expectedBytes, Snapshots.Writing then) {
    if (running || !snapshotSource.quiet()) {
      return false;
    }
    InstanceId last = snapshotSource.applied();
    Optional<String> refusalReason = snapshots.refusalReason(expectedBytes);
    if (refusalReason.isPresent()) {
      failed(last, refusalReason.get(), null, MAX_PAUSE_FOR_SPACE_SECONDS, then);
      return true;
    }
    final long began = context.clock().nanos();
    content(then).ifPresent(content -> {
      running = true;
      takenNanos = context.clock().nanos();
      knownDeletions = snapshotSource.deletions();
      snapshots.write(last, content, new Attempt(last, content, bytes, checkpoint(), then));
      bytes = 0;
      notePause(TimeUnit.NANOSECONDS.toMillis(context.clock().nanos() - began));
    });
    return true;
  }

  /** Empty after a failure, which {@code then} is told. */
  private Optional<SnapshotContent> content(Snapshots.Writing then) {
    try {
      return Optional.of(snapshotSource.content());
    } catch (Invariant.Broken e) {
      throw e;
    } catch (Throwable e) { // user code may throw anything
      failed(snapshotSource.applied(), UserCode.threw("snapshot()", e), e, MAX_PAUSE_SECONDS, then);
      return Optional.empty();
    }
  }

  private void release(SnapshotContent content) {
    try {
      content.release();
    } catch (Throwable e) { // user code may throw anything
      context.log().warn("the node continues: " + UserCode.threw("release()", e)
          + ". Correct the snapshot code of the state machine; it may keep memory", e);
    }
  }

  private void notePause(long millis) {
    if (millis > longestPauseMillis) {
      longestPauseMillis = millis;
      context.log().info("a snapshot paused this node for " + millis + " ms, the longest so far");
    }
  }

  /** {@code cause} is null if user code did not cause the failure. */
  private void failed(
      InstanceId last, String why, Throwable cause, long maxPause, Snapshots.Writing then) {
    long pause = Math.min(maxPause, FIRST_PAUSE_SECONDS << Math.min(failures, Integer.SIZE));
    failures++;
    failure = why;
    failedNanos = context.clock().nanos();
    pauseNanos = TimeUnit.SECONDS.toNanos(pause);
    String line = "the snapshot as of instance " + last + " failed, the node continues: " + why
        + ". The log is kept and grows until a snapshot succeeds; the next one is tried in " + pause
        + " s";
    if (cause == null) {
      context.log().warn(line);
    } else {
      context.log().warn(line + ". Correct the snapshot code of the state machine", cause);
    }
    then.failed(why, cause);
  }

  /** The reason why a snapshot that is due does not exist. */
  public Optional<String> problem() {
    long seconds = TimeUnit.NANOSECONDS.toSeconds(context.clock().nanos() - takenNanos);
    if (running && seconds >= LONG_SECONDS) {
      return Optional.of("a snapshot has been in progress for " + seconds + " s; the log is kept");
    }
    return lastFailure();
  }

  /** Empty unless the last snapshot has failed. */
  public Optional<String> lastFailure() {
    return failures == 0 ? Optional.empty() : Optional.of(
        "the last snapshot failed (" + failures + " in a row): " + failure + "; the log is kept");
  }

  /** One snapshot, starting with its checkpoint. */
  private final class Attempt implements Snapshots.Writing {
    private final InstanceId last;
    private final SnapshotContent content;
    private final long bytesBefore;
    private final long checkpoint;
    private final Snapshots.Writing then;

    Attempt(
        InstanceId last, SnapshotContent content, long bytesBefore, long checkpoint,
        Snapshots.Writing then) {
      this.last = last;
      this.content = content;
      this.bytesBefore = bytesBefore;
      this.checkpoint = checkpoint;
      this.then = then;
    }

    @Override
    public void written(SnapshotInfo info) {
      release(content);
      failures = 0;
      snapshotSource.taken(last);
      context.effects().afterSync(() -> {
        running = false;
        dropBefore(checkpoint);
      });
      then.written(info);
    }

    @Override
    public void failed(String why, Throwable cause) {
      release(content);
      running = false;
      bytes += bytesBefore;
      SnapshotPolicy.this.failed(last, why, cause,
          checkpoint == NO_CHECKPOINT ? MAX_PAUSE_FOR_SPACE_SECONDS : MAX_PAUSE_SECONDS, then);
    }
  }

  /** A snapshot of a peer has replaced everything before it. */
  public void installed() {
    bytes = 0;
    long own = checkpoint();
    context.effects().afterSync(() -> dropBefore(own));
  }

  /** Records that no snapshot replaces, such as the votes of an auxiliary, may be deleted. */
  public void compact() {
    if (!running && snapshotSource.quiet() && isSaved()) {
      takenNanos = context.clock().nanos();
      installed();
    } else {
      take(Snapshots.Writing.NOBODY);
    }
  }

  private long checkpoint() {
    startedShort = false;
    context.effects().persist(snapshotSource.checkpoint());
    snapshotSource.checkpointed();
    return ++checkpoints;
  }

  /**
   * Does nothing if there is a later checkpoint: that one or its snapshot may not be on disk yet,
   * and its own call will follow.
   */
  private void dropBefore(long checkpoint) {
    if (checkpoint == checkpoints) {
      context.effects().dropBeforeCheckpoint();
    }
  }
}
