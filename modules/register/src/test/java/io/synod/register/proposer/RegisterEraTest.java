package io.synod.register.proposer;

import static io.synod.register.Fixtures.N1;
import static io.synod.register.Fixtures.N2;
import static io.synod.register.Fixtures.N3;
import static io.synod.register.Fixtures.STORE;
import static io.synod.register.Fixtures.THREE;
import static io.synod.register.Fixtures.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.event.RegisterEvent.BallotStored;
import io.synod.api.event.RegisterEvent.Chosen;
import io.synod.api.event.RegisterEvent.PrefixDurable;
import io.synod.api.event.RegisterEvent.ReadEnded;
import io.synod.api.event.RegisterEvent.WriteAborted;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.BallotStarted;
import io.synod.api.message.RegisterMessage.Nack;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Role;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.plugin.FixedLimit;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.register.Phase1Outcome;
import io.synod.register.Fixtures;
import io.synod.register.RecordingEffects;
import io.synod.register.RecordingEffects.Effect.SentNow;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The register over the acceptors of two eras, whose answers the test writes by hand. */
class RegisterEraTest {
  private static final NodeId N4 = NodeId.of("n4");
  private static final NodeId N5 = NodeId.of("n5");
  private static final Era ONE = new Era(1);
  private static final Incarnation OTHER = new Incarnation(8);
  private static final Ballot OLD = new Ballot(1, N1, 0);
  private static final Ballot NEXT = OLD.nextForSameLeader();
  /** Three members that are meant by their stores. */
  private static final Configuration LATER = new Configuration(
      List.of(named(N3), named(N4), named(N5)), "majority");

  private final RecordingEffects asked = new RecordingEffects();
  private final Fixtures.ManualTimers timers = new Fixtures.ManualTimers();
  private final QuorumRegister register = new QuorumRegister(
      Fixtures.context(N1, asked, timers), Fixtures::majority);
  private final List<Phase1Outcome> reads = new ArrayList<>();
  private final List<String> heard = new ArrayList<>();

  @BeforeEach
  void listen() {
    register.onEvent(event -> {
      if (event instanceof ReadEnded read) {
        reads.add(read.outcome());
      } else if (event instanceof BallotStored stored) {
        heard.add("stored " + stored.ballot());
      } else if (event instanceof PrefixDurable durable) {
        heard.add("activated " + durable.ballot());
      } else if (event instanceof Chosen chosen) {
        heard.add("committed " + chosen.upTo() + " in " + chosen.ballot());
      } else if (event instanceof WriteAborted aborted) {
        heard.add("aborted " + aborted.ballot());
      }
    });
  }

  private static Member named(NodeId id) {
    return new Member(id, STORE, URI.create("node://h:1"), Role.ACCEPTOR);
  }

  private static Promise promise(Incarnation store, boolean firstStore, Vote... votes) {
    return new Promise(
        OLD, store, firstStore, InstanceId.FIRST, InstanceId.FIRST, Era.ZERO, Era.ZERO, Map.of(),
        List.of(votes));
  }

  private List<String> taken() {
    List<String> heardNow = List.copyOf(heard);
    heard.clear();
    return heardNow;
  }

  private List<NodeId> whomItAsked() {
    return asked.take().stream().map(effect -> ((SentNow) effect).to()).toList();
  }

  private void readInitialConfiguration() {
    register.read(OLD, Era.ZERO, THREE, InstanceId.FIRST);
  }

  private void startBallot(Ballot ballot, Era era, long low, Value... window) {
    Configuration configuration = era.equals(Era.ZERO) ? THREE : LATER;
    Phase1c phase1c = new Phase1c(ballot, era, configuration, InstanceId.of(low), List.of(window));
    register.startBallot(phase1c, !era.equals(Era.ZERO), false);
  }

  private void acks(Ballot ballot, Incarnation store, long upTo, NodeId... from) {
    Arrays.asList(from).forEach(
        id -> register.onReply(id, new Accepted(ballot, store, InstanceId.of(upTo))));
  }

  private void stores(Ballot ballot, Incarnation store, long held, NodeId... from) {
    Arrays.asList(from).forEach(
        id -> register.onReply(id, new BallotStarted(ballot, store, InstanceId.of(held))));
  }

