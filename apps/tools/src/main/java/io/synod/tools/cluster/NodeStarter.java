package io.synod.tools.cluster;

import io.synod.api.node.Node;
import io.synod.api.replication.StateMachine;
import java.util.Map;

/** Starts a node from configuration keys and a state machine. */
public interface NodeStarter {
  /**
   * Starts a node. Throws an exception with one clear sentence if the configuration is wrong or the
   * start fails.
   */
  Node start(Map<String, String> keys, StateMachine machine);
}
