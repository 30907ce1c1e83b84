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
import io.synod.replication.SnapshotReason.Log;
import io.synod.replication.SnapshotState.Failed;
import io.synod.replication.SnapshotState.Running;
import io.synod.replication.apply.MachineSnapshots;
import io.synod.replication.apply.UserCode;
import io.synod.replication.limits.ReplicationSettings;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Takes a snapshot when there is a {@link SnapshotReason}. First it persists a checkpoint of all
 * that is not in the snapshot. Once the snapshot is complete, all records before the checkpoint may
 * be deleted. After a failure the log is kept, and the next attempts follow with a growing
 * back-off.
 */
public final class SnapshotPolicy {
  /** A snapshot that stops the state machine for no longer is not worth a line in the log. */
  public static final long UNNOTICED_MILLIS = 20;

  private static final long FIRST_PAUSE_SECONDS = 5;
  /** Divides the back-off while peers cannot catch up, because writes may wait for them. */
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
  /** The two method references are made once, because each turn uses them. */
  private final LongPredicate isOwnTurn;
  private final Consumer<SnapshotReason> begin = this::begin;
  private Log every;
  private long bytes;
  /** The time that the state machine has needed for the log since the last snapshot. */
  private long replayNanos;
  /** The time that the last snapshot took, and all attempts since. */
  private long costNanos;
  private long takenNanos;
  private long advancedNanos;
  /** The deletions before the last snapshot, or before the last look at the size of the state. */
  private long knownDeletions;
  private long checkpoints;
  private long longestPauseMillis = UNNOTICED_MILLIS;
  /** See {@link SnapshotReason#LEFTOVERS}. */
  private boolean hasLeftovers;
  private SnapshotState state = new SnapshotState.Idle();

  /** The node, as this policy uses it. */
  public interface SnapshotSource {
    /** Whether the state machine will reach the {@link #position} without further ado. */
    boolean quiet();

    /** The last decision. */
    InstanceId position();

    InstanceId applied();

    /** As {@link SnapshotTurns#mayBegin}. */
    default boolean isOwnTurn(long overdue) {
      return true;
    }

    default void takesSnapshot(boolean now) {}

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

    /** As {@link MachineSnapshots#capture}, at the present position. */
    void capture(boolean isWritten, MachineSnapshots.Capture then);

    void release(SnapshotContent content);

    void taken(InstanceId last);
  }

  public SnapshotPolicy(NodeContext context, Snapshots snapshots, SnapshotSource snapshotSource) {
    this.context = context;
    this.snapshots = snapshots;
    this.snapshotSource = snapshotSource;
    this.isOwnTurn = snapshotSource::isOwnTurn;
    this.leastGain = LEAST_GAIN.in(context.settings());
    this.everyBytes = context.settings().get(ReplicationSettings.SNAPSHOT_EVERY_BYTES);
    this.every = new Log(everyBytes, context.settings().nanos(ReplicationSettings.SNAPSHOT_EVERY),
        context.settings().nanos(ReplicationSettings.SNAPSHOT_EVERY_REPLAY));
    this.takenNanos = context.clock().nanos();
    this.advancedNanos = takenNanos;
    this.hasLeftovers = snapshots.logDiskSpace() == 0 && snapshots.refusalReason(0).isEmpty();
  }

  /** The journal has grown by a value of the log, or by a record of a plugin. */
  public void applied(int size) {
    Invariant.atLeast(size, 0, "the size of a record");
    bytes += size;
  }

  /** The state machine has needed {@code nanos} for a value of the log. */
  public void spent(long nanos) {
    Invariant.atLeast(nanos, 0, "the time of the state machine");
    replayNanos += nanos;
  }

  /** The size of the values applied since the last snapshot. */
  public long bytes() {
    return bytes;
  }

  public void endOfTurn() {
    if (!mayBegin()) {
      return;
    }
    long now = context.clock().nanos();
    boolean backsOff = state instanceof Failed last
        && now - last.atNanos() < last.pauseNanos() / (snapshotSource.hasGap() ? HURRY : 1);
    // A snapshot is known by its instance, so an idle log needs one more for the next snapshot.
    if (!backsOff && snapshots.keepsDeletedFiles() && isSaved()
        && now - advancedNanos >= Durations.COSTLY_RESEND) {
      advancedNanos = now;
      snapshotSource.advanceLog();
    }
    SnapshotReason.of(facts(now, backsOff), isOwnTurn).ifPresent(begin);
  }

  public boolean isRunning() {
    return state instanceof Running;
  }

  private boolean mayBegin() {
    return !isRunning() && snapshotSource.quiet();
  }

  private SnapshotReason.Facts facts(long now, boolean backsOff) {
    long size = Math.max(everyBytes, usualGain(snapshots.rewrittenBytes()));
    if (size != every.bytes()) {
      every = new Log(size, every.ageNanos(), every.replayNanos());
    }
    boolean hasDeletions = snapshotSource.deletions() != knownDeletions
        && now - takenNanos >= TimeUnit.SECONDS.toNanos(FIRST_PAUSE_SECONDS);
    return new SnapshotReason.Facts(new Log(bytes, now - takenNanos, replayNanos),
        every, backsOff ? Long.MAX_VALUE : maxLogBytes(),
        costNanos, snapshots.keepsDeletedFiles() && !isSaved(), snapshotSource.hasGap(),
        hasLeftovers, hasDeletions, backsOff);
  }

