package io.synod.testkit.simulator.workload;

import io.synod.api.message.ClientMessage;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.NodeParts;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Changes the clients of a run, or the gateways that answer them. A mutant replaces a message by
 * the one that a wrong client or gateway would have sent.
 *
 * @param requests makes the change for one client
 */
public record ClientParts(
    Supplier<UnaryOperator<ClientMessage>> requests, UnaryOperator<ClientMessage> answers)
    implements Alteration {
  /** Those of a run with that alteration. */
  public static ClientParts of(Alteration alteration) {
    return alteration instanceof ClientParts own
        ? own : new ClientParts(UnaryOperator::identity, UnaryOperator.identity());
  }

  @Override
  public NodeParts apply(NodeParts parts) {
    return parts;
  }
}
