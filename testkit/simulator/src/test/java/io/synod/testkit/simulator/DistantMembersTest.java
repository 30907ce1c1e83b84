package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.simulator.network.DelayShape;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The members are 40 ms of round trip apart. */
@Tag("simulation")
class DistantMembersTest {
  private static final long ONE_WAY = 20 * EventSimulator.MILLI;

  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "cheap-paxos", "vertical-paxos", "diskless"})
  void aWriteDoesNotWaitForTheRoundTripOfAnother(String variant) {
    List<Long> sessions = new ArrayList<>();
    Story story = new Story(plot -> {
      plot.links.usual(ONE_WAY);
      plot.links.shape(DelayShape.CONSTANT);
      plot.at(7, () -> {
        SimulatedNode leader = IntStream.of(1, 2, 3).mapToObj(plot::node)
            .filter(SimulatedNode::leading).findFirst().orElseThrow();
        IntStream.range(0, 3).forEach(write -> {
          plot.at(7.001 + write * 0.01,
              () -> leader.event(() -> leader.machine().openSession(write, sessions::add)));
          plot.at(7.047 + write * 0.01, () -> assertThat(sessions).hasSize(write + 1));
        });
      });
    });
    SimulationReport report = Simulation.of(new Variants().named(variant)).seconds(8)
        .faults(Set.of()).load(0, 1_000_000).script(story, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(story.open).as("events that did not happen").isZero();
  }
}
