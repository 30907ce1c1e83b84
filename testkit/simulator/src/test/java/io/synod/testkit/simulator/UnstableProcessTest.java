package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.simulator.node.SimulatedNode;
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
@Tag("simulation")
class UnstableProcessTest {
  private static final double FROM = 2;
  private static final double UNTIL = 6;
  private static final double DOWN = 0.2;

  /** Draws the kind of fault. */
  private static final long SEED = 2;

  private final Variants variants = new Variants();

  /** How many instances the last node, which is stable, applies meanwhile. */
  private long applied(String election, int unstable, double up) {
    int size = 2 * unstable + 1;
    long[] applied = new long[2];
    SimulationReport report = Simulation.of(variants.electing(variants.multiPaxos(), election))
        .nodes(size).seconds(7).seed(SEED).load(3, 20)
        .faults(EnumSet.of(FaultKind.CRASH)).onlyFaults(Set.of()) // so that it is no calm time
        .script(new Story(story -> {
          story.links.refusing(false); // a refused connection would end the trust at once
          for (int i = 0; i < unstable; i++) {
            crashForEver(story, story.node(i + 1), 1 + i * DOWN / 3, up);
          }
          story.at(FROM, () -> applied[0] = story.node(size).applied());
          story.at(UNTIL, () -> applied[1] = story.node(size).applied());
        }), false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(report.faults()).isNotEmpty();
    return applied[1] - applied[0];
  }

  private static void crashForEver(Story story, SimulatedNode node, double from, double up) {
    for (double at = from; at <= UNTIL; at += DOWN + up) {
      story.at(at, node::crash);
      story.at(at + DOWN, node::start);
    }
  }

  /** One that is up for less takes no part, since it asks its peers about its store first. */
  @Test
  void plainOmegaKeepsUnstableLeaders() {
    double up = 0.02;
    assertThat(applied("plain", 1, up)).isLessThan(applied("omega", 1, up) / 4);
  }

  @ParameterizedTest
  @CsvSource({"spring, 1, 1", "spring, 1, 5", "spring, 2, 3", "omega, 1, 5"})
  void anElectionThatCountsStartsReplacesUnstableLeaders(String election, int unstable,
      int upMillis) {
    assertThat(applied(election, unstable, upMillis / 1e3)).isGreaterThan(200);
  }
}
