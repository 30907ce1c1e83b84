package io.synod.serving.space;

import io.synod.api.effect.EventLog;
import io.synod.api.model.NodeId;
import io.synod.replication.SnapshotPolicy;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Decides whether the disk of a node has space for more commands. The last part of the disk is kept
 * for the node's own records: the space that the journal allocates at once, and 16 MB or an eighth
 * of a small file system. So the node continues and serves reads until there is space again. May be
 * used on any thread. It reads the free space at most four times a second, and counts the commands
 * accepted since.
 */
public final class DiskSpace {
  private static final long RESERVE = 16L << 20;
  private static final long RESERVE_FOR_STATE = 2L << 30;
  private static final int PART = 8;
  /** In multiples of the reserve. */
  private static final int SHORT = 2;
  /** The log, as much again in the next snapshot, and what is decided while that is written. */
  private static final int COPIES_OF_LOG = 3;
  private static final long LITTLE_LOG = 1L << 20;
  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final NodeId self;
  private final LongSupplier nanos;
  private final EventLog log;
  private final LongSupplier free;
  private final long growth;
  private final long reserve;
  private final Reading reading;
  /** The reason why the cluster accepts no commands, if it does not. */
  private volatile Optional<String> refusedByCluster = Optional.empty();
  /** Bytes of log from other nodes since the disk is full. Loop thread only. */
  private long logWhileFull;

  /** What is known about the disk. The replicas of a host share it. */
  private static final class Reading {
    final AtomicLong lookedAt = new AtomicLong();
    /** Bytes of commands accepted since the last reading, and between the two last readings. */
    final AtomicLong accepted = new AtomicLong();
    volatile long acceptedBefore;
    /** Bytes of commands that free space, since the last reading. */
    final AtomicLong fromReserve = new AtomicLong();
    /** Bytes of log from other nodes, since the last reading. */
    final AtomicLong ofLog = new AtomicLong();
    volatile long left = Long.MAX_VALUE;
    volatile boolean full;
  }

  /**
   * A file system of {@code total} bytes.
   *
   * @param growth the bytes that the journal allocates at once
   * @param stateOnDisk keeps more in reserve, because a database needs space to compact its files
   */
  public record Size(long total, long growth, boolean stateOnDisk) {}

  public DiskSpace(NodeId self, Size size, LongSupplier free, LongSupplier nanos, EventLog log) {
    this.self = self;
    this.free = free;
    this.nanos = nanos;
    this.log = log;
    this.growth = size.growth;
    this.reserve =
        growth + Math.min(size.stateOnDisk ? RESERVE_FOR_STATE : RESERVE, size.total / PART);
    this.reading = new Reading();
    reading.lookedAt.set(nanos.getAsLong() - CHECK_NANOS);
  }

  /** For a replica on the disk of that host. The commands of all its replicas count together. */
  public DiskSpace(NodeId self, DiskSpace host) {
    this.self = self;
    this.free = host.free;
    this.nanos = host.nanos;
    this.log = host.log;
    this.growth = host.growth;
    this.reserve = host.reserve;
    this.reading = host.reading;
  }

  public static DiskSpace unlimited(NodeId self) {
    return new DiskSpace(self, new Size(0, 0, false), () -> Long.MAX_VALUE, () -> 0, EventLog.NONE);
  }

  public NodeId node() {
    return self;
  }

  /** The disk counts as full when fewer bytes are free. */
  public long reserve() {
    return reserve;
  }

  /** Why this disk has no space for any command. */
  Optional<String> shortage() {
    return isFull() ? Optional.of(almostFull()) : Optional.empty();
  }

  private String almostFull() {
    return "the disk of " + self + " is almost full; free some space there"
        + (reading.left > floor() ? ", or delete data" : "");
  }

  /** Whether the free space is less than the node keeps for its own records. */
  public boolean isFull() {
    return isFull(nanos.getAsLong());
  }

  private boolean isFull(long now) {
    long last = reading.lookedAt.get();
    if (now - last >= CHECK_NANOS && reading.lookedAt.compareAndSet(last, now)) {
      check();
    }
    return reading.full;
  }

  /** As {@link #isFull()} at the last reading, for those who ask at each command. */
  public boolean wasFull() {
    return reading.full;
  }

  private void check() {
    reading.acceptedBefore = reading.accepted.getAndSet(0);
    reading.fromReserve.set(0);
    reading.ofLog.set(0);
    reading.left = free.getAsLong();
    boolean now = reading.left < reserve;
    if (now && !reading.full) {
      log.warn("the disk is almost full (" + reading.left + " bytes free): the node rejects"
          + " writes until " + reserve + " bytes are free, and still serves reads. Free some"
          + " space");
    } else if (!now && reading.full) {
      log.info("the disk has free space again: the node accepts writes");
    }
    reading.full = now;
  }

