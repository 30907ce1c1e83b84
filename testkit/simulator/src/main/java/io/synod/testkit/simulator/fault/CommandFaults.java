package io.synod.testkit.simulator.fault;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.world.EventSimulator;

/** Injects commands at which every replica stops until the operator has them skipped. */
final class CommandFaults implements FaultInjector {
  private final FaultContext context;

  CommandFaults(FaultContext context) {
    this.context = context;
  }

  @Override
  public void start(FaultKind kind) {
    if (kind == FaultKind.BROKEN_COMMAND) {
      context.every(4 * EventSimulator.SECOND, this::submit);
    }
  }

  private void submit() {
    if (context.any().submitBroken()) {
      context.count(FaultKind.BROKEN_COMMAND);
    }
  }
}
