package io.synod.replication;

import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.timing.TimerKind;
import io.synod.replication.machine.MachineReports;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Lets the replicas take their snapshots one after the other. The leader is the last one, so that
 * it hands over at most once, to a replica that is done. Loop thread only.
 */
public final class SnapshotTurns {
  /** Enough for the replica before to say that it has begun. */
  private static final long STEP_NANOS = 5 * MachineReports.LOOK_NANOS / 2;

  private final NodeContext context;
  private final MachineReports reports;
  private final Supplier<Collection<NodeId>> replicas;
  private final Supplier<Optional<NodeId>> leader;
  /** Since when a snapshot has been due, and no peer has been known to take one. */
  private OptionalLong freeSince = OptionalLong.empty();
  private boolean hasTimer;

  SnapshotTurns(NodeContext context, MachineReports reports,
      Supplier<Collection<NodeId>> replicas, Supplier<Optional<NodeId>> leader) {
    this.context = context;
    this.reports = reports;
    this.replicas = replicas;
    this.leader = leader;
  }

  /**
   * Whether a snapshot that is due may begin.
   *
   * @param overdue 1 if it has just become due, 2 after twice that log or time, and so on
   */
  public boolean mayBegin(long overdue) {
    long now = context.clock().nanos();
    if (freeSince.isEmpty() || reports.isPeerTakingSnapshot()) {
      freeSince = OptionalLong.of(now);
    }
    int rank = rank();
    if (overdue >= 2 + rank
        || now - freeSince.getAsLong() >= rank * STEP_NANOS && !reports.isPeerTakingSnapshot()) {
      return true;
    } else if (!hasTimer) { // an idle group has no other turns
      hasTimer = true;
      TimerKind.DEADLINE.after(context.timers(), STEP_NANOS, () -> hasTimer = false);
    }
    return false;
  }

  private int rank() {
    Optional<NodeId> last = leader.get();
    return Math.max(0, replicas.get().stream()
        .sorted(Comparator.comparing((NodeId id) -> last.equals(Optional.of(id)))
            .thenComparing(Comparator.naturalOrder()))
        .toList().indexOf(context.self()));
  }

  /** A snapshot of this replica has begun or ended. */
  public void takesSnapshot(boolean now) {
    freeSince = OptionalLong.empty();
    reports.takesSnapshot(now);
  }
}