  private void begin(SnapshotReason reason) {
    if (reason == SnapshotReason.DELETIONS) {
      takeSmaller();
    } else if (reason == SnapshotReason.REPLACED_FILES && snapshots.isDiskFull()) {
      // A checkpoint makes the journal allocate, and the replaced files may have taken that room.
      // The journal stays whole, as after a crash between a snapshot and its checkpoint's fsync.
      withoutCheckpoint().write();
    } else {
      compact();
    }
  }

  /** Without room for the size of the last snapshot, measures first: a failure costs space. */
  private void takeSmaller() {
    knownDeletions = snapshotSource.deletions();
    if (snapshots.refusalReason(snapshots.rewrittenBytes()).isEmpty()) {
      take(Snapshots.Writing.NOBODY);
    } else {
      withoutCheckpoint().measure();
    }
  }

  private Attempt withoutCheckpoint() {
    takenNanos = context.clock().nanos();
    return new Attempt(snapshotSource.position(), 0, NO_CHECKPOINT, Snapshots.Writing.NOBODY);
  }

  private boolean isSaved() {
    return snapshots.newest().map(SnapshotInfo::last).orElse(InstanceId.NONE)
        .equals(snapshotSource.position());
  }

  /** What heap and disk can hold. A quarter of the memory is left for the time of the snapshot. */
  private long maxLogBytes() {
    long floor = (long) (leastGain * Math.max(LEAST_SHARE, snapshots.logShare()));
    long onDisk = Math.max(snapshots.logDiskSpace(), leastGain(floor, snapshots.rewrittenBytes()));
    long inMemory = snapshots.archive() == LogArchive.NONE
        ? snapshots.logMemory() / 4 * 3 : Long.MAX_VALUE;
    return Math.min(inMemory, onDisk);
  }

  /** The bytes that must be freed to be worth writing a state of that size to a disk again. */
  public static long leastGain(long stateBytes) {
    return leastGain(LEAST_GAIN.real(), stateBytes);
  }

  private static long leastGain(long floor, long stateBytes) {
    return Math.max(floor, stateBytes / LEAST_GAIN_PART);
  }

  /**
   * The bytes that a snapshot must free while the disk has space. It is more than
   * {@link #leastGain(long)} for a large state.
   */
  public static long usualGain(long stateBytes) {
    return stateBytes / PART;
  }

  /** Takes a snapshot now; false if another one is running or decisions are held back. */
  public boolean take(Snapshots.Writing then) {
    return take(snapshots.rewrittenBytes(), then);
  }

  private boolean take(long expectedBytes, Snapshots.Writing then) {
    if (!mayBegin()) {
      return false;
    }
    InstanceId last = snapshotSource.position();
    Optional<String> refusalReason = snapshots.refusalReason(expectedBytes);
    if (refusalReason.isPresent()) {
      failed(last, refusalReason.get(), null, MAX_PAUSE_FOR_SPACE_SECONDS, then);
      return true;
    }
    takenNanos = context.clock().nanos();
    Attempt attempt = new Attempt(last, bytes, checkpoint(), then);
    bytes = 0;
    attempt.write();
    return true;
  }

  private void notePause(long nanos) {
    long millis = TimeUnit.NANOSECONDS.toMillis(nanos);
    if (millis > longestPauseMillis) {
      longestPauseMillis = millis;
      context.log().info("a snapshot paused the state machine for " + millis
          + " ms, the longest so far");
    }
  }

  /** {@code cause} is null if user code did not cause the failure. */
  private void failed(
      InstanceId last, String why, Throwable cause, long maxPause, Snapshots.Writing then) {
    int before = state.failure().map(Failed::count).orElse(0);
    long pause = Math.min(maxPause, FIRST_PAUSE_SECONDS << Math.min(before, Integer.SIZE));
    state = new Failed(before + 1, why, context.clock().nanos(), TimeUnit.SECONDS.toNanos(pause));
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
    if (state instanceof Running && seconds >= LONG_SECONDS) {
      return Optional.of("a snapshot has been in progress for " + seconds + " s; the log is kept");
    }
    return lastFailure();
  }

  /** Empty unless the last snapshot has failed. */
  public Optional<String> lastFailure() {
    return state.failure().map(last -> "the last snapshot failed (" + last.count() + " in a row): "
        + last.why() + "; the log is kept");
  }

  /**
   * One snapshot. Its checkpoint is persisted at once, and the state machine gives its view when it
   * has applied the log up to there.
   */
  private final class Attempt implements MachineSnapshots.Capture, Snapshots.Writing {
    private final InstanceId last;
    private final long bytesBefore;
    private final long checkpoint;
    private final Snapshots.Writing then;
    private Consumer<SnapshotContent> use;
    private SnapshotContent content;
    private long replayBefore;
    /** When the capture began. Until then the state machine worked on the log, which is no cost. */
    private long beganNanos;

