package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.Batch;
import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.replication.ReadMode;
import io.synod.broadcast.BroadcastSettings;
import io.synod.reconfig.ChangeSettings;
import io.synod.register.proposer.RegisterSettings;
import io.synod.register.readlease.LeaseSettings;
import io.synod.testkit.mutation.Mutants;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.machine.CheckedStateMachine;
import io.synod.testkit.simulator.network.LinkSet;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Situations that few seeds produce, step by step. At first n1 leads. */
@Tag("simulation")
class RareSituationsTest {
  private static final Variants VARIANTS = new Variants();
  private static final Variant WITNESS = VARIANTS.named(Variants.WITNESS);
  private static final NodeId D1 = NodeId.of("d1");
  private static final NodeId D3 = NodeId.of("d3");

  private static Simulation of(Variant variant, int nodes, double seconds) {
    return Simulation.of(variant).nodes(nodes).candidates(nodes).seconds(seconds).faults(Set.of())
        .load(1, 50);
  }

  private static void tell(Simulation simulation, Consumer<Story> plot) {
    Story story = new Story(plot.andThen(Story::n1Leads));
    SimulationReport report = simulation.script(story, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(story.open).as("events that did not happen").isZero();
  }

  private static void cutOffTheLeader(Story story) {
    assertThat(story.node(1).leading()).isTrue();
    story.links.cut(new LinkSet().addBoth(0, 1).addBoth(0, 2));
  }

  private static long mains(Story story, int knownBy) {
    return story.members(knownBy).members().stream().filter(m -> m.role().leads()).count();
  }

  /**
   * If the witness had a vote for continuing with n1 alone, the majority would have to read that
   * configuration, and could not reach a quorum of it.
   */
  @Test
  void aLeaderInAMinorityDoesNotBlockTheMajority() {
    tell(of(WITNESS, 3, 12), story -> {
      story.at(2, () -> {
        cutOffTheLeader(story);
        story.passives.away(D3, true);
        List.of(2, 3).forEach(other -> story.node(other).pause(3 * EventSimulator.SECOND));
      });
      story.at(4.9, () -> assertThat(story.node(1).leading()).as("it has had time").isTrue());
      story.decides(2, 9, 11, true);
    });
  }

  /** The former members only answer then, so the new ones must ask. */
  @Test
  void newMembersThatHaveMissedTheActivationOfTheirEraTakeOver() {
    List<SimulatedNode> unheard = new ArrayList<>();
    Simulation deaf = of(VARIANTS.multiPaxos(), 1, 8).candidates(2).sabotage(parts ->
        parts.process(process -> new ForwardingProcess(process) {
          @Override
          public void onMessage(NodeId from, Message message) {
            if (unheard.stream().noneMatch(old -> old.eras().active().number() > 0)) {
              inner.onMessage(from, message);
            }
          }
        }));
    tell(deaf, story -> {
      unheard.add(story.node(1));
      story.change(1, 1, new Change.SetMembers(List.of(Seat.parse("n2@n2:1"))));
      story.at(3, () -> {
        assertThat(story.node(2).eras().active()).isEqualTo(Era.ZERO);
        story.node(1).crash();
        story.node(1).start();
      });
      story.at(5, unheard::clear);
      story.decides(2, 7, 7.9, true);
    });
  }

  /** The leader fails when it has begun its ballot in the next era, which is not active yet. */
  @ParameterizedTest
  @CsvSource({"chain-not-read, AllConfigurationsRead", "adopted-ignored, NoLowerThanAdopted"})
  void aNewLeaderThatIgnoresThePendingEraIsFound(String mutant, String property) {
    Consumer<Story> plot = story -> {
      story.change(1, 1, LeaderKilledInChangeTest.change("n1 n2 n3 n4 n5"));
      story.when(1, () -> story.isPending(1), story.node(1)::crash);
    };
    Simulation sound = of(VARIANTS.multiPaxos(), 3, 3).candidates(5);
    tell(sound, plot);

    assertThat(LongStream.rangeClosed(1, 10).anyMatch(seed -> sound.sabotage(Mutants.named(mutant))
        .seed(seed).script(new Story(plot.andThen(Story::n1Leads)), false).run().violations()
        .stream().anyMatch(found -> found.property().equals(property)))).isTrue();
  }

  /** Both sides are a quorum with the two witnesses, so their leaders depose each other. */
  @Test
  void oneOfTwoSidesWithAQuorumGoesOn() {
    tell(of(WITNESS, 3, 9), story -> {
      story.at(2, () -> cutOffTheLeader(story));
      story.at(8, () -> assertThat(IntStream.of(1, 2, 3))
          .anyMatch(n -> story.node(n).leading() && mains(story, n) < 3));
    });
  }

  /**
   * n1 and n2 depose each other while the others get their votes back. Each of them has one member
   * that does not answer it, as if the rival held a lease there.
   */
  @Test
  void aPendingEraIsReplacedWithoutTheMembersThatARivalBinds() {
    Set<String> unheard = new TreeSet<>();
    Simulation bound = of(WITNESS, 4, 12).sabotage(parts ->
        parts.process(process -> new ForwardingProcess(process) {
          @Override
          public void onMessage(NodeId from, Message message) {
            if (!(message instanceof RegisterMessage.Reply reply
                && unheard.contains(from + " by " + reply.ballot().proposer()))) {
              inner.onMessage(from, message);
            }
          }
        }));
    tell(bound, story -> {
      story.at(0.5, () -> List.of(3, 4).forEach(n -> story.node(n).crash()));
      story.at(2.5, () -> {
        unheard.addAll(List.of("n3 by n1", "n4 by n2"));
        List.of(3, 4).forEach(n -> story.node(n).start());
      });
      story.when(2.5, () -> story.isPending(1) && story.isPending(2),
          () -> story.links.cut(new LinkSet().addBoth(0, 1)));
      story.at(11.5, () -> assertThat(IntStream.of(1, 2))
          .anyMatch(n -> story.node(n).eras().active().number() > 2));
    });
  }

  /**
   * n1 and n3 both lead, because n2 has no vote in the active era. n3 cannot use n2, at which n1
   * holds a lease. But it hears from n2 of each new ballot of n1, and registers a higher one.
   */
  @Test
  void twoLeadersThatReachTheSameAcceptorDoNotDeposeEachOtherForEver() {
    Variant eager = VARIANTS.verticalPaxos().with(RegisterSettings.RESEND, Duration.ofMillis(20))
        .with(RegisterSettings.RESEND_MAX, Duration.ofMillis(20))
        .with(LeaseSettings.DURATION, Duration.ofSeconds(2));
    tell(of(eager, 3, 8).load(0, 200), story -> {
      story.at(0.5, story.node(2)::crash);
      story.at(2, story.node(2)::start);
      story.when(2, () -> story.isPending(1), () -> {
        story.links.cut(new LinkSet().addBoth(0, 2));
        readUnderLease(story, 2);
      });
      story.decides(2, 6.5, 7.5, true);
    });
  }

  private static void readUnderLease(Story story, double from) {
    byte[] query = CheckedStateMachine.query((byte[]) null);
    for (int i = 0; i < 100; i++) {
      story.at(from + 0.05 * i, () -> story.node(1).event(() -> story.node(1).machine().read(
          ReadMode.LEASE, InstanceId.NONE, query, outcome -> { })));
    }
  }

  /** The commands fill the witness before the absent machine becomes a learner; it stays full. */
  @Test
  void aFullWitnessBlocksNeitherTheChangeNorTheMachineThatIsLeft() {
    Variant patient = WITNESS.with(ChangeSettings.CHEAP_FAILURE_TIMEOUT, Duration.ofSeconds(5));
    tell(of(patient, 2, 11).load(3, 20), story -> {
      story.at(2, story.node(2)::crash);
      story.decides(1, 2.1, 4, true);
      story.decides(1, 6, 6.8, false);
      story.when(6.8, () -> !story.node(1).eras().latestDecided().equals(Era.ZERO),
          () -> story.passives.away(D1, true));
      story.at(9, () -> assertThat(mains(story, 1)).isOne());
      story.decides(1, 9.5, 10.5, true);
    });
  }

  /** The requested change waits for a new member that does not run. */
  @ParameterizedTest
  @ValueSource(strings = {Variants.WITNESS, "vertical-paxos"})
  void anEarlierChangeDoesNotKeepSilentAcceptors(String variant) {
    tell(of(VARIANTS.named(variant), 2, 8).candidates(3), story -> {
      story.at(1, story.node(3)::crash);
      List<ChangeOutcome> outcomes = story.change(3.5, 1, new Change.Add(Seat.parse("n3@n3:1")));
      story.at(4, () -> {
        assertThat(outcomes).isEmpty();
        assertThat(story.node(1).process().membershipStatus().change()).isPresent();
        story.node(2).crash();
      });
      story.at(6.5, () -> assertThat(mains(story, 1)).isOne());
      story.decides(1, 6.5, 7.5, true);
    });
  }

  /** It must not ask itself again and again whether the era is on its disk. */
  @Test
  void aLeaderThatBecomesAnAuxiliaryEndsItsChange() {
    tell(of(VARIANTS.cheapPaxos(), 3, 6).candidates(5), story -> {
      List<ChangeOutcome> outcomes = story.change(2, 1, new Change.SetMembers(
          Stream.of("n1@n1:1=auxiliary", "n4@n4:1", "n5@n5:1").map(Seat::parse).toList()));
      story.at(5, () -> assertThat(outcomes).singleElement()
          .isInstanceOf(ChangeOutcome.Active.class));
    });
  }

  /** The leader tells only the master that the era is active. Then the leader crashes. */
  @Test
  void theLastAcceptorLearnsItsEraFromTheMaster() {
    Simulation untold = of(VARIANTS.verticalPaxos(), 2, 10).candidates(3).sabotage(parts ->
        parts.process(process -> new ForwardingProcess(process) {
          @Override
          public void onMessage(NodeId from, Message message) {
            if (!(message instanceof ReconfigMessage.ConfigurationActive active)
                || active.era().equals(Era.ZERO) || active.era().number() > 1) {
              inner.onMessage(from, message);
            }
          }
        }));
    tell(untold, story -> story.at(1.9, () -> {
      int leader = story.node(1).leading() ? 1 : 2;
      story.links.refusing(false);
      story.change(2, leader, new Change.Add(Seat.parse("n3@n3:1")));
      story.when(2, () -> story.node(leader).eras().active().number() == 1, () -> {
        story.links.cut(new LinkSet().addBoth(0, 2).addBoth(1, 2));
        story.node(3 - leader).crash();
      });
      story.at(2.3, () -> {
        assertThat(story.node(3).eras().active()).isEqualTo(Era.ZERO);
        story.node(leader).crash();
      });
      story.decides(3, 8, 9.5, true);
    }));
  }

  /** Only n1 knows what the old copy of n2 lacks, and the other two continue without it. */
  @ParameterizedTest
  @CsvSource({"false, ''", "true, DifferentLogsFound"})
  void afterAnUndetectedOldCopyTheReplicasMustNoticeThatTheyDiffer(
      boolean sabotaged, String property) {
    Story lost = new Story(story -> {
      story.at(2, () -> story.links.cut(new LinkSet().addBoth(2, 0).addBoth(2, 1)));
      story.copy(2, 2, 3.1);
      story.at(3, story.node(2)::crash);
      story.at(3.2, () -> {
        story.links.join(new LinkSet().addBoth(2, 1));
        story.links.cut(new LinkSet().addBoth(0, 1));
        story.node(2).start();
      });
      story.decides(3, 7, 8, true);
    });
    SimulationReport report = of(VARIANTS.multiPaxos(), 3, 9).script(lost, false)
        .sabotage(sabotaged ? Mutants.named("logs-not-compared") : Alteration.NONE).run();
    assertThat(report.fullyChecked()).isFalse();
    assertThat(report.property()).isEqualTo(property);
  }

  /**
   * The old copy of n1 goes on with the auxiliary. The log of n2 is longer, so n2 sees the
   * difference at once, and does not take the new era from n1.
   */
  @Test
  void aReplicaStopsIfItsLogDiffersFromThatOfAQuorumOfALaterEra() {
    Story lost = new Story(story -> {
      story.copy(1, 2, 12.1);
      story.powerFails(12);
      story.at(12.2, story.node(1)::start);
      story.decides(1, 16, 17, true);
      story.at(17, () -> {
        story.links.cut(new LinkSet().addBoth(1, 2));
        story.node(2).start();
      });
      story.at(18.5, () -> assertThat(List.of(story.node(1).up(), story.node(2).up()))
          .containsExactly(true, false));
    });
    SimulationReport report = of(VARIANTS.cheapPaxos(), 3, 19).script(lost, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(lost.open).as("events that did not happen").isZero();
  }

  /**
   * Another leader may replace the first undecided entry while a later one is still chosen. If that
   * one were far ahead, the time would jump.
   */
  @Test
  void whileDisksDoNotAnswerProposalsStayCloseToTheDecidedTime() {
    List<Long> undecided = new ArrayList<>();
    Observer times = new Observer() {
      @Override
      public void proposed(NodeRun run, Value value) {
        if (value.kind() == Value.Kind.BATCH) {
          undecided.add(Batch.timeMillis(value));
        }
      }

      @Override
      public void delivered(NodeRun run, InstanceId instance, Value value) {
        undecided.clear();
      }
    };
    Variant pipelined = VARIANTS.diskPaxos().with(BroadcastSettings.BATCH_COUNT, 1)
        .with(BroadcastSettings.WINDOW, 256);
    tell(of(pipelined, 3, 5).observe(times), story -> {
      story.at(2, () -> List.of(D1, D3).forEach(disk -> story.passives.away(disk, true)));
      story.at(3.5, () -> assertThat(undecided).hasSizeGreaterThan(2)
          .allMatch(millis -> millis - undecided.get(0) <= 500));
    });
  }
}
