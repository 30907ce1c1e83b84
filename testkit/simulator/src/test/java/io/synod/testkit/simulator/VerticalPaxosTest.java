package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.node.SimulatedMaster;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Vertical Paxos: all acceptors write, one is read, and f + 1 of them survive f failures. */
@Tag("simulation")
class VerticalPaxosTest {
  private static final int NODES = 3;

  private static void run(double seconds, RunScript script) {
    SimulationReport report = Simulation.of(new Variants().verticalPaxos()).nodes(NODES)
        .seconds(seconds).faults(EnumSet.noneOf(FaultKind.class)).load(3, 20)
        .observe(new Observer() { }).script(script, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
  }

  private static SimulatedNode leader(List<SimulatedNode> nodes) {
    return nodes.stream().filter(SimulatedNode::leading).findFirst().orElseThrow();
  }

  private static List<NodeId> acceptors(SimulatedNode node) {
    Configuration current = node.eras().configurations().get(node.eras().active());
    return current.acceptors();
  }

  private static long applied(List<SimulatedNode> nodes) {
    return nodes.stream().filter(SimulatedNode::up).mapToLong(SimulatedNode::applied).max()
        .orElseThrow();
  }

  @Test
  void theServiceSurvivesFailuresUntilOneAcceptorIsLeft() {
    List<Long> applied = new ArrayList<>();
    List<NodeId> left = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    List<NodeId> atLast = new ArrayList<>();
    run(14, (simulator, nodes) -> {
      for (int second : List.of(2, 6)) {
        simulator.after(second * EventSimulator.SECOND, () -> leader(nodes).crash());
      }
      for (int second : List.of(2, 5, 6, 9)) {
        simulator.after(second * EventSimulator.SECOND - 1, () -> applied.add(applied(nodes)));
      }
      simulator.after(9 * EventSimulator.SECOND, () -> {
        left.addAll(acceptors(leader(nodes)));
        warnings.add(leader(nodes).process().warning().orElse(""));
        nodes.subList(0, NODES).stream().filter(n -> !n.up()).forEach(SimulatedNode::start);
      });
      simulator.after(13 * EventSimulator.SECOND, () -> atLast.addAll(acceptors(leader(nodes))));
    });
    assertThat(applied.get(1) - applied.get(0)).as("with two: %s", applied).isGreaterThan(30);
    assertThat(applied.get(3) - applied.get(2)).as("with one: %s", applied).isGreaterThan(30);
    assertThat(left).hasSize(1);
    assertThat(warnings).singleElement().asString().contains("one disk only", "vote again");
    assertThat(atLast).as("who came back is an acceptor again").hasSize(NODES);
  }

  /** The master is needed for changes only. */
  private static final class Away implements RunScript {
    private final List<Long> applied = new ArrayList<>();
    private Optional<String> waits = Optional.empty();

    @Override
    public void begin(EventSimulator simulator, List<SimulatedNode> nodes) {
      throw new AssertionError("it needs a master");
    }

    @Override
    public void begin(EventSimulator simulator, List<SimulatedNode> nodes, SimulatedMaster master) {
      simulator.after(2 * EventSimulator.SECOND, () -> master.away(true));
      simulator.after(5 * EventSimulator.SECOND, () -> nodes.subList(0, NODES).stream()
          .filter(n -> !n.leading()).findFirst().orElseThrow().crash());
      simulator.after(9 * EventSimulator.SECOND, () -> {
        SimulatedNode leader = leader(nodes);
        waits = leader.process().membershipStatus().change();
        master.away(false);
      });
      for (int second : List.of(2, 5, 6, 9, 14)) {
        simulator.after(second * EventSimulator.SECOND - 1, () -> applied.add(applied(nodes)));
      }
    }
  }

  @Test
  void withoutTheMasterOnlyChangesOfMembersWait() {
    Away away = new Away();
    run(15, away);
    List<Long> applied = away.applied;
    assertThat(applied.get(1) - applied.get(0)).as("steady: %s", applied).isGreaterThan(30);
    assertThat(applied.get(3)).as("one is dead: %s", applied).isEqualTo(applied.get(2));
    assertThat(away.waits).hasValueSatisfying(
        doing -> assertThat(doing).contains("waits for the configuration master"));
    assertThat(applied.get(4) - applied.get(3)).as("it is back: %s", applied).isGreaterThan(30);
  }

  @Test
  void aDeadMasterIsAWarningAtFirstAndTheProblemAfterAFailure() {
    List<String> before = new ArrayList<>();
    List<String> after = new ArrayList<>();
    run(16, new RunScript() {
      @Override
      public void begin(EventSimulator simulator, List<SimulatedNode> nodes) {
        throw new AssertionError("it needs a master");
      }

      @Override
      public void begin(
          EventSimulator simulator, List<SimulatedNode> nodes, SimulatedMaster master) {
        simulator.after(EventSimulator.SECOND / 2, () -> master.away(true));
        simulator.after(10 * EventSimulator.SECOND, () -> {
          nodes.subList(0, NODES).stream().map(SimulatedNode::process).forEach(node ->
              before.add(node.problem().orElse("fine") + ": " + node.warning().orElse("")));
          leader(nodes).crash();
        });
        simulator.after(13 * EventSimulator.SECOND, () -> {
          nodes.subList(0, NODES).stream().filter(SimulatedNode::up)
              .forEach(node -> after.add(node.process().problem().orElse("")));
          master.away(false);
        });
      }
    });
    assertThat(before).hasSize(NODES)
        .allMatch(text -> text.startsWith("fine: the configuration master does not answer"));
    assertThat(after)
        .contains("the service has stopped, because the configuration master does not answer");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void allPropertiesHoldWithAllFaults(boolean reconfigure) {
    SimulationReport report =
        Simulation.of(new Variants().verticalPaxos()).seconds(4).reconfigure(reconfigure).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
  }
}