  /** N1 leads in era 0, two values are written, the first is decided; then it hands over. */
  private void handOver() {
    startBallot(OLD, Era.ZERO, 1);
    register.write(InstanceId.of(1), value(1));
    register.write(InstanceId.of(2), value(2));
    register.flush();
    acks(OLD, STORE, 1, N1, N2);
    assertThat(taken()).contains("committed 1 in " + OLD);
    startBallot(NEXT, ONE, 2, value(2));
    register.decided(InstanceId.of(1));
  }

  @Test
  void onlyTheFirstStoreOfAnInitialMemberCountsInARead() {
    readInitialConfiguration();
    register.onReply(N1, promise(STORE, true));
    register.onReply(N2, promise(OTHER, false));
    register.onReply(N3, promise(OTHER, false));
    assertThat(reads).isEmpty();
    register.onReply(N2, promise(STORE, true));
    assertThat(reads).hasSize(1);
  }

  @Test
  void onlyTheNamedStoreCountsInARead() {
    register.read(OLD, ONE, LATER, InstanceId.FIRST);
    register.onReply(N3, promise(STORE, false));
    register.onReply(N4, promise(OTHER, true));
    register.onReply(N5, promise(OTHER, false));
    assertThat(reads).isEmpty();
    register.onReply(N5, promise(STORE, false));
    assertThat(reads).hasSize(1);
  }

  @Test
  void answersOfAStoreWithoutAVoteAreIgnored() {
    readInitialConfiguration();
    Vote forgotten = new Vote(InstanceId.FIRST, new Ballot(0, N2, 0), value(9));
    register.onReply(N1, promise(STORE, true));
    register.onReply(N3, promise(OTHER, false, forgotten));
    register.onReply(N2, promise(STORE, true));
    assertThat(((Phase1Outcome.Committed) reads.get(0)).votes()).isEmpty();
  }

  @Test
  void readConfigurationWaitsForAQuorumOfBothConfigurations() {
    readInitialConfiguration();
    Vote low = new Vote(InstanceId.FIRST, new Ballot(0, N2, 0), value(1));
    Vote high = new Vote(InstanceId.FIRST, new Ballot(0, N2, 1), value(2));
    register.onReply(N1, promise(STORE, true, low));
    register.onReply(N2, promise(STORE, true));
    assertThat(reads).hasSize(1);
    asked.take();
    register.readConfiguration(LATER);
    assertThat(whomItAsked()).as("who has not answered").containsExactlyInAnyOrder(N3, N4, N5);
    register.onReply(N4, promise(STORE, false, high));
    assertThat(reads).hasSize(1);
    register.onReply(N5, promise(STORE, false));
    assertThat(reads).hasSize(2);
    assertThat(((Phase1Outcome.Committed) reads.get(1)).votes()).containsExactly(high);
  }

  @Test
  void readConfigurationRepeatsLostRequests() {
    readInitialConfiguration();
    register.onReply(N1, promise(STORE, true));
    register.onReply(N2, promise(STORE, true));
    register.readConfiguration(LATER);
    register.onReply(N4, promise(STORE, false));
    asked.take();
    timers.advance(RegisterSettings.RESEND.defaultValue().toNanos());
    assertThat(whomItAsked()).containsExactlyInAnyOrder(N3, N5);
  }

  @Test
  void readConfigurationCompletesAtOnceIfAllHaveAnswered() {
    readInitialConfiguration();
    register.onReply(N1, promise(STORE, true));
    register.onReply(N2, promise(STORE, true));
    register.readConfiguration(new Configuration(
        List.of(Member.initial("n1", "h:1"), Member.initial("n2", "h:2")), "majority"));
    assertThat(reads).hasSize(2);
  }

