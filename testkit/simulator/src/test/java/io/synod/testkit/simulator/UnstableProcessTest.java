package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Processes that crash and recover for ever (Deconstructing Paxos §6.2): n1 of three, or n1 and n2
 * of five, are never up for long enough to lead, and never down for long enough to be suspected.
 */
@Tag("slow")
class UnstableProcessTest {
  private static final long FROM = 2 * EventSimulator.SECOND;
  private static final long UNTIL = 6 * EventSimulator.SECOND;
  private static final long DOWN = 200 * EventSimulator.MILLI;

  /** Draws the kind of fault. */
  private static final long SEED = 2;

  private final Variants variants = new Variants();

  /** How many instances the last node, which is stable, applies meanwhile. */
  private long applied(String election, int unstable, long up) {
    int size = 2 * unstable + 1;
    long[] applied = new long[2];
    SimulationReport report = Simulation.of(variants.electing(variants.multiPaxos(), election))
        .nodes(size).seconds(7).seed(SEED).load(3, 20)
        .faults(EnumSet.of(FaultKind.CRASH)).onlyFaults(Set.of()) // so that it is no calm time
        .script((simulator, nodes) -> {
          for (int i = 0; i < unstable; i++) {
            SimulatedNode node = nodes.get(i);
            simulator.after(EventSimulator.SECOND
                + i * DOWN / 3, () -> crashForEver(simulator, node, up));
          }
          SimulatedNode stable = nodes.get(size - 1);
          simulator.after(FROM, () -> applied[0] = stable.applied());
          simulator.after(UNTIL, () -> applied[1] = stable.applied());
        }, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(report.faults()).isNotEmpty();
    return applied[1] - applied[0];
  }

  private static void crashForEver(EventSimulator simulator, SimulatedNode node, long up) {
    if (simulator.now() > UNTIL) {
      return;
    }
    node.crash();
    simulator.after(DOWN, () -> {
      node.start();
      simulator.after(up, () -> crashForEver(simulator, node, up));
    });
  }

  /** One that is up for less takes no part, since it asks its peers about its store first. */
  @Test
  void plainOmegaKeepsUnstableLeaders() {
    long up = 20 * EventSimulator.MILLI;
    assertThat(applied("plain", 1, up)).isLessThan(applied("omega", 1, up) / 4);
  }

  @ParameterizedTest
  @CsvSource({"spring, 1, 1", "spring, 1, 5", "spring, 2, 3", "omega, 1, 5"})
  void anElectionThatCountsStartsReplacesUnstableLeaders(String election, int unstable,
      int upMillis) {
    assertThat(applied(election, unstable, upMillis * EventSimulator.MILLI)).isGreaterThan(200);
  }
}
