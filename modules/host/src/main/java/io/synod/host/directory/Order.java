package io.synod.host.directory;

import io.synod.api.host.GroupId;
import io.synod.api.model.NodeId;
import java.util.List;
import java.util.SortedMap;

/** A command or a query for the {@link Directory}. Each may arrive twice, or late. */
public sealed interface Order {
  /**
   * A host has started. It is refused if its store is older than the master has seen it.
   *
   * @param mark the last mark of its store, see {@link StoreMarks}
   * @param token of this start, or of an earlier one that has had no answer
   * @param known the version of its copy of the directory
   * @param founders of the master, for the first host that registers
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
   * @param first hosts that must have the first copies
   * @param live hosts among which the master may choose the others
   * @param tokenFloor by the clock of the sender, in case the name has been used before; 0 while
   *     the level has no floors
   * @param later so many of the last copies of the shape are made when there are hosts for them
   */
  record Create(String name, Shape shape, List<NodeId> first, List<NodeId> live, long token,
      boolean restored, long tokenFloor, int later) implements Order {

    public Create {
      if (later < 0 || later >= shape.roles().size()) {
        throw new IllegalArgumentException("a group cannot begin without " + later + " copies");
      }
    }

    /** With all its copies. */
    public Create(String name, Shape shape, List<NodeId> first, List<NodeId> live, long token,
        boolean restored, long tokenFloor) {
      this(name, shape, first, live, token, restored, tokenFloor, 0);
    }
  }

  /** Stores facts for the life of the cluster. A name that has a value keeps it. */
  record Define(SortedMap<String, String> constants) implements Order {}

  /** Deletes that life of a group. */
  record Delete(GroupId group) implements Order {}

  /**
   * Gives a group other hosts or another leader, unless its entry has changed since.
   *
   * @param renewed the position of a copy that is made again at the same host, or -1
   */
  record Place(GroupId group, long version, List<NodeId> hosts, int renewed, int leader,
      boolean pins) implements Order {}

  /** Ends what {@link Place#pins} has begun, unless the entry has changed since. */
  record Unpin(GroupId group, long version) implements Order {}

  /** Stores what a group runs, unless its variant is resolved already. */
  record Resolve(GroupId group, ResolvedVariant variant) implements Order {}

  /**
   * Gives a group another shape, unless it has got one since that revision.
   *
   * @param live hosts among which the master may choose for new copies
   * @param durable whether its replicas keep their state and their votes over a restart
   */
  record Reshape(GroupId group, long revision, Shape shape, List<NodeId> live, boolean durable)
      implements Order {}

  /** That copy runs with the keys of this revision, and takes part in its group again. */
  record Restarted(GroupId group, long revision, long copy) implements Order {}

  /** The last era of a group is that {@link GroupEntry#target}, and each copy has the log. */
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
