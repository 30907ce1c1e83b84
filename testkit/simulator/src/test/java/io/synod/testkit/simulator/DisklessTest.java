package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.quorum.DisklessPlugin;
import io.synod.reconfig.ChangeSettings;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.EnumSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deconstructing Paxos, §6.1 and figure 16: no stable storage, and processes that come back. */
@Tag("simulation")
class DisklessTest {
  private static final long WARM = 2 * EventSimulator.SECOND;
  private static final int LAST = 3;

  private static Variant diskless(String consensus, boolean readmit) {
    Variants variants = new Variants();
    return variants.diskless().with(variants.named(consensus).consensus())
        .with(DisklessPlugin.CRASHES, 1).with(ChangeSettings.DISKLESS_AUTO_REJOIN, readmit);
  }

  private static void run(Variant variant, int seconds, RunScript script) {
    SimulationReport report = Simulation.of(variant).nodes(LAST + 1).seconds(seconds)
        .faults(EnumSet.noneOf(FaultKind.class)).load(3, 20).script(script, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
  }

  private static Incarnation named(SimulatedNode asked, SimulatedNode node) {
    Configuration current = asked.eras().configurations().get(asked.eras().active());
    return current.member(node.id()).map(Member::incarnation).orElseThrow();
  }

  /**
   * One of four has recovered, so that two are enough; if three were needed, no value could be
   * decided.
   */
  @ParameterizedTest
  @ValueSource(strings = {"fall", "classic"})
  void recoveredMembersAreNotNeeded(String consensus) {
    long[] applied = new long[2];
    run(diskless(consensus, false), 10, (simulator, nodes) -> {
      SimulatedNode recovered = nodes.get(LAST);
      simulator.after(WARM, recovered::crash);
      simulator.after(WARM + EventSimulator.SECOND, recovered::start);
      simulator.after(WARM + 3 * EventSimulator.SECOND, () -> {
        assertThat(named(nodes.get(0), recovered)).isEqualTo(Incarnation.FIRST_STORE);
        applied[0] = nodes.get(0).applied();
        nodes.get(LAST - 1).crash();
      });
      simulator.after(WARM
          + 5 * EventSimulator.SECOND - 1, () -> applied[1] = nodes.get(0).applied());
    });
    assertThat(applied[1] - applied[0]).as("instances with two voters of four").isGreaterThan(20);
  }

  @Test
  void aRecoveredMemberVotesAgainAsANewStore() {
    run(diskless("fall", true), 12, (simulator, nodes) -> {
      SimulatedNode recovered = nodes.get(LAST);
      SimulatedNode asked = nodes.get(0);
      simulator.after(WARM, recovered::crash);
      simulator.after(WARM + EventSimulator.SECOND, recovered::start);
      simulator.after(WARM + 6 * EventSimulator.SECOND, () -> {
        assertThat(named(asked, recovered)).isEqualTo(recovered.disk().incarnation());
        nodes.get(1).crash(); // the budget is whole again
      });
      simulator.after(WARM + 7 * EventSimulator.SECOND, nodes.get(1)::start);
      simulator.after(WARM + 10 * EventSimulator.SECOND - 1, () ->
          assertThat(named(asked, nodes.get(1))).isEqualTo(nodes.get(1).disk().incarnation()));
    });
  }
}
