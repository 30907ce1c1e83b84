package io.synod.testkit.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.Batch;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Value;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.SimulationReport;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.Variants;
import io.synod.testkit.simulator.world.EventSimulator;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LongSummaryStatistics;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clusters continue after hours and days in which nobody has written. */
@Tag("simulation")
class IdlePhaseTest {
  private final LongSummaryStatistics logTimes = new LongSummaryStatistics();

  private LongStream seedsThatRest() {
    return LongStream.iterate(1, seed -> seed + 1)
        .filter(seed -> new EventSimulator(seed).stream("idle").nextBoolean());
  }

  private SimulationReport run(Variant variant, long seed) {
    SimulationReport report = Simulation.of(variant).seed(seed).nodes(3).seconds(0.2)
        .faults(EnumSet.of(FaultKind.IDLE)).observe(new Observer() {
          @Override
          public void delivered(NodeRun run, InstanceId instance, Value value) {
            if (value.kind() == Value.Kind.BATCH) {
              logTimes.accept(Batch.timeMillis(value));
            }
          }
        }).run();
    assertThat(report.violations()).as("seed " + seed).isEmpty();
    assertThat(report.faults()).contains(FaultKind.IDLE);
    return report;
  }

  @Test
  void daysPassInTheLogAtTheCostOfSeconds() {
    seedsThatRest().limit(6).forEach(seed ->
        assertThat(run(new Variants().multiPaxos(), seed).simulatedSeconds()).isLessThan(30));
    assertThat(Duration.ofMillis(logTimes.getMax() - logTimes.getMin()))
        .isGreaterThan(Duration.ofDays(1));
  }
}
