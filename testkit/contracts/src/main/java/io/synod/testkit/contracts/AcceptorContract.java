package io.synod.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.api.event.AcceptorEvent;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.BallotStarted;
import io.synod.api.message.RegisterMessage.ConfirmLeadership;
import io.synod.api.message.RegisterMessage.LeadershipConfirmed;
import io.synod.api.message.RegisterMessage.Nack;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.ReadLeaseGranted;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.message.RegisterMessage.Request;
import io.synod.api.message.RegisterMessage.RequestReadLease;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.storage.DurableRecord;
import io.synod.register.readlease.LeaseSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * The properties of the acceptor of every register: the acceptor's steps of Lamport's PCon, with 1c
 * messages stored, one promise for all instances, and cumulative 2b messages. The test of a plugin
 * extends this class and provides the plugin.
 */
public abstract class AcceptorContract extends PluginContract {
  private static final int SEEDS = 60;
  private static final int STEPS = 80;
  private static final String NOT_RESTORED =
      "does not apply: no acceptor is restored after a crash";
  private static final InstanceId ONE = InstanceId.of(1);
  private static final Ballot B1 = new Ballot(1, NodeId.of("n1"), 0);
  private static final Ballot B2 = new Ballot(1, NodeId.of("n2"), 0);
  private static final Ballot B3 = new Ballot(2, NodeId.of("n1"), 0);

  /** The plugin under test. */
  protected abstract Plugins.Register plugin();

  final Plugins.Register tested() {
    return injected(plugin());
  }

  /** Settings for the plugin. */
  protected Settings settings() {
    return Settings.DEFAULTS;
  }

  private AcceptorHarness bench() {
    AcceptorHarness bench = new AcceptorHarness(tested(), settings());
    bench.acceptor().confirmFirstStore(true);
    return bench;
  }

  private static Value value(int number) {
    return Value.of(new byte[] {1, (byte) number});
  }

  private static Prepare prepare(Ballot ballot) {
    return new Prepare(ballot, Era.ZERO, ONE);
  }

  private static StartBallot startBallot(Ballot ballot, int... window) {
    List<Value> values = new ArrayList<>();
    for (int number : window) {
      values.add(value(number));
    }
    return new StartBallot(new Phase1c(ballot, Era.ZERO, AcceptorHarness.THREE, ONE, values));
  }

  private static Accept accept(Ballot ballot, long first, int... numbers) {
    List<Value> values = new ArrayList<>();
    for (int number : numbers) {
      values.add(value(number));
    }
    return new Accept(ballot, InstanceId.of(first), values, InstanceId.NONE);
  }

  private static <T extends Reply> T only(List<AcceptorHarness.Answer> answers, Class<T> kind) {
    List<Reply> replies = answers.stream().map(AcceptorHarness.Answer::reply)
        .filter(kind::isInstance).toList();
    assertThat(replies).as("answers of kind %s among %s", kind.getSimpleName(), answers)
        .hasSize(1);
    return kind.cast(replies.get(0));
  }

  @Test
  void aStoreWithoutAVoteSaysSoAndDoesNotVote() {
    AcceptorHarness bench = new AcceptorHarness(tested(), settings());
    assertThat(only(bench.ask(prepare(B1)), Promise.class).firstStore()).isFalse();
    for (Request request : List.of(startBallot(B1, 5), accept(B1, 1, 5),
        new ConfirmLeadership(B1, 1))) {
      assertThat(bench.ask(request)).isEmpty();
    }
    assertThat(bench.acceptor().vote(ONE)).isNull();
  }

  @Test
  void requestsInTheBallotOfAnotherNodeAreIgnored() {
    AcceptorHarness bench = bench();
    assertThat(bench.askAs(NodeId.of("n3"), prepare(B1))).isEmpty();
    assertThat(bench.acceptor().promised()).isEqualTo(Ballot.BOTTOM);
  }

  @Test
  void phase1bPromisesAndReportsNoVotesAtFirst() {
    AcceptorHarness bench = bench();
    Promise promise = only(bench.ask(prepare(B2)), Promise.class);
    assertThat(promise.ballot()).isEqualTo(B2);
    assertThat(promise.votes()).isEmpty();
    assertThat(bench.acceptor().promised()).isEqualTo(B2);
    assertThat(only(bench.ask(prepare(B2)), Promise.class)).isEqualTo(promise);
  }

