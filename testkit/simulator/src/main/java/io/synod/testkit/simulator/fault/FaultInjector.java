package io.synod.testkit.simulator.fault;

import io.synod.testkit.simulator.FaultKind;
import java.util.Set;

/** Injects faults of some kinds. */
public interface FaultInjector {
  /**
   * Starts to inject that kind, at a rate drawn from the seed; does nothing for kinds of other
   * injectors.
   */
  void start(FaultKind kind);

  /** The kinds that have another meaning here, so that no other injector may start them. */
  default Set<FaultKind> replaces() {
    return Set.of();
  }
}
