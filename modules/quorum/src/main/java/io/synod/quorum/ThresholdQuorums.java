package io.synod.quorum;

import io.synod.api.model.IntersectionCheck;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Quorums that count acceptors, perhaps in rows or sites. */
final class ThresholdQuorums extends AbstractQuorumSystem {
  private final Threshold read;
  private final Threshold write;

  private ThresholdQuorums(List<NodeId> acceptors, Threshold read, Threshold write) {
    super(acceptors);
    this.read = read;
    this.write = write;
  }

  /** The read quorums are the sets that meet every write quorum. */
  static QuorumSystem writing(List<NodeId> acceptors, Threshold write) {
    return new ThresholdQuorums(acceptors, write.dual(), write);
  }

  /** Any {@code read} acceptors read, and any {@code write} write. They need not intersect. */
  static QuorumSystem counted(List<NodeId> acceptors, int read, int write) {
    return new ThresholdQuorums(acceptors,
        Threshold.ofAcceptors(read, IntStream.range(0, acceptors.size())),
        Threshold.ofAcceptors(write, IntStream.range(0, acceptors.size())));
  }

  /**
   * Counted quorums that must intersect. A refusal names {@code keys}, which have set the sizes.
   */
  static QuorumSystem counted(List<NodeId> acceptors, int read, int write, String keys) {
    QuorumSystem system = counted(acceptors, read, write);
    int size = acceptors.size();
    if (read + write > size) {
      return system;
    }
    throw IntersectionCheck.find(system).orElseThrow().refusal(keys);
  }

  @Override
  public boolean isReadQuorum(Set<NodeId> answered) {
    return read.holds(acceptors(), answered);
  }

  @Override
  public boolean isWriteQuorum(Set<NodeId> voted) {
    return write.holds(acceptors(), voted);
  }

  @Override
  boolean hasReached(long[] reached, long mark) {
    return write.holds(reached, mark);
  }

  @Override
  public String toString() {
    return read.text(acceptors()) + " read, " + write.text(acceptors()) + " write";
  }
}
