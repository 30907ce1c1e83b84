package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.membership.Seat;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.EnumSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A witness has little space, and commands wait while it is full. */
@Tag("simulation")
class WitnessSpaceTest {
  private static final long SECOND = EventSimulator.SECOND;

  /** Each pause of n2 makes the witnesses vote, and is too short for a change of members. */
  @Test
  void aLearnerThatIsDownDoesNotKeepAWitnessFull() {
    long[] applied = new long[2];
    int[] votes = new int[1];
    Observer counter = new Observer() {
      @Override
      public void passiveSaid(NodeId passive, NodeRun to, Message message) {
        votes[0] += message instanceof Accepted ? 1 : 0;
      }
    };
    SimulationReport report = Simulation.of(new Variants().named(Variants.WITNESS)).nodes(3)
        .candidates(3).seconds(21).faults(EnumSet.noneOf(FaultKind.class)).load(3, 40)
        .observe(counter).script((simulator, nodes) -> {
          simulator.after(2 * SECOND, nodes.get(2)::crash);
          simulator.after(5 * SECOND, () -> votes[0] = 0);
          for (long at = 6; at < 17; at += 2) {
            simulator.after(at * SECOND, () -> nodes.get(1).pause(700 * EventSimulator.MILLI));
          }
          simulator.after(19 * SECOND, () -> applied[0] = nodes.get(0).applied());
          simulator.after(20 * SECOND, () -> applied[1] = nodes.get(0).applied());
        }, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(applied[1]).as("instances at the end").isGreaterThan(applied[0]);
    assertThat(votes[0]).as("votes, more than fit into the witnesses").isGreaterThan(200);
  }

  /** No suspension takes such a process from those for which votes are kept. */
  @Test
  void aProposerThatIsDownDoesNotKeepAWitnessFull() {
    Story story = new Story(plot -> {
      plot.n1Leads();
      plot.change(1, 1, new Change.Replace(NodeId.of("n3"), Seat.parse("n3@n3:1=proposer")));
      plot.at(3, () -> {
        assertThat(plot.members(1).member(NodeId.of("n3")).orElseThrow().role())
            .isEqualTo(Role.PROPOSER);
        plot.node(3).crash();
      });
      for (int at = 6; at < 17; at += 2) {
        plot.at(at, () -> plot.node(2).pause(700 * EventSimulator.MILLI));
      }
      plot.decides(1, 19, 20, true);
    });
    SimulationReport report = Simulation.of(new Variants().named(Variants.WITNESS)).nodes(3)
        .candidates(3).seconds(21).faults(EnumSet.noneOf(FaultKind.class)).load(3, 40)
        .script(story, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(story.open).as("events that did not happen").isZero();
  }
}
