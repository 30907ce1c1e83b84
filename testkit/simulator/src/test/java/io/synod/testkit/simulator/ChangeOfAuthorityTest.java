package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.ChangeOutcome;
import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.api.storage.DurableRecord;
import io.synod.reconfig.change.ReconfigurationClient;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.node.SimulatedMaster;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A running cluster changes to and from Vertical Paxos. */
@Tag("simulation")
class ChangeOfAuthorityTest {
  private static final UnaryOperator<Configuration> TO_MASTER =
      before -> before.authority(Authority.MASTER).quorum("all");
  private static final UnaryOperator<Configuration> TO_LOG =
      before -> before.authority(Authority.LOG).quorum("majority");

  private final List<ChangeOutcome> outcomes = new ArrayList<>();
  private SimulatedMaster master;

  private void run(Variant variant, double seconds, Consumer<Story> plot) {
    Story story = new Story(plot);
    RunScript script = new RunScript() {
      @Override
      public void begin(EventSimulator simulator, List<SimulatedNode> nodes) {
        throw new AssertionError("it needs a master");
      }

      @Override
      public void begin(EventSimulator simulator, List<SimulatedNode> nodes, SimulatedMaster its) {
        master = its;
        story.begin(simulator, nodes);
      }
    };
    SimulationReport report = Simulation.of(variant).changeVariant(true).nodes(3).seconds(seconds)
        .faults(EnumSet.noneOf(FaultKind.class)).load(1, 50).script(script, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(story.open).isZero();
  }

  @SuppressWarnings("deprecation") // ReconfigurationClient is deprecated only for users
  private void change(Story story, double at, UnaryOperator<Configuration> change) {
    story.at(at, () -> story.node(2).event(() -> story.node(2).process().membership().change(
        Optional.empty(), "variant", change, new ReconfigurationClient.Listener() {
          @Override
          public void doing(String what) {}

          @Override
          public void done(ChangeOutcome outcome) {
            outcomes.add(outcome);
          }
        })));
  }

  @Test
  void afterTheChangeOneOfThreeAcceptorsGoesOn() {
    run(new Variants().named("multi-paxos"), 9, story -> {
      change(story, 2.5, TO_MASTER);
      story.at(4, () -> List.of(1, 3).forEach(number -> story.node(number).crash()));
      story.decides(2, 7.5, 8.5, true);
    });
    assertThat(outcomes).singleElement().isInstanceOf(ChangeOutcome.Active.class);
  }

  @Test
  void aClusterThatHasLeftNeedsNoMasterAndCanComeBack() {
    run(new Variants().verticalPaxos(), 10, story -> {
      change(story, 2.5, TO_LOG);
      story.at(3.5, () -> {
        master.away(true);
        List.of(1, 2, 3).forEach(number -> story.node(number).crash());
      });
      story.at(3.6, () -> List.of(1, 2, 3).forEach(number -> story.node(number).start()));
      story.decides(2, 5.5, 6, true);
      story.at(6, () -> master.away(false));
      change(story, 6, TO_MASTER);
      story.at(7, () -> story.node(3).crash());
      story.decides(2, 9.4, 9.9, true);
    });
    assertThat(outcomes).hasSize(2).allMatch(ChangeOutcome.Active.class::isInstance);
  }

  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "vertical-paxos"})
  void withADeadMasterNothingChanges(String variant) {
    run(new Variants().named(variant), 8, story -> {
      story.at(2, () -> master.away(true));
      change(story, 2.5, variant.equals("multi-paxos") ? TO_MASTER : TO_LOG);
      story.at(7, () -> master.away(false));
      story.at(7.9, () -> assertThat(story.members(1).authority()).isEmpty());
    });
    assertThat(outcomes).singleElement().isInstanceOfSatisfying(ChangeOutcome.Refused.class,
        refused -> assertThat(refused.reason())
            .contains("the configuration master does not answer", "nothing was changed"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "paxos", "vertical-paxos"})
  void allPropertiesHoldWithAllFaults(String variant) {
    Set<Authority> named = new TreeSet<>();
    Observer eras = new Observer() {
      @Override
      public void forced(NodeRun run, DurableRecord record) {
        if (record instanceof DurableRecord.Activated activated) {
          activated.configuration().authority().ifPresent(named::add);
        }
      }
    };
    for (long seed = 1; named.size() < 2 && seed <= 20; seed++) {
      SimulationReport report = Simulation.of(new Variants().named(variant)).changeVariant(true)
          .seed(seed).nodes(3).seconds(20).load(1, 100).observe(eras).run();
      assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    }
    assertThat(named).containsExactly(Authority.LOG, Authority.MASTER);
  }
}
