package io.synod.typed.cache;

import io.synod.api.model.NodeId;
import io.synod.api.replication.StateMachine;
import java.util.List;

/** What the only member of a cluster tells its state machine at that time. */
record AsLeader(long nanos) implements StateMachine.Cluster {
  @Override
  public NodeId self() {
    return NodeId.of("n1");
  }

  @Override
  public boolean leads() {
    return true;
  }

  @Override
  public List<NodeId> replicas() {
    return List.of(self());
  }

  @Override
  public boolean takesNotes() {
    return true;
  }
}
