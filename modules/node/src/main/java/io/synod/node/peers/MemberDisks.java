package io.synod.node.peers;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.membership.DiskState;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.node.finding.Finding;
import io.synod.peers.liveness.FailureDetector;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Knows the state of the members' disks, and which have no space for more commands. Commands need
 * space at the leader and at a write quorum; a leader without space transfers leadership to another
 * member. So does a leader whose disk does not answer. Loop thread only.
 */
public final class MemberDisks {
  /** A disk can be slow for a moment, and a new leader costs a moment, too. */
  private static final long HANGS_NANOS = Duration.ofSeconds(5).toNanos();

  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final Function<Configuration, QuorumSystem> quorums;
  private final WeakLeaderElection election;
  private final TotalOrderBroadcast broadcast;
  private final Notices notices;
  private final FailureDetector detector;
  private final OwnSpace space;
  private Optional<String> clusterFull = Optional.empty();
  private DiskState state = DiskState.GOOD;
  private long changedAt;

  MemberDisks(NodeContext context, ConfigurationSource configurations,
      Function<Configuration, QuorumSystem> quorums, WeakLeaderElection election,
      TotalOrderBroadcast broadcast, Notices notices, FailureDetector detector, OwnSpace space) {
    this.context = context;
    this.space = space;
    this.configurations = configurations;
    this.quorums = quorums;
    this.election = election;
    this.broadcast = broadcast;
    this.notices = notices;
    this.detector = detector;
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

  /** Also if it has said so long ago: a replica in a host repeats no notice while it sleeps. */
  public boolean wasLastFull(NodeId id) {
    return id.equals(context.self()) ? isFull() : notices.wasLastFull(id);
  }

  public void endOfTurn() {
    DiskState now = space.disk();
    if (state != now) {
      state = now;
      changedAt = context.clock().nanos();
      notices.tell();
      check();
    }
  }

  /** Called every second, and after each change. */
  public void check() {
    Configuration active = configurations.activeConfiguration();
    if (state == DiskState.SLOW && context.clock().nanos() - changedAt >= HANGS_NANOS) {
      leave(active);
    }
    TreeSet<NodeId> without = new TreeSet<>(active.acceptors());
    without.removeIf(id -> of(id) != DiskState.FULL);
    if (without.isEmpty()) {
      refuse(Optional.empty());
      return;
    }
    TreeSet<NodeId> others = new TreeSet<>(active.acceptors());
    others.removeAll(without);
    boolean enough = quorums.apply(active).isWriteQuorum(others);
    if (isFull() && enough) {
      transferToOneOf(others, active);
    }
    boolean refuses = !enough || election.leader().filter(without::contains).isPresent();
    refuse(refuses ? Optional.of("the disks of these members are almost full: " + without
        + "; free some space there") : Optional.empty());
  }

  private void refuse(Optional<String> why) {
    clusterFull = why;
    space.refusedByCluster(why);
  }

  /**
   * Other acceptors cannot replace the disk of the leader: each new ballot needs its promise on
   * disk, which in the classic mode means each instance.
   */
  private void leave(Configuration active) {
    TreeSet<NodeId> others = new TreeSet<>(active.learners());
    others.removeIf(id -> of(id) != DiskState.GOOD);
    transferToOneOf(others, active);
  }

  /** Also if this node is only elected: without its disk it cannot end phase 1. */
  private void transferToOneOf(Set<NodeId> others, Configuration active) {
    if (election.leader().equals(Optional.of(context.self()))) {
      others.stream().filter(id -> active.mayLead(id) && detector.hears(id))
          .max(Comparator.comparing(id -> broadcast.progressOf(id)
              .map(NodeProgress::decided).orElse(InstanceId.NONE)))
          .ifPresent(successor -> {
            context.log().info("passing the leadership to " + successor + ", because the disk of"
                + " this node is " + (isFull() ? "almost full" : "slow"));
            election.transferTo(successor);
          });
    }
  }
}
