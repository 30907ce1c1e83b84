package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.membership.Seat;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.register.readlease.LeaseSettings;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three acceptors and three learners swap their roles while each node has commands. */
class MoveUnderLoadTest {
  private static final int MOVES = 4;
  private static final double FIRST = 2;
  private static final double EVERY = 0.5;

  private static Change voters(int first) {
    return new Change.SetMembers(IntStream.rangeClosed(1, 6)
        .mapToObj(node -> Seat.parse("n" + node + "@n" + node + ":1")
            .as(node >= first && node < first + 3 ? Role.ACCEPTOR : Role.LEARNER)).toList());
  }

  /** Read leases are off, because a new leader must wait for them. */
  @ParameterizedTest
  @ValueSource(longs = {2, 12, 18})
  void eachMoveHasOneElectionAndNoReplicaWaitsForATimer(long seed) {
    Story story = new Story(plot -> {
      plot.change(1, 1, voters(1));
      for (int move = 0; move < MOVES; move++) {
        double at = FIRST + move * EVERY;
        plot.change(at, 1, voters(move % 2 == 0 ? 4 : 1));
        IntStream.rangeClosed(1, 6)
            .forEach(node -> plot.decides(node, at + 0.035, at + 0.125, true));
      }
    });
    List<String> candidates = new ArrayList<>();
    Observer elections = new Observer() {
      @Override
      public void sent(NodeRun from, NodeId to, Message message) {
        if (message instanceof RegisterMessage.Prepare prepare && prepare.era().number() > 0
            && from.node().equals(to)) {
          candidates.add(to.name());
        }
      }
    };
    SimulationReport report = Simulation
        .of(new Variants().multiPaxos().with(LeaseSettings.DURATION, Duration.ZERO)).candidates(6)
        .seed(seed).seconds(FIRST + MOVES * EVERY).faults(Set.of()).load(3, 30).observe(elections)
        .script(story, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(candidates).containsExactly("n4", "n1", "n4", "n1");
  }
}
