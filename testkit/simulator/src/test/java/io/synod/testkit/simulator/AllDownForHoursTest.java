package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.Batch;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Value;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.EnumSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After all nodes were switched off for hours, log time advances as the clocks show. */
@Tag("simulation")
class AllDownForHoursTest {
  private static final long HOUR = 3_600_000;
  private static final int DOWN_HOURS = 8;

  /** The log's time in the newest entry. */
  private static final class LastTime implements Observer {
    private long first;
    private long last;

    @Override
    public void delivered(NodeRun run, InstanceId instance, Value value) {
      if (value.kind() == Value.Kind.BATCH) {
        last = Math.max(last, Batch.timeMillis(value));
        first = first == 0 ? last : first;
      }
    }
  }

  /** By how many hours clocks are set meanwhile, and how much time passes in the log. */
  @ParameterizedTest
  @CsvSource({
      "0, 0, 0, 8", "24, 0, 0, 8", "-24, 0, 0, 8", "0, 0, 24, 8",
      "24, 3, 0, 8", "24, 3, -2, 6", "-24, 3, -9, 0"})
  void afterHoursLogTimeAdvancesAsMostClocksShow(
      int n1, int n2, int n3, int hours) {
    int[] set = {n1, n2, n3};
    LastTime time = new LastTime();
    SimulationReport report = Simulation.of(new Variants().multiPaxos())
        .nodes(3).seconds(DOWN_HOURS * 3600).load(0, 1_000_000)
        .faults(EnumSet.of(FaultKind.REORDERING, FaultKind.DELAYS, FaultKind.BURSTS)).observe(time)
        .script((simulator, nodes) -> simulator.after(2 * EventSimulator.SECOND, () -> {
          nodes.forEach(SimulatedNode::crash);
          for (int i = 0; i < set.length; i++) {
            nodes.get(i).clock().jumpWall(set[i] * HOUR);
          }
        }), false).run();
    assertThat(report.faults()).as("without any, no node may crash").isNotEmpty();
    assertThat(report.violations()).isEmpty();
    assertThat(time.last - time.first)
        .isBetween(hours * HOUR - 5_000, hours * HOUR + hours * HOUR / 100 + 10_000);
  }
}
