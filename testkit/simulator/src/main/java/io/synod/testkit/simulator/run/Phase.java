package io.synod.testkit.simulator.run;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.fault.FaultScheduler;

/** A part of a run after the random faults, with a disturbance and checks of its own. */
@FunctionalInterface
public interface Phase {
  /** Returns false if it has done nothing, so that the subject need not converge again. */
  boolean run();

  /** A phase that happens if the seed has turned on that kind of fault. */
  static Phase of(FaultKind kind, FaultScheduler faults, Runnable steps) {
    return when(faults.on().contains(kind), steps);
  }

  static Phase when(boolean wanted, Runnable steps) {
    return () -> {
      if (wanted) {
        steps.run();
      }
      return wanted;
    };
  }
}
