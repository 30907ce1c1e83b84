package io.synod.testkit.simulator.run.operator;

import io.synod.api.membership.ChangePlan.FaultTolerance;
import io.synod.api.membership.MembershipStatus;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.run.RunParts;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.List;
import java.util.Set;

/** Takes the status at its word: as many acceptors fail as the leader says that it tolerates. */
record TrustedStatus(Site site) {
  void run() {
    RunParts run = site.run();
    Console console = site.console();
    site.replaceDamagedStores();
    console.requireReadyOnesServe();
    SimulatedNode leader = console.awaitLeader();
    MembershipStatus status = leader.process().membershipStatus();
    if (status.pending().isPresent() || status.change().isPresent()) {
      return; // the plan then refuses to say more
    }
    List<NodeId> failed = victims(status, run.simulator().stream("trusted status"));
    run.faults().happened(FaultKind.TRUSTED_STATUS);
    failed.stream().filter(id -> console.named(Set.of(id)).isEmpty())
        .forEach(id -> run.passives().away(id, true));
    // Without a disk, a crash would take the votes that the rest of the run needs.
    console.named(failed).forEach(run.faults().budget().stable() ? run.faults()::keepDown
        : node -> node.pause(Long.MAX_VALUE / 2));
    console.requireService(site.manyCommands(), "ToleratesWhatItSays",
        leader.id() + " has said that " + failed.size() + " may fail, and " + failed + " have");
    if (run.faults().budget().stable()) {
      console.requireReadyOnesServe();
    }
    run.heal();
  }

  private static List<NodeId> victims(MembershipStatus status, SeededRandom random) {
    Configuration active = status.configuration();
    List<NodeId> silent = status.tolerance().map(FaultTolerance::silent).orElse(List.of());
    int count = status.tolerance().map(FaultTolerance::tolerates).orElse(0);
    return random.shuffled(active.ids()).stream().filter(id -> !silent.contains(id))
        .filter(id -> active.acceptors().contains(id) || active.mayLead(id))
        .limit(Math.max(0, count)).toList();
  }
}
