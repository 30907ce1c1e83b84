package io.synod.testkit.sim;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/**
 * The kinds of faults that release a82f4a2 had.
 *
 * @deprecated Use {@link io.synod.testkit.simulator.FaultKind}, which explains them.
 */
@Deprecated
public enum FaultKind {
  LOSS, DUPLICATION, REORDERING, DELAYS, BURSTS, SLOW_LINKS, PARTITION, ONE_WAY, QUORUM_LOSS,
  CONSTRAINED_ELECTION, CHAINED, SWIZZLE, FLAPPING, STALE_ANSWERS, HELD_COPIES, CRASH,
  CRASH_AT_EFFECT, CRASH_AT_START, CRASH_AT_SNAPSHOT, RESTART_STORM, CRASH_ALL, PAUSE, LONG_PAUSE,
  SLOW_LOOP, CLOCK_DRIFT, CLOCK_BEYOND, SCATTERED_WRITES, TORN_WRITES, FAILING_DISK, SLOW_DISK,
  HANGING_DISK, FULL_DISK, BIT_FLIP, SECTOR_ERROR, WIPED_DISK, OLD_COPY, REPEATED_REQUESTS,
  LEASE_CUT, PASSIVE_FAILING, PASSIVE_TORN, PASSIVE_SLOW, PASSIVE_HANGING, PASSIVE_AWAY,
  PASSIVE_CUT_OFF;

  /** The name on the command line. */
  public String label() {
    return current().label();
  }

  /** The kinds in a list of labels with commas, or {@code all} or {@code none}. */
  public static Set<FaultKind> parse(String list) {
    return among(io.synod.testkit.simulator.FaultKind.parse(list));
  }

  io.synod.testkit.simulator.FaultKind current() {
    return io.synod.testkit.simulator.FaultKind.valueOf(name());
  }

  /** Leaves out the kinds that were added later. */
  static Set<FaultKind> among(Set<io.synod.testkit.simulator.FaultKind> current) {
    Set<FaultKind> kinds = EnumSet.noneOf(FaultKind.class);
    Arrays.stream(values()).filter(kind -> current.contains(kind.current())).forEach(kinds::add);
    return kinds;
  }
}
