package io.synod.node.peers;

import io.synod.api.election.WeakLeaderElection;
import io.synod.api.membership.DiskState;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.node.finding.Finding;
import io.synod.peers.fitness.MemberFacts;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Knows the state of the members' disks, and which have no space for more commands. Commands need
 * space at the leader and at a write quorum. Loop thread only.
 */
public final class MemberDisks {
  /** A disk can be slow for a moment, and a new leader costs a moment, too. */
  private static final long HANGS_NANOS = Duration.ofSeconds(5).toNanos();

  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final Function<Configuration, QuorumSystem> quorums;
  private final WeakLeaderElection election;
  private final Notices notices;
  private final OwnSpace space;
  private final Function<NodeId, MemberFacts.Disk> ofHost;
  private Optional<String> clusterFull = Optional.empty();
  private DiskState state = DiskState.GOOD;
  private long changedAt;

  MemberDisks(NodeContext context, ConfigurationSource configurations,
      Function<Configuration, QuorumSystem> quorums, WeakLeaderElection election,
      Notices notices, OwnSpace space, Function<NodeId, MemberFacts.Disk> ofHost) {
    this.ofHost = ofHost;
    this.context = context;
    this.space = space;
    this.configurations = configurations;
    this.quorums = quorums;
    this.election = election;
    this.notices = notices;
  }

  /** Why this node rejects commands for lack of space. */
  public Optional<Finding> problem() {
    Optional<String> own = !isFull() ? space.fullHeap() : Optional.of("the disk of "
        + context.self()
        + " is almost full; free some space there, or enlarge the file system");
    return clusterFull.map(why -> rejecting(Finding.Kind.CLUSTER_FULL, why))
        .or(() -> own.map(why -> rejecting(Finding.Kind.NO_SPACE, why)));
  }

  private static Finding rejecting(Finding.Kind kind, String why) {
    return new Finding(kind, "this node rejects writes, and still serves reads: " + why);
  }

  /** Whether the disk of this node is almost full. */
  public boolean isFull() {
    return state == DiskState.FULL;
  }

  /** The state of a member's disk, as far as this node knows it. */
  public DiskState of(NodeId id) {
    return id.equals(context.self()) ? state : notices.disk(id);
  }

  /** The same, with how long it has lasted, and with what the hosts know. */
  public MemberFacts.Disk factOf(NodeId id) {
    MemberFacts.Disk machine = ofHost.apply(id);
    if (machine == MemberFacts.Disk.HANGING
        || machine == MemberFacts.Disk.FULL && wasLastFull(id)) {
      return machine;
    }
    return switch (of(id)) {
      case GOOD -> MemberFacts.Disk.GOOD;
      case FULL -> MemberFacts.Disk.FULL;
      case SLOW -> context.clock().nanos()
          - (id.equals(context.self()) ? changedAt : notices.diskSince(id)) >= HANGS_NANOS
          ? MemberFacts.Disk.HANGING : MemberFacts.Disk.SLOW;
    };
  }

  /** Also if it has said so long ago: a replica in a host repeats no notice while it sleeps. */
  private boolean wasLastFull(NodeId id) {
    return id.equals(context.self()) ? isFull() : notices.wasLastFull(id);
  }

  /** Looks at the own disk; returns whether its state has changed. */
  public boolean update() {
    DiskState now = space.disk();
    if (state == now) {
      return false;
    }
    state = now;
    changedAt = context.clock().nanos();
    notices.tell();
    check();
    return true;
  }

  /** Called every second, and after each change. */
  public void check() {
    Configuration active = configurations.activeConfiguration();
    TreeSet<NodeId> without = new TreeSet<>(active.acceptors());
    without.removeIf(id -> of(id) != DiskState.FULL);
    if (without.isEmpty()) {
      refuse(Optional.empty());
      return;
    }
    TreeSet<NodeId> others = new TreeSet<>(active.acceptors());
    others.removeAll(without);
    boolean enough = quorums.apply(active).isWriteQuorum(others);
    boolean refuses = !enough || election.leader().filter(without::contains).isPresent();
    refuse(refuses ? Optional.of("the disks of these members are almost full: " + without
        + "; free some space there") : Optional.empty());
  }

  private void refuse(Optional<String> why) {
    clusterFull = why;
    space.refusedByCluster(why);
  }
}