  @Test
  void requestsBelowThePromiseAreRefused() {
    AcceptorHarness bench = bench();
    bench.ask(prepare(B2));
    for (Request late : List.of(
        prepare(B1), startBallot(B1, 5), accept(B1, 1, 5), new ConfirmLeadership(B1, 1))) {
      List<AcceptorHarness.Answer> answers = bench.ask(late);
      assertThat(only(answers, Nack.class).promised()).as("%s", late).isEqualTo(B2);
      assertThat(answers).hasSize(1);
    }
    assertThat(bench.acceptor().promised()).isEqualTo(B2);
    assertThat(bench.acceptor().vote(ONE)).isNull();
  }

  @Test
  void thereIsNoVoteWithoutAStored1c() {
    AcceptorHarness bench = bench();
    bench.ask(prepare(B1));
    bench.ask(accept(B1, 1, 5));
    assertThat(bench.acceptor().vote(ONE)).isNull();
  }

  @Test
  void aStored1cVotesForItsSafeValues() {
    AcceptorHarness bench = bench();
    bench.ask(prepare(B1));
    List<AcceptorHarness.Answer> answers = bench.ask(startBallot(B1, 5, 6));
    assertThat(only(answers, BallotStarted.class).ballot()).isEqualTo(B1);
    assertThat(bench.acceptor().voteIn(B1, ONE)).isEqualTo(value(5));
    assertThat(bench.acceptor().voteIn(B1, InstanceId.of(2))).isEqualTo(value(6));
  }

  @Test
  void a1cWithoutAnEarlierPromiseIsAlsoAPromise() {
    AcceptorHarness bench = bench();
    bench.ask(startBallot(B2, 5));
    assertThat(bench.acceptor().promised()).isEqualTo(B2);
    only(bench.ask(prepare(B1)), Nack.class);
  }

  @Test
  void phase2bIsCumulativeUpToTheFirstGap() {
    AcceptorHarness bench = bench();
    bench.ask(startBallot(B1));
    assertThat(only(bench.ask(accept(B1, 1, 5, 6)), Accepted.class).upTo())
        .isEqualTo(InstanceId.of(2));
    assertThat(bench.ask(accept(B1, 5, 9))).noneMatch(
        answer -> answer.reply() instanceof Accepted vote && vote.upTo().number() > 2);
    assertThat(only(bench.ask(accept(B1, 3, 7, 8)), Accepted.class).upTo().number())
        .isBetween(4L, 5L);
  }

  @Test
  void aVoteInABallotIsNotReplaced() {
    AcceptorHarness bench = bench();
    bench.ask(startBallot(B1));
    bench.ask(accept(B1, 1, 5));
    bench.ask(accept(B1, 1, 6));
    assertThat(bench.acceptor().voteIn(B1, ONE)).isEqualTo(value(5));
  }

  @Test
  void aPromiseReportsTheVoteOfTheHighestBallot() {
    AcceptorHarness bench = bench();
    bench.ask(startBallot(B1));
    bench.ask(accept(B1, 1, 5, 6));
    assertThat(only(bench.ask(prepare(B2)), Promise.class).votes()).containsExactly(
        new Vote(ONE, B1, value(5)), new Vote(InstanceId.of(2), B1, value(6)));
    bench.ask(startBallot(B2, 5));
    assertThat(only(bench.ask(prepare(B3)), Promise.class).votes()).containsExactly(
        new Vote(ONE, B2, value(5)), new Vote(InstanceId.of(2), B1, value(6)));
  }

  @Test
  void onlyTheHighestPromisedBallotIsConfirmed() {
    AcceptorHarness bench = bench();
    bench.ask(startBallot(B1));
    assertThat(only(bench.ask(new ConfirmLeadership(B1, 3)), LeadershipConfirmed.class).round())
        .isEqualTo(3);
    bench.ask(prepare(B2));
    only(bench.ask(new ConfirmLeadership(B1, 4)), Nack.class);
  }

