package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.election.ForwardingElection;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.membership.Change;
import io.synod.api.membership.Seat;
import io.synod.api.message.ElectionMessage;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.register.readlease.LeaseSettings;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.world.EventSimulator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three acceptors and three learners swap their roles while each node has commands. */
@Tag("simulation")
class MoveUnderLoadTest {
  private static final int MOVES = 4;
  private static final double FIRST = 2;
  private static final double EVERY = 0.5;
  private static final NodeId N4 = NodeId.of("n4");

  private final List<String> candidates = new ArrayList<>();
  private boolean successorWasLate;
  private boolean heartbeatsAreLate;

  private static Change voters(int first) {
    return new Change.SetMembers(IntStream.rangeClosed(1, 6)
        .mapToObj(node -> Seat.parse("n" + node + "@n" + node + ":1")
            .as(node >= first && node < first + 3 ? Role.ACCEPTOR : Role.LEARNER)).toList());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void eachMoveHasOneElectionAndNoReplicaWaitsForATimer(long seed) {
    run(seed, MOVES, plot -> {
      for (int move = 0; move < MOVES; move++) {
        double at = FIRST + move * EVERY;
        plot.change(at, 1, voters(move % 2 == 0 ? 4 : 1));
        IntStream.rangeClosed(1, 6)
            .forEach(node -> plot.decides(node, at + 0.035, at + 0.125, true));
      }
    });
    assertThat(candidates).containsExactly("n4", "n1", "n4", "n1");
  }

  /** For a moment, the others get only the last heartbeat that n4 has sent as a learner. */
  @Test
  void aHeartbeatFromBeforeTheMoveCausesNoSecondElection() {
    run(1, 1, plot -> {
      plot.at(FIRST, () -> heartbeatsAreLate = true);
      plot.at(FIRST + 0.09, () -> heartbeatsAreLate = false);
      plot.change(FIRST, 1, voters(4));
    });
    assertThat(candidates).containsExactly("n4");
  }

  /** Read leases are off, because a new leader must wait for them. */
  private void run(long seed, int moves, Consumer<Story> events) {
    Story story = new Story(events.andThen(MoveUnderLoadTest::prepare));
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
        .of(new Variants().multiPaxos().with(LeaseSettings.DURATION, Duration.ZERO)).nodes(3)
        .candidates(6).seed(seed).seconds(FIRST + moves * EVERY).faults(Set.of()).load(3, 30)
        .observe(elections).sabotage(parts -> parts.election(this::watched))
        .script(story, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(successorWasLate).as("n4 was a member before it could lead").isFalse();
  }

  /**
   * If n5 and n6 activated their era before n4 has stored its 1c, another node would rightly step
   * in. So the first move reaches n6 late, and its quorum needs n4.
   */
  private static void prepare(Story plot) {
    plot.n1Leads();
    plot.change(1, 1, voters(1));
    plot.at(FIRST, () -> plot.links.slow(0, 5, 10 * EventSimulator.MILLI));
    plot.at(FIRST + 0.1, () -> plot.links.slow(0, 5, 0));
  }

  private WeakLeaderElection watched(NodeContext context, WeakLeaderElection election) {
    return new ForwardingElection(election) {
      private boolean mayLead;
      private ElectionMessage lastOfN4;

      @Override
      public void onMessage(NodeId from, ElectionMessage message) {
        if (from.equals(N4) && !heartbeatsAreLate) {
          lastOfN4 = message;
        }
        inner.onMessage(from, from.equals(N4) ? lastOfN4 : message);
      }

      @Override
      public void eligible(boolean now) {
        mayLead = now;
        inner.eligible(now);
      }

      @Override
      public void members(Configuration members) {
        successorWasLate |= !mayLead && context.self().equals(N4) && members.mayLead(N4);
        inner.members(members);
      }
    };
  }
}
