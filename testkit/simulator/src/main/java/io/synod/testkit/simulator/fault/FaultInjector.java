package io.synod.testkit.simulator.fault;

import io.synod.testkit.simulator.FaultKind;

/** Injects faults of some kinds. */
interface FaultInjector {
  /**
   * Starts to inject that kind, at a rate drawn from the seed; does nothing for kinds of other
   * injectors.
   */
  void start(FaultKind kind);
}
