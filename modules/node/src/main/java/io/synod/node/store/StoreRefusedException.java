package io.synod.node.store;

import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.replication.limits.ReplicationSettings;

/**
 * The node must not vote with this store. Either the store is empty or an old copy, and the node
 * has made promises with a store that contained more. Or the node's configuration differs from that
 * of the other first members. The message names the node, the peer that knows, and what to do.
 */
public final class StoreRefusedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean oldCopy;

  private StoreRefusedException(String message, boolean oldCopy) {
    super(message);
    this.oldCopy = oldCopy;
  }

  public StoreRefusedException(String message) {
    this(message, false);
  }

  /**
   * The store is new, but {@code peer} has met another one under that id. {@code seat} names the
   * node in a command.
   */
  static StoreRefusedException emptied(
      NodeId self, NodeId peer, Incarnation known, Incarnation store, String seat) {
    return new StoreRefusedException(otherStore(self, peer, known, store)
        + ": put its latest directory back, but never an earlier copy. If it is lost, "
        + startOver(self, seat));
  }

  static String otherStore(NodeId self, NodeId peer, Incarnation known, Incarnation store) {
    String earlier = known.equals(Incarnation.FIRST_STORE) ? "an earlier store" : "store " + known;
    return self + " was a member with " + earlier
        + (peer.equals(self) ? " (its cluster exists already)" : " (so says " + peer + ")")
        + ", but this store " + store + " is new and empty";
  }

  /** A peer has seen a later state of the store. {@code seat} names the node in a command. */
  static StoreRefusedException oldCopy(NodeId self, NodeId peer, Incarnation store, String seat) {
    return new StoreRefusedException("the data directory of " + self + " was rolled back: " + peer
        + " has seen a later state of store " + store + ". Promises and votes are missing here, so"
        + " it must not vote. Put the latest directory back if it still exists; otherwise, and only"
        + " if the other members serve without it, move it away, " + startOver(self, seat), true);
  }

  /** {@code peer} reports that the log of a quorum differs from this node's log. */
  static StoreRefusedException otherLog(NodeId self, NodeId peer, InstanceId at, String seat) {
    return new StoreRefusedException("the log of " + self
        + " differs from that of a quorum (so says "
        + peer + ") at or before instance " + at + ". Probably the directory of another member was"
        + " rolled back, and this data directory may have the only copy of acknowledged writes:"
        + " keep it, and see 'Replicas that differ' in docs/repair.md. To continue without these"
        + " writes, move the directory away, " + startOver(self, seat), true);
  }

  /** The journal names another cluster than the log or the snapshot. */
  static StoreRefusedException otherCluster(NodeId self, ClusterId journal, ClusterId log) {
    return new StoreRefusedException("the store of " + self + " belongs to the cluster " + journal
        + ", but its log or snapshot to the cluster " + log + ". Move the directory away, and see"
        + " 'Lost disk' in docs/repair.md", true);
  }

  private static String startOver(NodeId self, String seat) {
    return "start with " + ReplicationSettings.NEW_INCARNATION.key() + " = true, and then replace"
        + " the member by itself: synod members replace " + self + " " + seat;
  }

  /** Whether the data directory must be emptied or moved away before the node can start again. */
  public boolean isOldCopy() {
    return oldCopy;
  }
}
