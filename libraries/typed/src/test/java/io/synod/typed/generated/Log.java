package io.synod.typed.generated;

import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.replication.ComparedOutcomes;
import io.synod.api.replication.StateMachine;
import java.util.List;
import java.util.function.Consumer;

/**
 * What a state machine sees of its cluster, of which it is the leader.
 *
 * @param logFormat the level
 * @param replicas the first is its own node
 * @param events gets the events, and what replicas compare in the place of an event or result
 */
record Log(int logFormat, List<NodeId> replicas, Consumer<byte[]> events)
    implements StateMachine.Context, StateMachine.Cluster, ComparedOutcomes {
  @Override
  public InstanceId instance() {
    return InstanceId.of(1);
  }

  @Override
  public long timeMillis() {
    return 1000;
  }

  @Override
  public void emit(byte[] event) {
    events.accept(event);
  }

  @Override
  public void compareNextAs(byte[] bytes) {
    events.accept(bytes);
  }

  @Override
  public NodeId self() {
    return replicas.get(0);
  }

  @Override
  public boolean leads() {
    return true;
  }

  @Override
  public boolean takesNotes() {
    return true;
  }
}
