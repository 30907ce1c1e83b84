package io.synod.testkit.simulator.run;

import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.ballot.OldCopyRejected;
import io.synod.testkit.oracle.history.PossibleConfigurations;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.fault.FaultScheduler;
import io.synod.testkit.simulator.network.NetworkFaults;
import io.synod.testkit.simulator.node.SimulatedMaster;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.passive.SimulatedPassiveAcceptors;
import io.synod.testkit.simulator.workload.Workload;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.List;
import java.util.Set;

/** What the phases at the end of a run act on. */
public record RunParts(
    EventSimulator simulator, Variant variant, List<SimulatedNode> nodes, Workload workload,
    Reconfigurer reconfigurer, PossibleConfigurations eras, FaultScheduler faults,
    NetworkFaults network, SimulatedPassiveAcceptors passives, SimulatedMaster master,
    OldCopyRejected copies, SettlesDown rest, ViolationReporter reporter) {

  /** Ends all faults, and starts the nodes that are down. */
  public void heal() {
    faults.heal();
    master.heal();
    passives.heal();
  }

  /** Whether {@code synod explain} promises progress in this configuration without these. */
  public boolean tolerates(Configuration configuration, Set<NodeId> failed) {
    return VariantTraits.of(variant).tolerance(configuration).tolerates(failed);
  }

  /** Whether it does so in every configuration that the cluster may need. */
  boolean tolerates(Set<NodeId> failed) {
    return eras.without(failed).stream().allMatch(each -> tolerates(each, failed));
  }

  /**
   * Whether quorums and a leader are left without exactly these nodes, in every configuration that
   * the cluster may need. {@link #tolerates} promises nothing beside a single passive acceptor.
   */
  boolean goesOnWithout(Set<NodeId> lost) {
    return eras.without(lost).stream().allMatch(each ->
        VariantTraits.of(variant).tolerance(each).decidesWithout(lost));
  }

  /** Takes the list of members from those that are no first members, if this run does that. */
  public void dropLists(List<SimulatedNode> ofCluster) {
    for (SimulatedNode node : ofCluster) {
      if (faults.on().contains(FaultKind.JOINERS_WITHOUT_LIST) && node.forgetList()) {
        faults.happened(FaultKind.JOINERS_WITHOUT_LIST);
      }
    }
  }
}
