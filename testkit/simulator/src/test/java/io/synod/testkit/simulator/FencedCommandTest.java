package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.replication.Outcome;
import io.synod.testkit.simulator.node.SimulatedNode;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("simulation")
class FencedCommandTest {
  private final List<Outcome> outcomes = new ArrayList<>();

  /** The oracles would report the command if a replica applied it, because no client has it. */
  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "paxos", "cheap-paxos"})
  void theCommandOfALeaderThatWasCutOffIsWithdrawnAndItsSessionGoesOn(String variant) {
    Story story = new Story(told -> {
      SimulatedNode n1 = told.node(1);
      told.n1Leads();
      told.at(2, () -> told.workload.submitThrough(0));
      told.at(3, () -> {
        told.links.cutBoth(0, 1);
        told.links.cutBoth(0, 2);
        n1.event(() -> n1.core()
            .submitAsLeader(n1.core().tenure().token().orElseThrow(), new byte[1], outcomes::add));
        told.workload.submitThrough(0);
      });
      told.at(4, () -> told.workload.submitThrough(1));
      told.at(5, told.links::heal);
      told.when(5, () -> n1.core().report().status().pendingCommands() == 0, () -> {});
    });
    SimulationReport report = Simulation.of(new Variants().named(variant)).nodes(3).seconds(8)
        .load(1, 100).faults(EnumSet.noneOf(FaultKind.class)).script(story, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(story.open).as("events that did not happen").isZero();
    assertThat(outcomes).extracting("reason").containsExactly(Outcome.Rejected.Reason.CLOSED);
  }
}
