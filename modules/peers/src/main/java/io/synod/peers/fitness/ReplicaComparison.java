package io.synod.peers.fitness;

import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a change of members from replacing the state that clients know by another one. The
 * <em>newcomers</em> of a change are the replicas that get a vote or the right to lead. Loop thread
 * only.
 */
public interface ReplicaComparison {
  /** For a plan: why the differences that are known now forbid that change, and what to do. */
  Optional<String> objection(Configuration wanted, List<NodeId> newcomers);

  /** Compares the newcomers with this replica. They must have caught up. Ends an earlier round. */
  Round compare(Configuration wanted, List<NodeId> newcomers);

  /** One comparison. It has no timer. */
  interface Round {
    /** Goes on with it; call this often. */
    boolean isDone();

    /** As the other method of this name, with what this round has found. It must be done. */
    Optional<String> objection();
  }
}
