package io.synod.testkit.simulator.quorum;

import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import java.util.List;
import java.util.Set;

/** The quorums of another system that contain one particular node. */
public record QuorumsContaining(QuorumSystem quorums, NodeId needed) implements QuorumSystem {
  @Override
  public List<NodeId> acceptors() {
    return quorums.acceptors();
  }

  @Override
  public boolean isReadQuorum(Set<NodeId> answered) {
    return answered.contains(needed) && quorums.isReadQuorum(answered);
  }

  @Override
  public boolean isWriteQuorum(Set<NodeId> voted) {
    return voted.contains(needed) && quorums.isWriteQuorum(voted);
  }

  @Override
  public long quorumWatermark(long[] reached) {
    throw new UnsupportedOperationException("this system is not used for votes");
  }
}
