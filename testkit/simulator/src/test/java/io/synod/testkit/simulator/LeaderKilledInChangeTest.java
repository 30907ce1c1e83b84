package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.reconfig.change.ReconfigurationClient;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The leader is killed at each step of a change: before and after each record that it writes and
 * before each message that it sends, from the moment at which the change is asked for until it is
 * in force. The change comes into force all the same, and nothing is lost.
 */
@Tag("simulation")
class LeaderKilledInChangeTest {
  private static final long ASKED_AT = EventSimulator.SECOND;
  private static final double LASTS_SECONDS = 5;
  private static final int NEVER = -1;

  /** One change of three members, asked for at one that is not the leader. */
  @SuppressWarnings("deprecation") // ReconfigurationClient is deprecated only for users
  static final class Drill implements RunScript, ReconfigurationClient.Listener {
    private final String members;
    private final int killAfter;
    private EventSimulator simulator;
    private SimulatedNode leader;
    ChangeOutcome outcome;
    private long stepsBefore;
    private long steps;
    long activeAt;

    Drill(String members, int killAfter) {
      this.members = members;
      this.killAfter = killAfter;
    }

    @Override
    public void begin(EventSimulator runs, List<SimulatedNode> nodes) {
      simulator = runs;
      simulator.after(ASKED_AT, () -> {
        List<SimulatedNode> initial = new ArrayList<>(nodes.subList(0, 3));
        leader = initial.stream().filter(n -> n.trusts(n.id())).findFirst().orElseThrow();
        initial.remove(leader);
        SimulatedNode other = initial.get(0);
        Change change = change(members
            .replace("leader", leader.id().name()).replace("other1", other.id().name())
            .replace("other2", initial.get(1).id().name()));
        stepsBefore = leader.effects().steps();
        leader.effects().crashAfter(killAfter);
        other.event(() -> other.process().membership().change(Optional.empty(), change, this));
      });
    }

    @Override
    public void doing(String what) {}

    @Override
    public void done(ChangeOutcome known) {
      outcome = known;
      activeAt = simulator.now();
      steps = leader.effects().steps() - stepsBefore;
    }
  }

  static Change change(String members) {
    return new Change.SetMembers(Arrays.stream(members.split(" "))
        .map(id -> new Seat(NodeId.of(id), URI.create("node://" + id + ":1"), Role.ACCEPTOR))
        .toList());
  }

  private static Drill run(Variant variant, String members, int killAfter, boolean restarts) {
    Drill drill = new Drill(members, killAfter);
    SimulationReport report = Simulation.of(variant).nodes(3).seconds(1).load(1, 50)
        .candidates(members.contains("n5") ? 6 : 4).faults(EnumSet.noneOf(FaultKind.class))
        .script((simulator, nodes) -> {
          drill.begin(simulator, nodes);
          // The faults end when the change does.
          while (drill.outcome == null && simulator.seconds() < LASTS_SECONDS
              && simulator.violations().isEmpty()) {
            simulator.runUntil(simulator.now() + EventSimulator.SECOND / 4);
          }
        }, restarts).run();
    assertThat(report.firstViolation()).as("killed at step %s: %s", killAfter, report).isEmpty();
    assertThat(drill.outcome).as("killed at step %s", killAfter)
        .isInstanceOf(ChangeOutcome.Active.class);
    assertThat(drill.activeAt).as("killed at step %s, in force", killAfter)
        .isLessThan((long) (LASTS_SECONDS * EventSimulator.SECOND));
    return drill;
  }

  @ParameterizedTest
  @CsvSource({
      "fall, leader other1 n4, false, 1", "fall, n4 n5 n6, true, 1",
      "fall, other1 other2, false, 7",
      "fall, leader other1 n4, true, 7", "fall, n4 n5 n6, false, 7",
      "classic, other1 n4 n5, true, 7"})
  void aChangeSucceedsIfTheLeaderIsKilledAtAnyStep(
      String variantName, String members, boolean restarts, int stride, TestReporter report) {
    Variant variant = new Variants().named(variantName);
    long steps = run(variant, members, NEVER, restarts).steps;
    assertThat(steps).as("steps of the leader in the change").isGreaterThan(20);
    for (int step = 0; step <= steps; step += stride) {
      run(variant, members, step, restarts);
    }
    report.publishEntry("steps at which the leader was killed", Long.toString(steps / stride + 1));
  }
}
