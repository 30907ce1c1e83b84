package io.synod.testkit.simulator.fault;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.SimulationOptions;
import io.synod.testkit.simulator.VariantTraits;
import java.util.Optional;

/** Why a kind of fault cannot apply to a subject. Each method returns empty if it can. */
public final class Obstacles {
  private Obstacles() {}

  /** For a cluster of nodes with a log. */
  public static Optional<String> ofNodes(FaultKind kind, SimulationOptions options) {
    return when(FaultGroups.ofPassives().contains(kind)
        && !VariantTraits.of(options.variant()).hasPassive(), "there are no passive acceptors")
        .or(() -> when(FaultGroups.lasting().contains(kind) && options.script() != null,
            "the run follows a script"));
  }

  /** For nodes with atomic registers. */
  public static Optional<String> ofRegisters(FaultKind kind, SimulationOptions options) {
    return switch (kind) {
      case BIT_FLIP, SECTOR_ERROR, WIPED_DISK, OLD_COPY, BACK_EMPTY ->
          Optional.of("a node of abd that has lost its store must not return");
      case CRASH_AT_SNAPSHOT, FAILING_SNAPSHOT, BROKEN_COMMAND ->
          Optional.of("abd has no state machine");
      case STALE_ANSWERS, LEASE_CUT -> Optional.of("abd has no ballots and no leader");
      case REPEATED_REQUESTS -> Optional.of("abd has no sessions, so no write may be repeated");
      case OTHER_SETTINGS -> Optional.of("abd has no register, election or lease to choose");
      case STAYS_DOWN, STAYS_CUT, POWER_FAILURE, OUTAGE ->
          Optional.of("its check needs a log; use crash, crash-all or partition with abd");
      default -> ofNodes(kind, options);
    };
  }

  /** For hosts. */
  public static Optional<String> ofHosts(FaultKind kind, SimulationOptions options) {
    return when(FaultGroups.ofPassives().contains(kind),
        "the groups of simulated hosts have no passive acceptors");
  }

  private static Optional<String> when(boolean holds, String reason) {
    return holds ? Optional.of(reason) : Optional.empty();
  }
}
