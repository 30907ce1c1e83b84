package io.synod.model;

import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.testkit.oracle.NodeRun;

/** An acceptor of the model. A node that has lost its disk is another one. */
record Store(NodeId node, Incarnation incarnation) {

  static Store of(NodeRun run) {
    return new Store(run.node(), run.incarnation());
  }

  @Override
  public String toString() {
    return node + "/" + incarnation;
  }
}
