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

  /** The kinds that need a link between two machines. */
  static Set<FaultKind> ofLinks() {
    Set<FaultKind> kinds = EnumSet.range(FaultKind.LOSS, FaultKind.HELD_COPIES);
    kinds.addAll(Set.of(FaultKind.NARROW_LINKS, FaultKind.LEASE_CUT, FaultKind.STAYS_CUT));
    return kinds;
  }

  static Set<FaultKind> crashes() {
    return EnumSet.range(FaultKind.CRASH, FaultKind.CRASH_ALL);
  }

  /** The kinds that need stores which survive a restart. Snapshots can be slow without them. */
  static Set<FaultKind> ofStores() {
    Set<FaultKind> kinds = EnumSet.range(FaultKind.SCATTERED_WRITES, FaultKind.OLD_COPY);
    kinds.remove(FaultKind.SLOW_DISK);
    kinds.addAll(Set.of(FaultKind.BROKEN_COMMAND, FaultKind.OTHER_SETTINGS, FaultKind.BACK_EMPTY,
        FaultKind.POWER_FAILURE));
    return kinds;
  }

  /** The kinds after which the others must go on without a member. */
  static Set<FaultKind> losses() {
    Set<FaultKind> kinds = EnumSet.range(FaultKind.BIT_FLIP, FaultKind.OLD_COPY);
    kinds.addAll(EnumSet.range(FaultKind.STAYS_DOWN, FaultKind.POWER_FAILURE));
    return kinds;
  }

  /** The kinds that hit each message or operation with a probability. */
  static Set<FaultKind> withRate() {
    Set<FaultKind> kinds = EnumSet.range(FaultKind.LOSS, FaultKind.REORDERING);
    kinds.addAll(EnumSet.range(FaultKind.FAILING_DISK, FaultKind.HANGING_DISK));
    kinds.addAll(EnumSet.range(FaultKind.PASSIVE_FAILING, FaultKind.PASSIVE_HANGING));
    kinds.add(FaultKind.FAILING_SNAPSHOT);
    return kinds;
  }

  /** The kinds that a run has only on request. */
  public static Set<FaultKind> ofOperator() {
    Set<FaultKind> kinds = EnumSet.range(FaultKind.SMALL_LIMITS, FaultKind.DAMAGED_REPLICA);
    kinds.remove(FaultKind.SLOW_MACHINE);
    return kinds;
  }
}
