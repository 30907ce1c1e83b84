package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.MembershipStatus.MemberStatus;
import io.synod.api.message.Message;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.storage.DurableRecord;
import io.synod.reconfig.change.ReconfigurationClient;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cheap Paxos (Lamport and Massa): f + 1 main acceptors and f idle auxiliaries. */
@Tag("simulation")
class CheapPaxosTest {
  private static final long WARM = 2 * EventSimulator.SECOND;
  private static final long A_WHILE = 20 * EventSimulator.SECOND;
  private static final int NODES = 5;
  private static final Set<NodeId> AUXILIARIES = Set.of(NodeId.of("n4"), NodeId.of("n5"));

  /** What auxiliaries do, and what they are sent, once the cluster has started. */
  private static final class AtAuxiliaries implements Observer {
    private EventSimulator simulator;
    private final List<String> lines = new ArrayList<>();

    private void note(NodeId node, String what) {
      if (simulator != null && AUXILIARIES.contains(node) && simulator.now() > WARM) {
        lines.add(simulator.now() / EventSimulator.MILLI + " ms " + node + " " + what);
      }
    }

    @Override
    public void sent(NodeRun from, NodeId to, Message message) {
      note(from.node(), "sends " + message);
      note(to, "is sent " + message);
    }

    @Override
    public void persisted(NodeRun run, DurableRecord record) {
      note(run.node(), "writes " + record);
    }
  }

  private static SimulationReport run(double seconds, Observer observer, RunScript script) {
    SimulationReport report = Simulation.of(new Variants().cheapPaxos()).nodes(NODES)
        .candidates(NODES).seconds(seconds)
        .faults(EnumSet.noneOf(FaultKind.class)).load(3, 20).observe(observer)
        .script(script, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    return report;
  }

  @Test
  void auxiliariesAreIdleUnderLoad() {
    AtAuxiliaries at = new AtAuxiliaries();
    long[] applied = new long[2];
    run(22, at, (simulator, nodes) -> {
      at.simulator = simulator;
      simulator.after(WARM, () -> applied[0] = nodes.get(0).applied());
      simulator.after(WARM + A_WHILE - 1, () -> applied[1] = nodes.get(0).applied());
    });
    assertThat(applied[1] - applied[0]).as("instances meanwhile").isGreaterThan(300);
    assertThat(at.lines).as("zero messages, zero writes").isEmpty();
  }

  /** A main acceptor that does not lead is back before the others continue without it. */
  @Test
  void auxiliariesAreIdleAgainAfterAShortFailure() {
    AtAuxiliaries at = new AtAuxiliaries();
    List<Integer> used = new ArrayList<>();
    run(10, at, (simulator, nodes) -> {
      at.simulator = simulator;
      simulator.after(WARM, () -> {
        SimulatedNode follower = nodes.get(nodes.get(2).leading() ? 1 : 2);
        SimulatedNode leader =
            nodes.stream().filter(SimulatedNode::leading).findAny().orElseThrow();
        follower.crash();
        simulator.after(700 * EventSimulator.MILLI, follower::start);
        simulator.after(WARM, () -> assertThat(leader.leading()).as("the leader stays").isTrue());
      });
      simulator.after(5 * EventSimulator.SECOND, () -> {
        used.add(at.lines.size());
        at.lines.clear();
      });
    });
    assertThat(used.get(0)).as("what auxiliaries did meanwhile").isPositive();
    assertThat(at.lines).as("zero messages, zero writes").isEmpty();
  }

  /** While all main acceptors answer, the auxiliaries neither receive nor send messages. */
  @Test
  @SuppressWarnings("deprecation") // ReconfigurationClient is deprecated only for users
  void idleAuxiliariesTakePartInChangesOfMembers() {
    List<ChangeOutcome> outcomes = new ArrayList<>();
    run(14, new Observer() {}, (simulator, nodes) -> {
      simulator.after(5 * EventSimulator.SECOND, () -> nodes.subList(0, NODES).forEach(node -> {
        assertThat(node.process().problem()).as("%s", node.id()).isEmpty();
        assertThat(node.process().membershipStatus().memberStatuses())
            .as("as %s sees it", node.id())
            .hasSize(NODES).allMatch(MemberStatus::isVoting);
      }));
      SimulatedNode auxiliary = nodes.get(3);
      simulator.after(6 * EventSimulator.SECOND, () -> auxiliary.event(() ->
          auxiliary.process().membership().change(
              Optional.empty(), new Change.Remove(NodeId.of("n5")),
              new ReconfigurationClient.Listener() {
                @Override
                public void doing(String what) {}

                @Override
                public void done(ChangeOutcome outcome) {
                  outcomes.add(outcome);
                }
              })));
    });
    assertThat(outcomes).singleElement().isInstanceOf(ChangeOutcome.Active.class);
  }

  /** Two of three main acceptors fail while the auxiliaries are away. */
  @Test
  void aLeaderWithoutAQuorumNamesTheMissingAcceptors() {
    List<Optional<String>> problems = new ArrayList<>();
    run(20, new Observer() {}, (simulator, nodes) -> {
      for (SimulatedNode failed : nodes.subList(1, NODES)) {
        simulator.after(WARM, failed::crash);
        simulator.after(8 * EventSimulator.SECOND, failed::start);
      }
      simulator.after(7 * EventSimulator.SECOND,
          () -> problems.add(nodes.get(0).process().problem()));
      simulator.after(18 * EventSimulator.SECOND,
          () -> problems.add(nodes.get(0).process().problem()));
    });
    assertThat(problems.get(0).orElseThrow()).contains("n2 (no message for 5 s)");
    assertThat(problems.get(1)).isEmpty();
  }

  private static List<Role> roles(SimulatedNode node) {
    Configuration current =
        node.eras().configurations().get(node.eras().active());
    return current.members().stream().map(member -> member.role()).toList();
  }

  @Test
  void auxiliariesVoteUntilTheFailedAcceptorIsRemoved() {
    AtAuxiliaries at = new AtAuxiliaries();
    List<Long> applied = new ArrayList<>();
    List<List<Role>> roles = new ArrayList<>();
    run(14, at, (simulator, nodes) -> {
      at.simulator = simulator;
      SimulatedNode first = nodes.get(0);
      simulator.after(WARM, nodes.get(2)::crash);
      for (int second = 2; second <= 13; second++) {
        simulator.after(second * EventSimulator.SECOND + 1, () -> {
          applied.add(first.applied());
          roles.add(roles(first));
        });
      }
      simulator.after(5 * EventSimulator.SECOND, at.lines::clear);
      simulator.after(8 * EventSimulator.SECOND - 1, () -> assertThat(at.lines)
          .as("released: zero messages, zero writes").isEmpty());
      simulator.after(8 * EventSimulator.SECOND, nodes.get(2)::start);
    });
    for (int i = 1; i < applied.size(); i++) {
      assertThat(applied.get(i)).as("applied after %s s: %s", i + 2, applied)
          .isGreaterThan(applied.get(i - 1) + 10);
    }
    List<Role> whole = List.of(
        Role.ACCEPTOR, Role.ACCEPTOR, Role.ACCEPTOR, Role.AUXILIARY, Role.AUXILIARY);
    List<Role> without = List.of(
        Role.ACCEPTOR, Role.ACCEPTOR, Role.LEARNER, Role.AUXILIARY, Role.AUXILIARY);
    assertThat(roles.get(0)).isEqualTo(whole);
    assertThat(roles.get(3)).as("3 s after the crash").isEqualTo(without);
    assertThat(roles.get(roles.size() - 1)).as("5 s after the restart").isEqualTo(whole);
  }
}
