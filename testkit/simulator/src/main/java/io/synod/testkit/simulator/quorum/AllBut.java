package io.synod.testkit.simulator.quorum;

import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import java.util.List;
import java.util.Set;

/**
 * A quorum system for changing members: whichever of these nodes are in the current configuration,
 * it must survive the loss of {@code losses} of them.
 */
public record AllBut(List<NodeId> acceptors, int losses) implements QuorumSystem {
  @Override
  public boolean isReadQuorum(Set<NodeId> answered) {
    return acceptors.stream().filter(answered::contains).count() >= acceptors.size() - losses;
  }

  @Override
  public boolean isWriteQuorum(Set<NodeId> voted) {
    return isReadQuorum(voted);
  }
}
