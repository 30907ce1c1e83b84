package io.synod.api.host;

import io.synod.api.Internal;
import io.synod.api.MayGrow;
import io.synod.api.model.NodeId;
import io.synod.api.replication.StateMachine;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A change that the master makes on request. Later releases may add kinds. */
@MayGrow
public sealed interface HostChange {
  /** As {@link Host#create}. */
  record Create(GroupSpec group) implements HostChange {}

  /**
   * Deletes a group and all its data, for good. The change completes when the hosts that answer
   * have stopped their copies. A host that is down or cut off does so when it returns.
   *
   * <p>First the group must apply the command of {@link StateMachine#beforeDeletion}, if it has
   * one. If it rejects the command, the change fails with an IllegalArgumentException. If no copy
   * can be asked, or the command has no outcome in time, it fails with an IllegalStateException,
   * and the command may still be applied. The group stays in both cases. A plan does not ask it.
   *
   * @param force deletes the group without asking it, even if other groups still depend on it
   */
  record Delete(String group, boolean force) implements HostChange {
    /** Without force. */
    public Delete(String group) {
      this(group, false);
    }
  }

  /**
   * Makes a new copy at one host, and then removes that at another. With the same host twice, it
   * replaces a damaged copy, whose state machine is closed before the new one is made. The master
   * no longer moves this group to balance the hosts.
   */
  record Move(String group, NodeId from, NodeId to) implements HostChange {}

  /**
   * Gives the group a replica at that host, unless it has one, and makes its placement {@link
   * GroupPlacement#MANUAL}. The other replicas stay. Several hosts may ask at the same time.
   * Refused for a host that is down or drained, if the quorums do not fit the new number, and for a
   * group at every host, or with auxiliary replicas or sites.
   */
  record AddReplica(String group, NodeId host) implements HostChange {}

  /**
   * The reverse of {@link AddReplica}, also for a host that is down. The replica is deleted when
   * the others have its data. Also refused if the others could not go on, or there are none.
   */
  record RemoveReplica(String group, NodeId host) implements HostChange {}

  /**
   * Says who chooses the hosts of a group from now on. It is no longer pinned.
   *
   * @hidden
   */
  @Internal
  record SetPlacement(String group, GroupPlacement placement) implements HostChange {
    /** Refuses null. */
    public SetPlacement {
      Objects.requireNonNull(placement, "placement");
    }
  }

  /**
   * Makes the copy at that host the {@linkplain GroupInfo#preferredLeader preferred leader}. It
   * takes over afterwards, when it has caught up. As after a {@link Move}, the master no longer
   * moves this group or its leader to balance the hosts.
   */
  record Lead(String group, NodeId host) implements HostChange {}

  /**
   * Lets the master move this group and its leader again to balance the hosts: after a {@link Move}
   * or {@link Lead}, or if the group was created on given hosts. A placement that is {@link
   * GroupPlacement#MANUAL} becomes automatic.
   */
  record Unpin(String group) implements HostChange {}

  /**
   * Changes the variant, the quorums or the number of copies of groups while they serve. Begin with
   * {@link #of}; what is not given stays. Later releases may add components.
   *
   * <p>All groups are checked before any is changed. A group that is as wanted stays as it is, so
   * the change can be repeated. If keys change that no era contains, such as the election, the
   * replicas of a group restart one after the other: each old {@code Node} stops, as after a move.
   * The change is complete when {@link GroupInfo#moving} is false.
   *
   * @param variant as in {@link GroupSpec}; it is read again, so a changed file takes effect
   * @param quorum such as {@code flexible:read=2}, in the place of the quorums of the variant
   * @param copies 0 keeps the number, unless a new variant usually has more than the old one
   * @param passives all passive acceptors afterwards, for a single group. By default they stay,
   *     unless a new variant has no use for them
   */
  @MayGrow
  record Configure(List<String> groups, Optional<String> variant, Optional<String> quorum,
      int copies, Optional<List<String>> passives) implements HostChange {
    /** Refuses wrong values with an IllegalArgumentException. */
    public Configure {
      groups = groups.stream().distinct().toList();
      passives = passives.map(List::copyOf);
      Objects.requireNonNull(variant, "variant");
      Objects.requireNonNull(quorum, "quorum");
      for (String group : groups) { // the rules of new groups apply
        GroupSpec.named(group).copies(copies).passives(passives.orElse(List.of()));
      }
      if (groups.isEmpty()) {
        throw new IllegalArgumentException("name at least one group");
      } else if (groups.size() > 1 && !passives.orElse(List.of()).isEmpty()) {
        throw new IllegalArgumentException("groups cannot share passive acceptors");
      }
    }

    /** Leaves these groups as they are. */
    public static Configure of(List<String> groups) {
      return new Configure(groups, Optional.empty(), Optional.empty(), 0, Optional.empty());
    }

    /** Leaves that group as it is. */
    public static Configure of(String group) {
      return of(List.of(group));
    }

    /** The same with another variant. */
    public Configure variant(String other) {
      return new Configure(groups, Optional.of(other), quorum, copies, passives);
    }

    /** The same with other quorums. */
    public Configure quorum(String other) {
      return new Configure(groups, variant, Optional.of(other), copies, passives);
    }

    /** The same with so many copies. */
    public Configure copies(int number) {
      return new Configure(groups, variant, quorum, number, passives);
    }

    /** The same with these passive acceptors. */
    public Configure passives(List<String> members) {
      return new Configure(groups, variant, quorum, copies, Optional.of(members));
    }
  }

  /** Moves all copies away from a host, also from one that is down, and puts no new ones there. */
  record Drain(NodeId host) implements HostChange {}

  /** Lets a drained host have copies again. */
  record Resume(NodeId host) implements HostChange {}

  /** Forgets a host that is drained and stopped. It can join again only with an empty store. */
  record Remove(NodeId host) implements HostChange {}
}
