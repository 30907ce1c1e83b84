package io.synod.testkit.simulator.node;

import io.synod.api.message.RegisterMessage;
import io.synod.api.message.RegisterMessage.RelayedAccept;
import io.synod.api.model.NodeId;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.oracle.ViolationReporter;

/** Notices that a chain was really used: an acceptor has passed a value on. */
public record ChainUsed(ViolationReporter reporter) implements Observer {
  @Override
  public void sentInBallot(NodeRun from, NodeId to, RegisterMessage message) {
    if (message instanceof RelayedAccept && !from.node().equals(message.ballot().proposer())) {
      reporter.used("chain");
    }
  }
}
