package io.synod.testkit.simulator.fault;

import io.synod.testkit.simulator.FaultKind;
import java.util.EnumSet;
import java.util.Set;

/** Kinds of faults that a run treats alike. */
public final class FaultGroups {
  private FaultGroups() {}

  /** The kinds that happen after the others have ended; a run has at most one of them. */
  public static Set<FaultKind> lasting() {
    return EnumSet.range(FaultKind.STAYS_DOWN, FaultKind.OUTAGE);
  }

  /**
   * The kinds that need passive acceptors; they are enabled only if the first acceptors are
   * passive.
   */
  public static Set<FaultKind> ofPassives() {
    return EnumSet.range(FaultKind.PASSIVE_FAILING, FaultKind.PASSIVE_CUT_OFF);
  }
}