  /** The next 1c would bring it all undecided values in one message. */
  @Test
  void anAuxiliaryInReserveLimitsWhatIsUndecided() {
    Member auxiliary = new Member(N4, STORE, URI.create("node://h:1"), Role.AUXILIARY);
    Configuration cheap = new Configuration(List.of(named(N1), named(N3), auxiliary), "majority");
    register.startBallot(new Phase1c(OLD, ONE, cheap, InstanceId.FIRST, List.of()), false, false);
    assertThat(register.room()).as("for a single command").isEqualTo(Long.MAX_VALUE);
    register.write(InstanceId.FIRST, Value.of(new byte[1]));
    assertThat(register.room()).isEqualTo(4L << 20);
    register.decided(InstanceId.FIRST);
    assertThat(register.room()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void commandsLeaveAnAuxiliaryVotesForTheSuspension() {
    Settings small = Settings.DEFAULTS.with(FixedLimit.TIMES_LEAST, 1);
    NodeContext usual = Fixtures.context(N1, asked, timers);
    QuorumRegister limited = new QuorumRegister(new NodeContext(N1, STORE, LATER, asked,
        usual.clock(), timers, usual.random(), usual.log(), small), Fixtures::majority);
    limited.onSuspected(Set.of(N3));
    Member auxiliary = new Member(N4, STORE, URI.create("node://h:1"), Role.AUXILIARY);
    Configuration cheap = new Configuration(List.of(named(N1), named(N3), auxiliary), "majority");
    limited.startBallot(new Phase1c(OLD, ONE, cheap, InstanceId.FIRST, List.of()), false, false);
    int votes = 0;
    while (limited.room() > 0 && votes < RegisterSettings.MAX_VOTES.in(small)) {
      limited.write(InstanceId.of(++votes), Value.of(new byte[1]));
    }
    assertThat(votes).isBetween(1, RegisterSettings.MAX_VOTES.in(small) / 2);
  }

  /** It was about to get another role, and the leader that had sent it the log is gone. */
  @Test
  void anAuxiliaryThatHasDeletedVotesIsAskedForTheLog() {
    Member auxiliary = new Member(N4, STORE, URI.create("node://h:1"), Role.AUXILIARY);
    register.read(OLD, ONE, new Configuration(List.of(named(N1), named(N3), auxiliary), "majority"),
        InstanceId.FIRST);
    register.onReply(N1, promise(STORE, true));
    register.onReply(N4, new Promise(
        OLD, STORE, true, InstanceId.of(3), InstanceId.of(3), ONE, ONE, Map.of(), List.of()));
    assertThat(((Phase1Outcome.Committed) reads.get(0)).holder()).contains(N4);
  }

  @Test
  void aReadReportsTheHighestErasAndAllConfigurations() {
    readInitialConfiguration();
    register.onReply(N1, new Promise(
        OLD, STORE, true, InstanceId.of(3), InstanceId.of(4), ONE, Era.ZERO, Map.of(ONE, LATER),
        List.of()));
    register.onReply(N2, new Promise(
        OLD, STORE, true, InstanceId.of(2), InstanceId.of(7), Era.ZERO, new Era(2),
        Map.of(new Era(2), THREE), List.of()));
    assertThat(reads).containsExactly(new Phase1Outcome.Committed(
        OLD, InstanceId.of(3), Optional.of(N1), InstanceId.of(7), ONE, new Era(2),
        Map.of(ONE, LATER, new Era(2), THREE), List.of()));
  }

  @Test
  void onlyTheNamedStoreCountsInAWrite() {
    startBallot(NEXT, ONE, 1, value(1));
    acks(NEXT, OTHER, 1, N3, N4);
    stores(NEXT, OTHER, 0, N3, N4);
    acks(NEXT, STORE, 1, N3);
    assertThat(taken()).isEmpty();
    acks(NEXT, STORE, 1, N4);
    assertThat(taken()).contains("committed 1 in " + NEXT);
  }

  @Test
  void the1cGoesOnlyToAcceptorsOfTheNewEra() {
    startBallot(OLD, Era.ZERO, 1);
    asked.take();
    startBallot(NEXT, ONE, 1);
    assertThat(asked.take()).hasSize(3).allSatisfy(effect -> {
      assertThat(((SentNow) effect).message()).isInstanceOf(StartBallot.class);
      assertThat(((SentNow) effect).to()).isIn(N3, N4, N5);
    });
  }

  @Test
  void votesInTheClosedBallotStillCount() {
    handOver();
    acks(OLD, STORE, 2, N2, N3);
    assertThat(taken()).containsExactly("committed 2 in " + OLD);
  }

  @Test
  void aRefusalInTheClosedBallotDoesNotDepose() {
    handOver();
    register.onReply(N3, new Nack(OLD, STORE, NEXT));
    assertThat(taken()).isEmpty();
    acks(NEXT, STORE, 2, N3, N4);
    assertThat(taken()).contains("committed 2 in " + NEXT);
  }

  /** An acceptor sends it if the network repeats a 1a after the 1c. */
  @Test
  void aRefusalThatNamesItsOwnBallotDoesNotDepose() {
    handOver();
    register.onReply(N3, new Nack(NEXT, STORE, NEXT));
    assertThat(taken()).isEmpty();
    acks(NEXT, STORE, 2, N3, N4);
    assertThat(taken()).contains("committed 2 in " + NEXT);
  }

  @Test
  void theClosedBallotEndsWhenItsValuesAreDecided() {
    handOver();
    register.decided(InstanceId.of(2));
    acks(OLD, STORE, 2, N2, N3);
    assertThat(taken()).isEmpty();
  }

  @Test
  void aNewLeadershipIgnoresVotesInTheBallotBefore() {
    startBallot(OLD, Era.ZERO, 1);
    register.write(InstanceId.of(1), value(1));
    register.flush();
    startBallot(new Ballot(2, N1, 0), ONE, 1);
    acks(OLD, STORE, 1, N1, N2);
    assertThat(taken()).isEmpty();
  }

  @Test
  void noValuesAreSentInTheClosedBallot() {
    handOver();
    asked.take();
    register.write(InstanceId.of(3), value(3));
    register.flush();
    timers.advance(Duration.ofSeconds(3).toNanos());
    register.flush();
    assertThat(asked.take()).isNotEmpty().allSatisfy(effect -> {
      if (((SentNow) effect).message() instanceof Accept accept) {
        assertThat(accept.ballot()).isEqualTo(NEXT);
      }
      assertThat(((SentNow) effect).message()).isNotInstanceOf(Prepare.class);
    });
  }

  @Test
  void anEraIsActiveWhenAWriteQuorumHasThePrefix() {
    startBallot(NEXT, ONE, 5);
    stores(NEXT, STORE, 4, N3);
    stores(NEXT, STORE, 3, N4, N5);
    assertThat(taken()).containsExactly("stored " + NEXT);
    stores(NEXT, OTHER, 4, N4);
    assertThat(taken()).as("another store").isEmpty();
    stores(NEXT, STORE, 4, N4);
    assertThat(taken()).containsExactly("activated " + NEXT);
    stores(NEXT, STORE, 4, N5);
    assertThat(taken()).as("told once").isEmpty();
  }

  @Test
  void acceptorsWithoutThePrefixAreAskedAgain() {
    startBallot(NEXT, ONE, 5);
    stores(NEXT, STORE, 4, N3);
    stores(NEXT, STORE, 3, N4, N5);
    asked.take();
    timers.advance(Duration.ofSeconds(3).toNanos());
    assertThat(whomItAsked()).containsExactlyInAnyOrder(N4, N5);
  }

  @Test
  void aBallotInAnActiveEraActivatesNone() {
    startBallot(OLD, Era.ZERO, 1);
    stores(OLD, STORE, 0, N1, N2, N3);
    assertThat(taken()).containsExactly("stored " + OLD);
  }

  @Test
  void steadyVotesDoNotPutOffTheQuestionForThePrefix() {
    startBallot(NEXT, ONE, 5);
    stores(NEXT, STORE, 3, N3, N4, N5);
    asked.take();

    for (int i = 5; i < 500; i++) {
      register.write(InstanceId.of(i), value(i));
      register.flush();
      timers.advance(Duration.ofMillis(2).toNanos());
      for (NodeId voter : LATER.acceptors()) {
        register.onReply(voter, new Accepted(NEXT, STORE, InstanceId.of(i)));
      }
    }

    assertThat(asked.take()).map(effect -> ((SentNow) effect).message())
        .anyMatch(StartBallot.class::isInstance)
        .filteredOn(Accept.class::isInstance).as("no value is repeated").hasSize(3 * 495);
  }
}