  /**
   * The reason why a command of this size is not accepted now. If empty, the command is accepted
   * and its bytes are counted.
   */
  Optional<String> refusal(long bytes, long now) {
    if (!isFull(now) && refusedByCluster.isPresent()) {
      return refusedByCluster;
    }
    // One command always fits: otherwise a disk could refuse writes for ever without being full.
    long unwritten = reading.acceptedBefore + reading.accepted.get();
    if (reading.full || unwritten > 0 && reading.left - reserve < unwritten + bytes) {
      return Optional.of(almostFull());
    }
    reading.accepted.addAndGet(bytes);
    return Optional.empty();
  }

  /** Whether commands that free space may write so many bytes. If so, they are counted. */
  public boolean takeFromReserve(long bytes) {
    boolean fits = reading.left - floor() >= reading.fromReserve.get() + bytes;
    if (fits) {
      reading.fromReserve.addAndGet(bytes);
    }
    return fits;
  }

  /**
   * Whether a follower has room for so many bytes of the log. If so, they are counted. The log may
   * use a quarter of the reserve. The rest is for the snapshot and the compactions that free space.
   * A full disk always takes a little, so that a quiet cluster leaves no follower behind.
   *
   * @param isAfterGap no snapshot frees them until the gap is filled, so they need ample room
   */
  public boolean takeForLog(long bytes, boolean isAfterGap) {
    if (isAfterGap && reading.left < SHORT * reserve) {
      return false;
    }
    long part = (reserve - growth) / 4;
    long room = reading.left - (reserve - part);
    long taken = reading.ofLog.get();
    // The first value is taken at any size, because a large one might otherwise never fit.
    boolean fits = room >= 0 && (taken == 0 || taken + bytes <= room / COPIES_OF_LOG)
        || reading.full && logWhileFull + bytes <= Math.min(LITTLE_LOG, part / 4);
    if (fits) {
      reading.ofLog.addAndGet(bytes);
      logWhileFull = reading.full ? logWhileFull + bytes : 0;
    }
    return fits;
  }

  /**
   * Sets the reason why the cluster accepts no commands, such as the full disk of another member.
   */
  public void refusedByCluster(Optional<String> why) {
    refusedByCluster = why;
  }

  /** How long the log may become before a snapshot replaces it and the one of this size. */
  public long forLog(long snapshotBytes) {
    return isFull() ? 0 : Math.max(0, (reading.left - reserve - snapshotBytes) / COPIES_OF_LOG);
  }

  /** The free bytes beyond the reserve. */
  public long room() {
    return isFull() ? 0 : reading.left - reserve;
  }

  /** What a database may write so that the journal and a snapshot still fit. Reads the space. */
  public long forCompaction() {
    return Math.max(0, free.getAsLong() - floor());
  }

  /** The part of the reserve that is not even used to free space. */
  private long floor() {
    return growth + (reserve - growth) / PART;
  }

  /** Whether what the node does not need should go, before the disk is full. Reads the space. */
  public boolean isShort() {
    return free.getAsLong() < SHORT * reserve;
  }

  /** Whether registers should rewrite their journal now: space is short, and the copy fits. */
  public boolean isShortForRewrite(long outdatedBytes, long liveBytes) {
    return outdatedBytes >= Math.max(forLog(liveBytes), SnapshotPolicy.leastGain(liveBytes))
        && reading.left - liveBytes >= 2 * growth;
  }

  /**
   * The reason why a snapshot of this size must not be written, because the journal would have no
   * space.
   */
  public Optional<String> refusalReason(long bytes) {
    return refusalUnlessLeft(bytes, growth);
  }

  /**
   * The same for the next piece of a snapshot that is being written. Its checkpoint has just made
   * the journal allocate, so less must be left: giving up now would only lose that space. It
   * also fits after a compaction has used all its room, because only it frees the replaced files.
   */
  public Optional<String> refusalOfPiece(long bytes) {
    return refusalUnlessLeft(bytes, Math.min(growth / 4, (floor() - growth) / 2));
  }

  private Optional<String> refusalUnlessLeft(long bytes, long least) {
    long now = free.getAsLong();
    return now - bytes >= least ? Optional.empty() : Optional.of("the disk of " + self + " has "
        + now + " bytes free, which is too little for a snapshot; free some space there");
  }
}