  @Test
  void anAnswerWaitsUntilItsRecordsAreOnDisk() {
    AcceptorHarness bench = bench();
    for (Request request : List.of(prepare(B1), startBallot(B1, 5), accept(B1, 2, 6),
        prepare(B2))) {
      int before = bench.journal().size();
      List<AcceptorHarness.Answer> answers = bench.ask(request);
      assertThat(answers).isNotEmpty();
      assertThat(bench.journal()).as("journal after %s", request)
          .hasSizeGreaterThanOrEqualTo(tested().stable() ? before + 1 : before);
      assertThat(answers).as("answers to %s wait for the fsync", request).allMatch(
          answer -> answer.waited() && answer.journal() == bench.journal().size());
    }
  }

  /** The 1c of era 1, which names that store of the acceptor. */
  private static StartBallot naming(Incarnation store, Ballot ballot, long first) {
    Configuration three = AcceptorHarness.THREE;
    Configuration next = three.members(three.members().stream()
        .map(member -> new Member(member.id(), store, member.acceptor(), member.role())).toList());
    return new StartBallot(
        new Phase1c(ballot, Era.ZERO.next(), next, InstanceId.of(first), List.of(value(5))));
  }

  @Test
  void onlyTheStoreThatAConfigurationNamesVotesInIt() {
    for (boolean first : List.of(true, false)) {
      AcceptorHarness bench = new AcceptorHarness(tested(), settings());
      bench.acceptor().confirmFirstStore(first);
      for (Request request : List.of(
          naming(new Incarnation(99), B1, 1), accept(B1, 1, 5), new ConfirmLeadership(B1, 1))) {
        assertThat(bench.ask(request)).as("the 1c names another store").isEmpty();
      }
      assertThat(bench.acceptor().isVoter()).isFalse();
      assertThat(bench.events()).isEmpty();
      only(bench.ask(naming(AcceptorHarness.STORE, B2, 1)), BallotStarted.class);
      assertThat(bench.acceptor().isVoter()).isTrue();
      assertThat(bench.acceptor().hasAnswered()).isTrue();
      assertThat(bench.events()).contains(new AcceptorEvent.StoreNamed());
    }
  }

  @Test
  void aPromiseShowsWhichVotesWereDiscarded() {
    AcceptorHarness bench = bench();
    bench.ask(startBallot(B1, 5, 6, 7));
    bench.acceptor().discardVotesUpTo(InstanceId.of(2));
    Promise promise = only(bench.ask(prepare(B2)), Promise.class);
    assertThat(promise.firstVote().number()).isLessThanOrEqualTo(3);
    for (long i = promise.firstVote().number(); i <= 3; i++) {
      assertThat(promise.votes()).as("the votes from firstVote on")
          .contains(new Vote(InstanceId.of(i), B1, value((int) i + 4)));
    }
  }

  @Test
  void anAuxiliaryForgetsNoVoteAfterTheDecidedOnes() {
    AcceptorHarness bench = bench();
    bench.ask(startBallot(B1, 5, 6, 7));
    bench.acceptor().forgetVotesUpTo(InstanceId.of(2));
    Promise promise = only(bench.ask(prepare(B2)), Promise.class);
    assertThat(promise.firstVote().number()).isLessThanOrEqualTo(3);
    for (long i = promise.firstVote().number(); i <= 3; i++) {
      assertThat(promise.votes()).as("the votes from firstVote on")
          .contains(new Vote(InstanceId.of(i), B1, value((int) i + 4)));
    }
  }

  @Test
  void theNewestVoteIsTheLastBeforeAGap() {
    AcceptorHarness bench = bench();
    bench.ask(startBallot(B1));
    assertThat(bench.acceptor().newest()).isNull();
    bench.ask(accept(B1, 1, 5, 6));
    bench.ask(accept(B1, 5, 9));
    assertThat(bench.acceptor().newest()).isEqualTo(value(6));
  }

