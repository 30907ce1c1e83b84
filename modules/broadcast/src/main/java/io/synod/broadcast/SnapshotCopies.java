package io.synod.broadcast;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Snapshots;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.storage.SnapshotInfo;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Keeps each snapshot that a peer is copying, and the log after it, when newer snapshots are taken.
 * Otherwise a copy that takes longer than the time between two snapshots would never end.
 */
final class SnapshotCopies {
  /** Long enough for a chunk on a slow link, and for the peer to restore the snapshot. */
  static final long SILENT_NANOS = Duration.ofMinutes(1).toNanos();

  /** The peer needs the log after {@code upTo}, and first the snapshot if that is present. */
  private record Copy(InstanceId upTo, Optional<SnapshotInfo> snapshot, long askedNanos) {}

  private final Clock clock;
  private final Snapshots snapshots;
  private final DecidedLog log;
  private final Map<NodeId, Copy> copies = new TreeMap<>();
  private Set<InstanceId> kept = new TreeSet<>();
  private InstanceId taken = InstanceId.NONE;

  SnapshotCopies(Clock clock, Snapshots snapshots, DecidedLog log) {
    this.clock = clock;
    this.snapshots = snapshots;
    this.log = log;
  }

  /** The snapshot that this peer is copying; otherwise the newest one. */
  Optional<SnapshotInfo> snapshotFor(NodeId peer) {
    return Optional.ofNullable(copies.get(peer)).flatMap(Copy::snapshot).or(snapshots::newest);
  }

  /** The peer has asked for a part of that snapshot. */
  void copies(NodeId peer, SnapshotInfo snapshot) {
    copies.put(peer, new Copy(snapshot.last(), Optional.of(snapshot), clock.nanos()));
    check();
  }

  /** The snapshot that the peer wanted does not exist any more. */
  void ended(NodeId peer) {
    copies.remove(peer);
    check();
  }

  /** The peer has everything up to that instance. */
  void reached(NodeId peer, InstanceId decided) {
    Copy copy = copies.get(peer);
    if (copy != null && !decided.before(copy.upTo())) {
      boolean advances = copy.snapshot().isPresent() || copy.upTo().before(decided);
      copies.put(peer,
          new Copy(decided, Optional.empty(), advances ? clock.nanos() : copy.askedNanos()));
      check();
    }
  }

  /** A new snapshot contains the log up to that instance. */
  void taken(InstanceId last) {
    taken = InstanceId.max(taken, last);
    check();
  }

  /** Lets go of everything that no peer needs. */
  void check() {
    copies.values().removeIf(copy -> !isWorthKeeping(copy));
    Set<InstanceId> copied = new TreeSet<>();
    InstanceId needless = taken;
    for (Copy copy : copies.values()) {
      copy.snapshot().ifPresent(snapshot -> copied.add(snapshot.last()));
      needless = copy.upTo().before(needless) ? copy.upTo() : needless;
    }
    snapshots.archive().keepAfter(needless);
    log.snapshotAt(InstanceId.max(needless, snapshots.archive().last()));
    if (!copied.equals(kept)) {
      kept = copied;
      snapshots.keep(copied);
    }
  }

  /**
   * If the log in memory up to the newest snapshot is larger than that snapshot, a new copy is
   * better. The node's own next snapshot has the first claim on the disk.
   */
  private boolean isWorthKeeping(Copy copy) {
    boolean onDisk = snapshots.archive().has(copy.upTo().next());
    if (clock.nanos() - copy.askedNanos() > SILENT_NANOS
        || !onDisk && copy.upTo().next().before(log.retained())) {
      return false;
    }
    if (!copy.upTo().before(taken)) {
      return copy.snapshot().isPresent() || copy.upTo().before(log.decided());
    }
    long newest = snapshots.newest().map(SnapshotInfo::length).orElse(0L);
    return (onDisk || log.bytesBetween(copy.upTo(), taken) <= newest)
        && (copy.snapshot().isEmpty() || snapshots.logDiskSpace() > 0);
  }
}
