package io.synod.testkit.simulator.fault;

import io.synod.api.model.Configuration;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.SimulationOptions;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.VariantTraits;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Why a kind of fault cannot apply to a subject. Each method returns empty if it can. */
public final class Obstacles {
  private static final Set<FaultKind> NEED_STORES = Set.of(FaultKind.ROLLING_RESTART,
      FaultKind.REPLACED_DISKS, FaultKind.RESTORED_BACKUP, FaultKind.FORCED_CLUSTER,
      FaultKind.EMPTIED_FOUNDER, FaultKind.WRONG_DIRECTORY, FaultKind.WRONG_BACKUP,
      FaultKind.MISSING_PLUGIN, FaultKind.REBUILT_REPLICA, FaultKind.CLOSED_MEMBER,
      FaultKind.IMPORTED_STATE);
  private static final Set<FaultKind> STOP_A_MEMBER = Set.of(FaultKind.ROLLING_RESTART,
      FaultKind.REPLACED_DISKS, FaultKind.WRONG_DIRECTORY, FaultKind.WRONG_BACKUP);
  private static final Set<FaultKind> OF_SINGLE_NODES = Set.of(FaultKind.RESTORED_BACKUP,
      FaultKind.FORCED_CLUSTER, FaultKind.WRONG_BACKUP, FaultKind.WRONG_ADDRESS,
      FaultKind.MISSING_PLUGIN, FaultKind.REBUILT_REPLICA, FaultKind.CLOSED_MEMBER,
      FaultKind.TRANSFERRED_LEADERSHIP, FaultKind.LAGGING_MACHINE, FaultKind.IMPORTED_STATE,
      FaultKind.JOINERS_WITHOUT_LIST);
  private static final String NO_PASSIVES =
      "there are no passive acceptors; the variants disk-paxos and witness have them";

  private Obstacles() {}

  /** For a cluster of nodes that begins with these members. */
  public static Optional<String> ofNodes(
      FaultKind kind, SimulationOptions options, Configuration initial) {
    VariantTraits traits = VariantTraits.of(options.variant());
    boolean stable = options.processes().apply(options.variant()).stable();
    if (FaultGroups.ofPassives().contains(kind) && !traits.hasPassive()) {
      return Optional.of(NO_PASSIVES);
    } else if (kind == FaultKind.SICK_HOST || kind == FaultKind.DAMAGED_REPLICA) {
      return Optional.of("it needs hosts; add --hosts");
    } else if (FaultGroups.lasting().contains(kind) && options.script() != null) {
      return Optional.of("the run follows a script");
    } else if (!stable && FaultGroups.ofStores().contains(kind)) {
      return Optional.of("the nodes keep nothing on disk; those of multi-paxos do");
    } else if (!stable && NEED_STORES.contains(kind)) {
      return Optional.of("the operator's steps need nodes with disks, as in multi-paxos");
    } else if (kind == FaultKind.REPEATED_REQUESTS && options.clients() == 0) {
      return Optional.of("there are no clients");
    }
    return options.reconfigure() ? Optional.empty() : ofMembers(kind, options, initial, stable);
  }

  private static Optional<String> ofMembers(
      FaultKind kind, SimulationOptions options, Configuration members, boolean stable) {
    VariantTraits traits = VariantTraits.of(options.variant());
    int nodes = members.members().size() - members.passive().size();
    if (nodes == 1 && FaultGroups.ofLinks().contains(kind)) {
      return Optional.of("a single node has no link to another one; use more nodes");
    } else if (kind == FaultKind.CLOCK_SET) {
      return when(FaultTargets.Clocks.ofNodes(options, nodes, 0).wrong() == 0,
          "only a minority of the clocks may be wrong; use three nodes or more");
    } else if (kind == FaultKind.STAYS_CUT && traits.hasPassive() && !traits.hasWitnesses()) {
      return Optional.of("processes that share disks or databases must hear each other");
    }
    boolean takesMember = FaultGroups.losses().contains(kind) || STOP_A_MEMBER.contains(kind)
        || !stable && FaultGroups.crashes().contains(kind);
    return when(takesMember && members.ids().stream().noneMatch(id -> traits.tolerance(members)
        .tolerates(Set.of(id))),
        "these members do not survive the loss of one; use more nodes or other quorums");
  }

  /** For nodes with atomic registers. */
  public static Optional<String> ofRegisters(
      FaultKind kind, SimulationOptions options, Configuration members) {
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
      default -> when(FaultGroups.ofOperator().contains(kind), "its checks need a log")
          .or(() -> ofNodes(kind, options, members));
    };
  }

  /** For hosts whose groups have these variants. */
  public static Optional<String> ofHosts(FaultKind kind, List<Variant> variants) {
    return when(FaultGroups.ofPassives().contains(kind)
        && variants.stream().map(VariantTraits::of).noneMatch(VariantTraits::hasPassive),
        NO_PASSIVES)
        .or(() -> when(OF_SINGLE_NODES.contains(kind), "only the operator of nodes does this"));
  }

  private static Optional<String> when(boolean holds, String reason) {
    return holds ? Optional.of(reason) : Optional.empty();
  }
}