  @Test
  void aCheckpointReplacesAllRecordsBeforeIt() {
    assumeTrue(tested().stable(), NOT_RESTORED);
    AcceptorHarness bench = bench();
    bench.ask(startBallot(B1, 1, 2, 3, 5, 6, 7));
    bench.ask(naming(AcceptorHarness.STORE, B2, 4));
    bench.ask(accept(B2, 5, 6));
    bench.acceptor().discardVotesUpTo(InstanceId.of(2));
    Prepare prepare = new Prepare(B3, Era.ZERO, InstanceId.of(3));
    Promise before = only(bench.ask(prepare), Promise.class);
    for (int checkpoints = 0; checkpoints < 2; checkpoints++) {
      bench.compact(InstanceId.of(2));
      bench.restart();
      assertThat(bench.acceptor().promised()).as("the promise after a checkpoint").isEqualTo(B3);
      assertThat(bench.acceptor().currentBallot().map(Phase1c::ballot))
          .as("the 1c after a checkpoint").contains(B2);
      assertThat(bench.acceptor().isVoter()).as("isVoter after a checkpoint").isTrue();
      Promise after = only(bench.ask(prepare), Promise.class);
      assertThat(after.votes()).as("the votes after a checkpoint").isEqualTo(before.votes());
      assertThat(after.adopted()).as("the era after a checkpoint").isEqualTo(before.adopted());
      assertThat(after.decidedBelow()).as("decidedBelow").isEqualTo(before.decidedBelow());
      assertThat(after.firstVote()).as("firstVote").isBetween(before.firstVote(), prepare.from());
    }
  }

  @Test
  void votingGoesOnAfterACheckpoint() {
    assumeTrue(tested().stable(), NOT_RESTORED);
    AcceptorHarness bench = bench();
    bench.ask(startBallot(B1, 5, 6));
    bench.acceptor().discardVotesUpTo(ONE);
    bench.compact(ONE);
    bench.ask(accept(B1, 3, 7));
    bench.restart();
    assertThat(only(bench.ask(accept(B1, 4, 8)), Accepted.class).upTo().number()).isEqualTo(4);
  }

  @Test
  void aCheckpointKeepsThePartsOfTheOtherLayers() {
    var given = new LocalAcceptor.CheckpointContext(3, true,
        Map.of(B2.proposer(), new Incarnation(8)),
        KnownConfigurations.initial(AcceptorHarness.THREE), B3, ONE);
    AcceptorHarness bench = bench();
    bench.ask(startBallot(B1, 5));
    bench.acceptor().discardVotesUpTo(ONE);
    DurableRecord.Checkpoint made = bench.acceptor().checkpoint(given);
    assertThat(new LocalAcceptor.CheckpointContext(made.epoch(), made.admitted(), made.seenStores(),
        made.eras(), made.highestDecidedBallot(), made.decided())).isEqualTo(given);
  }

  /** An acceptor need not grant leases. */
  @Test
  void aGrantedLeaseSurvivesARestart() {
    assumeTrue(tested().stable(), NOT_RESTORED);
    long nanos = settings().nanos(LeaseSettings.DURATION);
    for (boolean checkpoint : List.of(false, true)) {
      AcceptorHarness bench = bench();
      bench.ask(startBallot(B1));
      long end = bench.now() + nanos;
      boolean granted = bench.ask(new RequestReadLease(B1, 1, nanos)).stream()
          .anyMatch(answer -> answer.reply() instanceof ReadLeaseGranted);
      if (checkpoint) {
        bench.compact(InstanceId.NONE);
      }
      bench.restartAtOnce();
      assertThat(bench.ask(prepare(B2))).as("answers to another proposer during the lease")
          .noneMatch(answer -> granted && bench.now() < end && answer.reply() instanceof Promise);
    }
  }

  /**
   * Requests in random order, with restarts: promises never decrease, and each 1b reports all
   * votes.
   */
  @Test
  void anyOrderOfRequestsKeepsTheInvariants() {
    for (int seed = 0; seed < SEEDS; seed++) {
      AcceptorRun run = new AcceptorRun(bench(), tested().stable());
      Random random = new Random(seed);
      for (int step = 0; step < STEPS; step++) {
        run.step(any(random, step), random.nextInt(10) == 0);
      }
    }
  }

  /** Ballots grow, because an acceptor that has promised the last one would only refuse. */
  private static Request any(Random random, int step) {
    Ballot ballot = new Ballot(1 + step / 16, NodeId.of("n" + (1 + random.nextInt(2))), 0);
    int instance = 1 + random.nextInt(4);
    return switch (random.nextInt(5)) {
      case 0 -> prepare(ballot);
      case 1 -> startBallot(ballot);
      case 2 -> new ConfirmLeadership(ballot, instance);
      default -> accept(ballot, instance, valueOf(ballot, instance));
    };
  }

  /** One value per ballot and instance, as with real proposers. */
  private static int valueOf(Ballot ballot, int instance) {
    return (int) (ballot.n() * 20 + ballot.proposer().name().charAt(1) + instance);
  }
}
