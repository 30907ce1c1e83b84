package io.synod.node.peers;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.effect.Snapshots;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.membership.DiskState;
import io.synod.api.message.BroadcastMessage.Decisions;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Value;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.node.finding.Finding;
import io.synod.peers.fitness.MemberFacts;
import io.synod.peers.liveness.FailureDetector;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Knows the state of the members' disks, and which have no space for more commands. Commands need
 * space at the leader and at a write quorum. So a follower may get more log than it has room for.
 * It treats that as lost, which is always safe, and catches up later. Loop thread only.
 */
public final class MemberDisks {
  /** A disk can be slow for a moment, and a new leader costs a moment, too. */
  private static final long HANGS_NANOS = Duration.ofSeconds(5).toNanos();

  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final Function<Configuration, QuorumSystem> quorums;
  private final WeakLeaderElection election;
  private final LocalAcceptor acceptor;
  private final TotalOrderBroadcast broadcast;
  private final Snapshots snapshots;
  private final FailureDetector detector;
  private final Notices notices;
  private final OwnSpace space;
  private final Function<NodeId, MemberFacts.Disk> ofHost;
  private Optional<String> clusterFull = Optional.empty();
  private DiskState state = DiskState.GOOD;
  private long changedAt;
  /** How far the log was decided when a decision last found no room. */
  private InstanceId missed = InstanceId.NONE;

  MemberDisks(ProtocolStack layers, FailureDetector detector, Notices notices, OwnSpace space,
      Function<NodeId, MemberFacts.Disk> ofHost) {
    this.ofHost = ofHost;
    this.context = layers.context();
    this.space = space;
    this.configurations = layers.configurations();
    this.quorums = layers.quorums();
    this.election = layers.election();
    this.acceptor = layers.acceptor();
    this.broadcast = layers.broadcast();
    this.snapshots = layers.snapshots();
    this.detector = detector;
    this.notices = notices;
  }

  /** Whether this node may vote for those values. It always may if the cluster needs its vote. */
  public boolean mayVote(Accept accept) {
    long bytes = 0;
    for (Value value : accept.values()) {
      bytes += value.size();
    }
    boolean isAfterGap = accept.first().minus(broadcast.decided()) > 1
        && acceptor.vote(accept.first().plus(-1)) == null;
    return accept.ballot().proposer().equals(context.self()) || space.takeForLog(bytes, isAfterGap)
        || acceptor.currentBallot().filter(stored -> stored.ballot().equals(accept.ballot())
            && othersSuffice(stored.configuration())).isEmpty();
  }

  private boolean othersSuffice(Configuration configuration) {
    TreeSet<NodeId> others = new TreeSet<>(configuration.acceptors());
    others.removeIf(id -> id.equals(context.self()) || of(id) == DiskState.FULL
        || !detector.isAlive(id) || detector.isDown(id) || notices.withoutVote(id));
    return quorums.apply(configuration).isWriteQuorum(others);
  }

  /** The first of those decisions for which there is room. A leader needs all of them. */
  public Optional<Decisions> fitting(Decisions all) {
    if (election.leader().equals(Optional.of(context.self()))) {
      return Optional.of(all);
    }
    List<Value> values = all.values();
    for (int i = 0; i < values.size(); i++) {
      InstanceId instance = all.first().plus(i);
      if (broadcast.decided().before(instance) && !space.takeForLog(values.get(i).size(), false)
          && !freesFiles(instance)) {
        missed = InstanceId.max(instance, all.decided());
        return i == 0 ? Optional.empty() : Optional.of(
            new Decisions(all.ballot(), all.first(), values.subList(0, i), all.decided()));
      }
    }
    return Optional.of(all);
  }

  /** A snapshot is known by its instance, so the one that frees replaced files needs another. */
  private boolean freesFiles(InstanceId instance) {
    return snapshots.keepsDeletedFiles()
        && snapshots.newest().filter(newest -> newest.last().next().equals(instance)).isPresent();
  }

  /** Why this node rejects commands for lack of space. */
  public Optional<Finding> problem() {
    if (broadcast.decided().before(missed)) {
      return Optional.of(missedLog());
    }
    Optional<String> own = !isFull() ? space.fullHeap() : Optional.of("the disk of "
        + context.self()
        + " is almost full; free some space there, or enlarge the file system");
    return clusterFull.map(why -> rejecting(Finding.Kind.CLUSTER_FULL, why))
        .or(() -> own.map(why -> rejecting(Finding.Kind.NO_SPACE, why)));
  }

  private Finding missedLog() {
    return isFull() ? new Finding(Finding.Kind.NO_SPACE, "this node rejects writes, and has"
        + " stopped following the log: the disk of " + context.self() + " is almost full; free"
        + " some space there, or enlarge the file system. It then catches up by itself")
        : new Finding(Finding.Kind.BEHIND, "this node catches up, because its disk had no room for"
            + " the log. If this lasts, free some space there");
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

  /**
   * The state of a member's disk for {@link MemberFacts}, which also counts how long it has been
   * slow, and what the hosts know.
   */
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

  /** Whether the last notice, however old, said "full": a quiescent replica repeats no notice. */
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
