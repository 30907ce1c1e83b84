package io.synod.testkit.simulator.node;

import io.synod.api.model.NodeId;
import io.synod.api.replication.ReplicatedStateMachine;

/** Where clients and programs submit their requests. */
public interface Endpoint {
  int index();

  NodeId id();

  /** Changes when the commands that were submitted here can no longer be answered. */
  int starts();

  /** Runs {@code event} as a turn of the node, unless it is down. */
  void event(Runnable event);

  /** Only within an event. */
  ReplicatedStateMachine machine();
}
