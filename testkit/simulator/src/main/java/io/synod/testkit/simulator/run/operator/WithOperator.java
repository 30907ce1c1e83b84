package io.synod.testkit.simulator.run.operator;

import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.NodeParts;

/** An alteration that shows only in runs with an operator. */
public record WithOperator(Alteration rest) implements Alteration {
  @Override
  public NodeParts apply(NodeParts parts) {
    return rest.apply(parts);
  }
}
