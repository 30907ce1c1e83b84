package io.synod.host.directory;

import io.synod.api.host.GroupId;
import io.synod.api.host.GroupPlacement;
import io.synod.api.model.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** A command or a query for the {@link Directory}. Each may arrive twice, or late. */
public sealed interface Order {
  /**
   * A host has started. It is refused if its store is older than the placement service has seen it.
   *
   * @param mark the last mark of its store, see {@link StoreMarks}
   * @param token of this start, or of an earlier one that has had no answer
   * @param known the version of its copy of the directory
   * @param founders of the placement service, for the first host that registers
   */
  record Register(HostEntry.Profile host, long mark, long token, long known, List<NodeId> founders)
      implements Order {
    /** The result if it would replace an entry that is newer than {@code known}. */
    public static final long CATCH_UP = 0;
  }

  /** That store has this mark on disk. */
  record Mark(long store, long mark) implements Order {}

  /**
   * Makes a group. Like that of most commands, the result is a version that has the change.
   *
   * @param first hosts that must have the first replicas
   * @param live hosts among which the placement service may choose the others
   * @param tokenFloor by the clock of the sender, in case the name has been used before; 0 while
   *     the level has no floors
   * @param later so many of the last replicas of the shape are made when there are hosts for them
   * @param pins whether the sender has named all hosts; without it only a group that is not
   *     restored is pinned by that
   */
  record Create(String name, Shape shape, List<NodeId> first, List<NodeId> live, long token,
      boolean restored, long tokenFloor, int later, GroupPlacement placement, boolean pins)
      implements Order {

    public Create {
      if (later < 0 || later >= shape.roles().size()) {
        throw new IllegalArgumentException("a group cannot begin without " + later + " copies");
      }
    }

    /** For a group that the placement service places. */
    public Create(String name, Shape shape, List<NodeId> first, List<NodeId> live, long token,
        boolean restored, long tokenFloor, int later) {
      this(name, shape, first, live, token, restored, tokenFloor, later, GroupPlacement.AUTOMATIC,
          false);
    }

    /** For a group that begins with all its replicas. */
    public Create(String name, Shape shape, List<NodeId> first, List<NodeId> live, long token,
        boolean restored, long tokenFloor) {
      this(name, shape, first, live, token, restored, tokenFloor, 0);
    }
  }

  /** Stores facts for the life of the cluster. A name that has a value keeps it. */
  record Define(SortedMap<String, String> constants) implements Order {}

  /** Deletes that generation of a group. */
  record Delete(GroupId group) implements Order {}

  /**
   * Gives a group other hosts or another leader, unless its entry has changed since.
   *
   * @param renewed the position of a replica that is made again at the same host, or -1
   * @param placement if it is present, the group gets it, and as many replicas as there are hosts.
   *     Each host then keeps its replica, whatever its position is
   */
  record Place(GroupId group, long version, List<NodeId> hosts, int renewed, int leader,
      boolean pins, Optional<GroupPlacement> placement) implements Order {

    /** For a move that keeps the shape and the kind of placement. */
    public Place(
        GroupId group, long version, List<NodeId> hosts, int renewed, int leader, boolean pins) {
      this(group, version, hosts, renewed, leader, pins, Optional.empty());
    }

    /** Gives that group these hosts. Its preferred leader stays if it can. */
    public static Place at(
        GroupEntry group, List<NodeId> hosts, GroupPlacement placement, boolean pins) {
      return new Place(group.id(), group.version(), hosts, -1,
          Math.max(0, hosts.indexOf(group.layout().preferred().host())), pins,
          Optional.of(placement));
    }
  }

  /** Ends what {@link Place#pins} has begun, unless the entry has changed since. */
  record Unpin(GroupId group, long version) implements Order {}

  /** Stores what a group runs, unless its variant is resolved already. */
  record Resolve(GroupId group, ResolvedVariant variant) implements Order {}

  /**
   * Gives a group another shape, unless it has got one since that revision.
   *
   * @param live hosts among which the placement service may choose for new replicas
   * @param durable whether its replicas keep their state and their votes over a restart
   * @param unfit the hosts whose replicas go first if the group shrinks, the worst one first
   */
  record Reshape(GroupId group, long revision, Shape shape, List<NodeId> live, boolean durable,
      List<NodeId> unfit) implements Order {

    /** For a group whose replicas are all fit. */
    public Reshape(GroupId group, long revision, Shape shape, List<NodeId> live, boolean durable) {
      this(group, revision, shape, live, durable, List.of());
    }
  }

  /** That replica runs with the keys of this revision, and takes part in its group again. */
  record Restarted(GroupId group, long revision, long copy) implements Order {}

  /** The last era of a group is that {@link GroupEntry#target}, and each replica has the log. */
  record Settle(GroupId group, List<Long> target) implements Order {}

  /** Sets the duty of a host, unless its entry has changed since. */
  record Assign(NodeId host, long version, HostEntry.Duty duty) implements Order {}

  /** Compare-and-set on the register of a group; a query if both values are equal. */
  record Swap(GroupId group, byte[] expected, byte[] update) implements Order {}

  /** A query for the {@link Changes} after that version. */
  record Follow(long known) implements Order {}

  /** A query for the version of the directory. */
  record Version() implements Order {}

  /** A query that fails unless this is still the target of that group. */
  record Confirm(GroupId group, List<Long> target) implements Order {}

  default byte[] encode() {
    return Wire.encode(this, OrderFormat::write);
  }

  /** Refuses other bytes with an IllegalArgumentException. */
  static Order decode(byte[] bytes) {
    return Wire.decode(bytes, OrderFormat::read);
  }
}
