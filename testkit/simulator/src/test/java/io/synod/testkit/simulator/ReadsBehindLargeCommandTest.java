package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.RegisterMessage;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.replication.ReadMode;
import io.synod.register.proposer.RegisterSettings;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.node.SimulatedNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Confirmations of reads wait behind a large command, first on its way to the leader and then on
 * its way back. A leader that took this for silence would call the auxiliaries, with a 1c that has
 * the command again.
 */
@Tag("simulation")
class ReadsBehindLargeCommandTest {
  private static final int SIZE = 500_000;

  @Test
  void aLargeCommandGoesToEachMainAcceptorOnce() {
    List<NodeId> receivers = new ArrayList<>();
    Observer copies = new Observer() {
      @Override
      public void sentInBallot(NodeRun from, NodeId to, RegisterMessage message) {
        if (message.payloadBytes() >= SIZE) {
          receivers.add(to);
        }
      }
    };
    Story story = new Story(plot -> {
      plot.at(3, () -> plot.links.narrow(SIZE / 2));
      plot.at(3.1, () -> plot.workload.submitter(plot.node(1).leading() ? 1 : 0).submitLarge(SIZE));
      IntStream.range(60, 160).forEach(tick -> plot.at(tick / 20.0, () -> {
        read(plot.node(1));
        read(plot.node(2)); // arrives right behind the command, so some request is always open
      }));
      plot.at(9, () -> plot.links.narrow(0));
    });
    Variant impatient =
        new Variants().cheapPaxos().with(RegisterSettings.RESEND_MAX, Duration.ofMillis(200));

    SimulationReport report = Simulation.of(impatient).nodes(3).candidates(3)
        .seconds(10).faults(EnumSet.noneOf(FaultKind.class)).load(0, 1e6).observe(copies)
        .script(story, false).run();

    assertThat(report.violations()).isEmpty();
    assertThat(receivers).containsExactlyInAnyOrder(NodeId.of("n1"), NodeId.of("n2"));
  }

  /** The 1c takes so long that it must wait for a new comparison of the logs. */
  @Test
  void aDecisionDoesNotOvertakeThe1cThatHasItsValue() {
    Simulation run = Simulation.of(new Variants().named("paxos+flexible:write=1"))
        .seconds(0.5).faults(EnumSet.of(FaultKind.NARROW_LINKS)).load(1, 100);

    assertThat(IntStream.rangeClosed(1, 7).mapToObj(seed -> run.seed(seed).run().property()))
        .containsOnly("");
  }

  private static void read(SimulatedNode node) {
    node.event(() -> node.machine().read(ReadMode.LINEARIZABLE, InstanceId.NONE, null, any -> {}));
  }
}
