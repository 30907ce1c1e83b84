package io.synod.api.membership;

import io.synod.api.Internal;
import io.synod.api.MayGrow;
import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What one node knows about the members. Only the leader receives reports of all members.
 *
 * <p>Later releases may add components.
 *
 * @param active the highest era known to be active
 * @param configuration the configuration of the active era
 * @param latestDecided the last decided era, as far as this node knows
 * @param pending the configuration of {@code latestDecided} while it is not active yet
 * @param change a pending change, no matter which node received the request, and what it waits
 *     for
 * @param tolerance the further failures that the service survives, with the members that this node
 *     hears. While an era is pending, that of the weaker configuration. Empty at a node that is
 *     not in contact with the members, because it is an auxiliary or no member
 * @param roundTrips internal: what each replica has measured to the others, without their disks.
 *     Empty if the acceptors have no sites, and in hosts
 * @param authority internal: who decides the next era, also if the configuration leaves that to the
 *     nodes
 */
@MayGrow
public record MembershipStatus(
    Era active, Configuration configuration, Era latestDecided, Optional<Configuration> pending,
    Optional<String> change, List<MemberStatus> memberStatuses,
    Optional<ChangePlan.FaultTolerance> tolerance,
    @Internal SortedMap<NodeId, SortedMap<NodeId, Duration>> roundTrips,
    @Internal Authority authority) {
  /**
   * Copies the list and the outer map.
   *
   * @hidden
   */
  @Internal
  public MembershipStatus {
    memberStatuses = List.copyOf(memberStatuses);
    roundTrips = Collections.unmodifiableSortedMap(new TreeMap<>(roundTrips));
  }

  /** A status without round trips. */
  public MembershipStatus(
      Era active, Configuration configuration, Era latestDecided, Optional<Configuration> pending,
      Optional<String> change, List<MemberStatus> memberStatuses,
      Optional<ChangePlan.FaultTolerance> tolerance) {
    this(active, configuration, latestDecided, pending, change, memberStatuses, tolerance,
        new TreeMap<>(), configuration.authority().orElse(Authority.LOG));
  }

  /** A status whose tolerance is unknown. */
  public MembershipStatus(
      Era active, Configuration configuration, Era latestDecided, Optional<Configuration> pending,
      Optional<String> change, List<MemberStatus> memberStatuses) {
    this(active, configuration, latestDecided, pending, change, memberStatuses, Optional.empty());
  }

  /**
   * Whether the store of that node has a vote in the active configuration, even if the node does
   * not answer.
   */
  public boolean votes(NodeId id) {
    return memberStatuses.stream().anyMatch(status -> status.id().equals(id) && status.votes());
  }

  /**
   * The last report of a node.
   *
   * <p>Later releases may add components.
   *
   * @param store the store that answers under the id now
   * @param decided the last instance of its decided prefix
   * @param recorded the highest era that it has recorded on disk as active
   * @param silence time since the last report; empty if there was none
   * @param votes whether its store has a vote in the active configuration; a member whose store
   *     was lost has none until a change names the new store
   * @param reserve whether its silence shows nothing: an auxiliary and the other members exchange
   *     no messages while all main acceptors answer
   * @param disk the state of its disk
   * @param confirmsRestart whether it is a witness that has the mark of this node's store, so that
   *     this node can continue with it after a restart
   * @param setup what it runs; empty if it is no process, has not been reached since this node
   *     started, or runs a release that does not tell
   */
  @MayGrow
  public record MemberStatus(
      NodeId id, Optional<Incarnation> store, Optional<InstanceId> decided,
      Optional<Era> recorded, Optional<Duration> silence, boolean votes, boolean reserve,
      DiskState disk, boolean confirmsRestart, Optional<MemberSetup> setup) {
    /** Changes and plans do not rely on a node whose last report is older than this. */
    public static final Duration SILENT = Duration.ofSeconds(2);

    /** A member that confirms no restart, and whose setup is unknown. */
    public MemberStatus(
        NodeId id, Optional<Incarnation> store, Optional<InstanceId> decided,
        Optional<Era> recorded, Optional<Duration> silence, boolean votes, boolean reserve,
        DiskState disk) {
      this(id, store, decided, recorded, silence, votes, reserve, disk, false, Optional.empty());
    }

    /** Whether the node can be part of a quorum now. */
    public boolean isVoting() {
      return votes && (isHeard() || reserve);
    }

    /** Whether there was a recent report. */
    public boolean isHeard() {
      return isRecent(silence);
    }
  }

  /** @deprecated Use {@link #latestDecided}. */
  @Deprecated
  public Era made() {
    return latestDecided;
  }

  /** @deprecated Use {@link #memberStatuses}. */
  @Deprecated
  public List<Standing> standings() {
    return memberStatuses.stream().map(status -> new Standing(
        status.id(), status.store(), status.decided(), status.recorded(), status.silence()))
        .toList();
  }

  /**
   * The last report of a node.
   *
   * @deprecated Use {@link MemberStatus}.
   */
  @Deprecated
  public record Standing(
      NodeId id, Optional<Incarnation> store, Optional<InstanceId> decided,
      Optional<Era> recorded, Optional<Duration> silence) {
    /** See {@link MemberStatus#SILENT}. */
    public static final Duration SILENT = MemberStatus.SILENT;

    /** Whether there was a recent report. */
    public boolean isHeard() {
      return isRecent(silence);
    }
  }

  private static boolean isRecent(Optional<Duration> silence) {
    return silence.filter(s -> s.compareTo(MemberStatus.SILENT) <= 0).isPresent();
  }
}
