package io.synod.testkit.simulator.node;

import io.synod.testkit.simulator.FaultKind;

/** Is notified when a machine stops. */
public interface NodeWatcher {
  /** A planned crash has happened; {@link #stopped} follows. */
  default void crashedAsPlanned(FaultKind kind) {}

  /** The node is down. */
  default void stopped(SimulatedMachine node, StopReason why) {}
}
