package io.synod.node.peers;

import io.synod.api.membership.DiskState;
import java.util.Optional;

/** The disk and the heap of this node. Called on the loop. */
public interface OwnSpace {
  /** Space that never runs out. */
  OwnSpace ENOUGH = new OwnSpace() {};

  default DiskState disk() {
    return DiskState.GOOD;
  }

  /** Why this node has no memory for commands. */
  default Optional<String> fullHeap() {
    return Optional.empty();
  }

  /** Whether commands that free space may write so many bytes to a full disk. Counts them. */
  default boolean takeFromReserve(long bytes) {
    return false;
  }

  /**
   * Whether a follower can store so many bytes of the log, and still free space. Counts them.
   *
   * @param isAfterGap the node lacks values before them
   */
  default boolean takeForLog(long bytes, boolean isAfterGap) {
    return true;
  }

  /** Whether more commands of other nodes may wait in this process. */
  default boolean hasRoomForForwarded() {
    return true;
  }

  /** Receives the reason why the cluster has no space for commands; empty if it has. */
  default void refusedByCluster(Optional<String> why) {}
}
