package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.NodeId;
import io.synod.api.node.NodeStatus;
import io.synod.api.plugin.FixedLimit;
import io.synod.register.proposer.RegisterSettings;
import java.util.EnumSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A process stays away for longer than the passive acceptors keep votes for it. */
@Tag("simulation")
class AbsentProcessTest {
  private static void run(String variant, int nodes, double seconds, Consumer<Story> plot) {
    Story story = new Story(plot);
    SimulationReport report = Simulation.of(new Variants().named(variant)
            .with(FixedLimit.TIMES_LEAST, 1).with(RegisterSettings.STREAM_BYTES, 2048L))
        .nodes(nodes).candidates(nodes).seconds(seconds).load(3, 20)
        .faults(EnumSet.noneOf(FaultKind.class)).script(story, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(story.open).as("events that did not happen").isZero();
  }

  private static NodeStatus status(Story story, int node) {
    return story.node(node).core().report().status();
  }

  @ParameterizedTest
  @ValueSource(strings = {"disk-paxos", "sql", "shared-storage"})
  void oneProcessGoesOnAndTheOtherWaitsForItsLog(String variant) {
    run(variant, 2, 28, story -> {
      story.at(4, story.node(2)::crash);
      story.decides(1, 13, 14, true);
      story.at(14.1, () -> {
        assertThat(status(story, 1).warning().orElse(""))
            .contains("that n2 may lack", "replicas at n1.", "tolerates no failure");
        story.node(1).crash();
        story.node(2).start();
      });
      story.decides(2, 15, 19, false);
      story.at(19.1, () -> {
        assertThat(status(story, 2).problem().orElse("")).contains("have deleted", "Start n1");
        assertThat(story.node(2).process().membershipStatus().tolerance().orElseThrow().tolerates())
            .isNegative();
        story.node(1).start();
      });
      story.at(24, () -> {
        assertThat(status(story, 1).warning()).isEmpty();
        story.node(1).crash();
      });
      story.decides(2, 25, 27.9, true);
    });
  }

  @Test
  void theStatusNamesTheProcessWithoutWhichNobodyGetsTheLease() {
    run("sql+lease", 2, 12, story -> {
      story.at(3, story.node(2)::crash);
      story.at(8, () -> {
        assertThat(status(story, 1).problem().orElse(""))
            .contains("the election cannot do without n2", "Start n2");
        story.node(2).start();
      });
      story.at(11.9, () -> assertThat(status(story, 1).problem()).isEmpty());
    });
  }

  @Test
  void afterAShortAbsenceAProcessGoesOnAlone() {
    run("disk-paxos", 2, 9, story -> {
      story.n1Leads();
      story.at(2, story.node(2)::crash);
      story.decides(1, 2.1, 2.4, true);
      story.at(2.4, () -> story.workload.idle(true));
      story.at(6, () -> {
        assertThat(status(story, 1).warning()).isEmpty();
        story.node(1).crash();
        story.node(2).start();
        story.workload.idle(false);
      });
      story.at(8.9, () -> assertThat(story.node(2).leading()).isTrue());
    });
  }

  @Test
  void aDiskThatHasMissedValuesStandsInForAnother() {
    run("disk-paxos", 3, 9, story -> {
      story.n1Leads();
      story.at(2, story.node(2)::crash);
      story.at(3, () -> story.passives.away(NodeId.of("d1"), true));
      story.at(5, () -> story.passives.away(NodeId.of("d1"), false));
      story.at(5.5, () -> story.passives.away(NodeId.of("d2"), true));
      story.decides(1, 8, 8.9, true);
    });
  }
}
