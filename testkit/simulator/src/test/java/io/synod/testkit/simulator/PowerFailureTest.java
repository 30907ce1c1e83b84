package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.reconfig.ChangeSettings;
import io.synod.testkit.mutation.Mutants;
import io.synod.testkit.simulator.passive.SimulatedObjects;
import io.synod.testkit.simulator.world.EventSimulator;
import java.time.Duration;
import java.util.EnumSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two machines and a witness lose their power, and only one machine comes back. */
@Tag("simulation")
class PowerFailureTest {
  private static final NodeId WITNESS = NodeId.of("d1");
  private static final Variants VARIANTS = new Variants();
  private static final Variant USUAL = VARIANTS.named(Variants.WITNESS);

  private boolean isDeaf;

  private static SimulationReport tell(Simulation simulation, double seconds, Story story) {
    return simulation.nodes(2).candidates(2).seconds(seconds)
        .faults(EnumSet.noneOf(FaultKind.class)).script(story, false).run();
  }

  private static void run(Variant variant, double seconds, Consumer<Story> plot) {
    run(Simulation.of(variant).load(2, 200), seconds, plot);
  }

  private static void run(Simulation simulation, double seconds, Consumer<Story> plot) {
    Story story = new Story(plot);
    SimulationReport report = tell(simulation, seconds, story);
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(story.open).as("events that did not happen").isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void eitherMachineContinuesWithTheWitness(int back) {
    run(USUAL, 13, story -> {
      story.powerFails(3);
      story.at(4, story.node(back)::start);
      story.decides(back, 9, 12, true);
    });
  }

  /** The machine has voted for more than the witness holds since it has last reported. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aMachineContinuesAfterAPowerFailureUnderHeavyLoad(int back) {
    run(Simulation.of(USUAL).load(5, 1.5), 6.1, story -> {
      story.powerFails(1.095);
      story.at(1.2, story.node(back)::start);
      story.at(5.9, () -> assertThat(story.node(back).leading()).isTrue());
      story.decides(back, 5.9, 6, true);
    });
  }

  /** The votes of n2 are lost, so the witness votes, and deletes what both machines have. */
  @ParameterizedTest
  @ValueSource(doubles = {2.01, 2.03, 2.05, 2.07, 2.09})
  void theWitnessDeletesNoVoteThatAMachineNeedsAfterARestart(double failure) {
    Simulation unheard = Simulation.of(USUAL).load(2, 5).sabotage(parts ->
        parts.process(process -> new ForwardingProcess(process) {
          @Override
          public void onMessage(NodeId from, Message message) {
            if (!(message instanceof Accepted && from.name().equals("n2") && isDeaf)) {
              inner.onMessage(from, message);
            }
          }
        }));
    run(unheard, 7, story -> {
      story.at(0.5, story.node(2)::crash);
      story.at(0.55, story.node(2)::start);
      story.at(1, () -> isDeaf = true);
      story.powerFails(failure);
      story.at(2.2, () -> isDeaf = false);
      story.at(2.2, story.node(1)::start);
      story.decides(1, 6.5, 6.9, true);
    });
  }

  @Test
  void theKeyMakesAMachineWaitForTheOther() {
    run(USUAL.with(ChangeSettings.WITNESS_CONFIRMS_RESTART, false), 15, story -> {
      story.powerFails(3);
      story.at(4, story.node(1)::start);
      story.decides(1, 5, 14, false);
    });
  }

  /** The copy is from before a restart. */
  private static void restoreCopyOfEarlierStart(Story story) {
    story.copy(1, 2, 8.5);
    story.at(2.5, story.node(1)::crash);
    story.at(2.6, story.node(1)::start);
    story.powerFails(8);
    story.at(9, story.node(1)::start);
  }

  @Test
  void aCopyFromBeforeTheLastStartIsRefused() {
    run(USUAL, 15, story -> {
      restoreCopyOfEarlierStart(story);
      story.at(14, () -> assertThat(story.node(1).up()).isFalse());
    });
  }

  @Test
  void theOraclesFindAMachineThatDoesNotCompareItsMark() {
    SimulationReport report = tell(
        Mutants.named("witness-mark-unread").simulation(VARIANTS).load(2, 200), 15,
        new Story(PowerFailureTest::restoreCopyOfEarlierStart));
    assertThat(report.firstViolation().orElseThrow().property()).isEqualTo("OldCopyRejected");
  }

  @Test
  void aCopyFromBeforeTheLastRenewalIsRefused() {
    run(USUAL, 68, story -> {
      story.copy(1, 50, 63.5);
      story.powerFails(63);
      story.at(64, story.node(1)::start);
      story.at(67, () -> assertThat(story.node(1).up()).isFalse());
    });
  }

  /** Only the peer knows that this copy is old. */
  @Test
  void theLatestDirectoryIsAcceptedAfterAPeerHasRefusedACopy() {
    run(USUAL.with(ChangeSettings.CHEAP_FAILURE_TIMEOUT, Duration.ZERO), 16, story -> {
      story.copy(1, 2, 6);
      story.at(5, story.node(1)::crash);
      story.copy(1, 5.5, 9);
      story.at(6.5, () -> story.node(2).pause(EventSimulator.SECOND));
      story.at(6.6, story.node(1)::start);
      story.at(8.5, () -> assertThat(story.node(1).up()).isFalse());
      story.at(9.2, () -> story.copies.emptied(story.node(1).id())); // it is no old copy
      story.at(9.5, story.node(1)::start);
      story.at(15, () -> assertThat(story.node(1).votes()).isTrue());
    });
  }

  /** Also after a second start: the machine must not give itself a mark. */
  @Test
  void aWitnessWithoutAMarkConfirmsNothing() {
    run(USUAL, 22, story -> {
      story.powerFails(3);
      story.at(3.5, () -> {
        SimulatedObjects bucket = story.passives.objects(WITNESS);
        bucket.replace("note-n1", bucket.read("note-n1").orElseThrow().version(), new byte[0]);
      });
      story.at(4, story.node(1)::start);
      story.at(12, story.node(1)::crash);
      story.at(13, story.node(1)::start);
      story.at(21, () -> assertThat(story.node(1).votes()).isFalse());
    });
  }

  @Test
  void aMachineThatWasMadeALearnerWhileItWasDownDoesNotContinue() {
    run(USUAL, 22, story -> {
      story.at(3, story.node(2)::crash);
      story.at(8, () -> {
        assertThat(story.node(1).eras().configurations().get(story.node(1).eras().active())
            .member(story.node(2).id()).orElseThrow().role()).isEqualTo(Role.LEARNER);
        story.node(1).crash();
      });
      story.at(9, story.node(2)::start);
      story.decides(2, 14, 21, false);
      story.at(21, () -> assertThat(story.node(2).leading()).isFalse());
    });
  }

  /** The leader fails at every moment of the change; the oracles check that no write is lost. */
  @Test
  void aMachineThatWasBeingMadeALearnerLosesNoWrite() {
    for (int step = 0; step < 8; step++) {
      double fails = 3.7 + 0.15 * step;
      run(USUAL, 12, story -> {
        story.at(3, story.node(2)::crash);
        story.at(fails, story.node(1)::crash);
        story.at(5.5, story.node(2)::start);
      });
    }
  }

  @Test
  void aStartIsRecordedBeforeTheMachineVotes() {
    run(USUAL, 9, story -> {
      story.at(3, story.node(1)::crash);
      story.at(3.1, () -> {
        story.passives.hanging(1);
        story.node(1).start();
      });
      story.at(4, () -> {
        assertThat(story.node(1).votes()).as("although n2 has answered").isFalse();
        story.passives.heal();
      });
      story.at(5, () -> assertThat(story.node(1).votes()).isTrue());
    });
  }

  @Test
  void aWitnessThatCannotBeReachedDoesNotDelayAStart() {
    run(USUAL, 5, story -> {
      story.at(3, () -> {
        story.passives.away(WITNESS, true);
        story.node(1).crash();
      });
      story.at(3.1, story.node(1)::start);
      story.at(4, () -> assertThat(story.node(1).votes()).isTrue());
    });
  }
}
