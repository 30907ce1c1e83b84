package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.replication.limits.ReplicationSettings;
import io.synod.testkit.simulator.node.SimulatedNode;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the application of an idle leader learns when that is cut off from the other processes. */
@Tag("simulation")
class TenureTest {
  private static final double CUT = 3;
  private static final int TIMEOUT = 2;

  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "paxos", "cheap-paxos", "vertical-paxos", "disk-paxos",
      "sql", "shared-storage", "witness", "crash-stop", "diskless", "unstable-processes",
      "multi-paxos+quorum-connected", "multi-paxos+plain", "multi-paxos+round-trip",
      "multi-paxos+lease", "multi-paxos+fixed"})
  void noTokenOutlastsItsQuorumByMoreThanTheTimeout(String name) {
    Variant variant = new Variants().named(name)
        .with(ReplicationSettings.QUORUM_TIMEOUT, Duration.ofSeconds(TIMEOUT));
    Story story = new Story(told -> {
      told.at(0.5, () -> {
        told.workload.finish();
        running(told).forEach(node -> node.event(() -> node.core().tenure().watch(true)));
      });
      told.when(CUT, () -> holders(told).size() == 1, () -> cutOff(told, holders(told).get(0)));
    });
    SimulationReport report = Simulation.of(variant).nodes(3).candidates(3).seconds(12).load(1, 100)
        .faults(EnumSet.noneOf(FaultKind.class)).script(story, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(story.open).as("events that did not happen").isZero();
  }

  private static void cutOff(Story story, SimulatedNode leader) {
    Optional<Long> token = leader.core().tenure().token();
    running(story).filter(node -> node != leader)
        .forEach(node -> story.links.cutBoth(leader.index(), node.index()));
    story.at(story.now() + TIMEOUT + 0.01, () -> {
      if (leader.core().tenure().token().equals(token)) {
        // It has a quorum of passive acceptors, or from the master.
        assertThat(holders(story)).containsExactly(leader);
        story.open++;
        leader.event(() -> leader.layers().broadcast().readIndex(index -> story.open--));
      }
      story.at(story.now() + 1, () -> {
        assertThat(story.open).as("reads without a quorum").isZero();
        story.links.heal();
        story.when(story.now(), () -> holders(story).size() == 1, () -> {});
      });
    });
  }

  private static Stream<SimulatedNode> running(Story story) {
    return Stream.of(1, 2, 3).map(story::node).filter(SimulatedNode::up);
  }

  private static List<SimulatedNode> holders(Story story) {
    return running(story).filter(node -> node.core().tenure().token().isPresent()).toList();
  }
}