    Attempt(InstanceId last, long bytesBefore, long checkpoint, Snapshots.Writing then) {
      this.last = last;
      this.bytesBefore = bytesBefore;
      this.checkpoint = checkpoint;
      this.then = then;
    }

    void write() {
      begin(true, view -> {
        knownDeletions = snapshotSource.deletions();
        replayBefore = replayNanos;
        replayNanos = 0;
        snapshots.write(last, view, this);
      });
    }

    /** Measures the state, and then takes a snapshot if one of that size fits. */
    void measure() {
      begin(false, view -> {
        ContentSize size = new ContentSize(view);
        snapshots.hash(size, unused -> {
          end();
          take(size.bytes(), then);
        }, thrown -> giveUp(UserCode.threw("writeTo()", thrown), thrown, MAX_PAUSE_SECONDS));
      });
    }

    private void begin(boolean isWritten, Consumer<SnapshotContent> ofView) {
      Invariant.check(!(state instanceof Running), "snapshot %s begins in state %s", last, state);
      use = ofView;
      state = new Running(state);
      snapshotSource.capture(isWritten, this);
    }

    @Override
    public void queued() {
      snapshotSource.takesSnapshot(true);
    }

    @Override
    public void captured(SnapshotContent view, long usedNanos) {
      content = view;
      beganNanos = context.clock().nanos() - usedNanos;
      notePause(usedNanos);
      use.accept(view);
    }

    /** The snapshot of the peer serves the checkpoint as well. */
    @Override
    public void outdated() {
      snapshotSource.takesSnapshot(false);
      endAfterSync(snapshotSource.applied().before(last) ? NO_CHECKPOINT : checkpoint);
      then.failed("a snapshot of a peer has replaced the state", null);
    }

    @Override
    public void written(SnapshotInfo info) {
      costNanos = context.clock().nanos() - beganNanos;
      snapshotSource.release(content);
      snapshotSource.takesSnapshot(false);
      state = new Running(new SnapshotState.Idle());
      snapshotSource.taken(last);
      endAfterSync(checkpoint);
      then.written(info);
    }

    private void endAfterSync(long served) {
      context.effects().afterSync(() -> {
        stopRunning();
        dropBefore(served);
      });
    }

    private void stopRunning() {
      Invariant.check(state instanceof Running, "snapshot %s ends in state %s", last, state);
      state = ((Running) state).after();
    }

    @Override
    public void failed(Throwable thrown, long usedNanos) {
      beganNanos = context.clock().nanos() - usedNanos;
      giveUp(UserCode.threw("snapshot()", thrown), thrown, MAX_PAUSE_SECONDS);
    }

    @Override
    public void failed(String why, Throwable cause) {
      giveUp(why, cause,
          checkpoint == NO_CHECKPOINT ? MAX_PAUSE_FOR_SPACE_SECONDS : MAX_PAUSE_SECONDS);
    }

    private void giveUp(String why, Throwable cause, long maxPause) {
      end();
      bytes += bytesBefore;
      replayNanos += replayBefore;
      SnapshotPolicy.this.failed(last, why, cause, maxPause, then);
    }

    private void end() {
      costNanos += context.clock().nanos() - beganNanos;
      stopRunning();
      snapshotSource.takesSnapshot(false);
      if (content != null) {
        snapshotSource.release(content);
      }
    }
  }

  /** A snapshot of a peer has replaced everything before it. */
  public void installed() {
    bytes = 0;
    replayNanos = 0;
    long own = checkpoint();
    context.effects().afterSync(() -> dropBefore(own));
  }

  /**
   * A snapshot of a peer is installed, but ends before the last decision. The journal must keep
   * what follows it, so only the next snapshot frees anything.
   */
  public void installedBehind() {
    hasLeftovers = true;
  }

  /** Whether {@link #compact} would persist a checkpoint at once. */
  public boolean mayCompact() {
    return needsNoSnapshot()
        || mayBegin() && snapshots.refusalReason(snapshots.rewrittenBytes()).isEmpty();
  }

  private boolean needsNoSnapshot() {
    return !isRunning() && isSaved();
  }

  /** Records that no snapshot replaces, such as the votes of an auxiliary, may be deleted. */
  public void compact() {
    if (needsNoSnapshot()) {
      takenNanos = context.clock().nanos();
      installed();
    } else {
      take(Snapshots.Writing.NOBODY);
    }
  }

  private long checkpoint() {
    hasLeftovers = false;
    context.effects().persist(snapshotSource.checkpoint());
    snapshotSource.checkpointed();
    return ++checkpoints;
  }

  /**
   * Does nothing if there is a later checkpoint: that one or its snapshot may not be on disk yet,
   * and its own call will follow.
   */
  private void dropBefore(long checkpoint) {
    Invariant.atLeast(checkpoints, checkpoint, "the number of checkpoints");
    if (checkpoint == checkpoints) {
      context.effects().dropBeforeCheckpoint();
    }
  }
}
