package io.synod.peers.fitness;

import io.synod.api.model.NodeId;
import java.util.Collection;
import java.util.Optional;

/** How a change of members moves the leadership away from this node. Loop thread only. */
public interface Handover {
  /** Hands the leadership to the best one of these, and returns it; empty if there is none. */
  Optional<NodeId> toOneOf(Collection<NodeId> members, String because);
}
