package io.synod.testkit.contracts;

import static io.synod.testkit.contracts.LayerTestCluster.N1;
import static io.synod.testkit.contracts.LayerTestCluster.N2;
import static io.synod.testkit.contracts.LayerTestCluster.N3;
import static io.synod.testkit.contracts.LayerTestCluster.N4;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.api.event.RegisterEvent;
import io.synod.api.event.RegisterEvent.BallotStored;
import io.synod.api.event.RegisterEvent.Chosen;
import io.synod.api.event.RegisterEvent.PrefixDurable;
import io.synod.api.event.RegisterEvent.WriteAborted;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.BallotStarted;
import io.synod.api.message.RegisterMessage.LeadershipConfirmed;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.register.Phase1Outcome;
import io.synod.quorum.WriteAllPlugin;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.Variants;
import java.util.List;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;

/**
 * The properties of every round-based register (Deconstructing Paxos, §3.1), over the acceptors of
 * its plugin: the four properties, and what {@link io.synod.api.register.RoundBasedRegister}
 * promises. {@link AcceptorContract} tests the acceptor alone. The test of a plugin extends this
 * class and provides the plugin.
 */
public abstract class RegisterContract extends PluginContract {
  private static final int SEEDS = 100;
  private static final Incarnation OTHER_STORE = new Incarnation(99);

  private final Variant builtIn = new Variants().multiPaxos();

  /** The plugin under test. */
  protected abstract Plugins.Register plugin();

  final Plugins.Register tested() {
    return injected(plugin());
  }

  /** Settings for the plugin. */
  protected Settings settings() {
    return Settings.DEFAULTS;
  }

  static Value value(int number) {
    return Value.of(new byte[] {1, (byte) (number >> 8), (byte) number});
  }

  /** The quorum system over its acceptors. */
  protected Plugins.Quorum quorum() {
    return builtIn.quorum();
  }

  /** Three initial members and one other process. */
  private LayerTestCluster<RegisterNode> world(Plugins.Quorum quorum) {
    return new LayerTestCluster<>(
        builtIn.with(settings()).with(tested()).with(injected(quorum)), 3, 1,
        RegisterNode::new);
  }

  /** n1 in its first ballot; all acceptors have stored its 1c. */
  static Ballot opened(LayerTestCluster<RegisterNode> world, Value... window) {
    RegisterNode n1 = world.node(N1);
    n1.read(n1.ballot(1));
    world.settle();
    n1.startBallot(n1.ballot(1), window);
    world.settle();
    return n1.ballot(1);
  }

  static Phase1Outcome.Committed committed(Phase1Outcome outcome) {
    assertThat(outcome).isInstanceOf(Phase1Outcome.Committed.class);
    return (Phase1Outcome.Committed) outcome;
  }

  @Test
  void repeatedAnswersOfOneAcceptorAreNoReadQuorum() {
    LayerTestCluster<RegisterNode> world = world(quorum());
    RegisterNode n1 = world.node(N1);
    world.hold(sent -> sent.remote() || sent.message() instanceof Promise);
    n1.read(n1.ballot(1));
    world.settle();
    List<LayerTestCluster.Sent> own = world.inFlight().stream()
        .filter(sent -> sent.message() instanceof Promise).toList();
    assertThat(own).isNotEmpty();
    for (int copy = 0; copy < 3; copy++) {
      own.forEach(sent -> n1.hear(N1, sent.message()));
    }
    assertThat(n1.reads()).isEmpty();
    world.hold(sent -> sent.touches(N3));
    world.settle();
    assertThat(n1.reads()).as("once").hasSize(1);
    assertThat(committed(n1.reads().get(0)).votes()).isEmpty();
  }

  @Test
  void aWriteCommitsWithAWriteQuorumAndNotBefore() {
    LayerTestCluster<RegisterNode> world = world(quorum());
    Ballot ballot = opened(world);
    world.hold(sent -> sent.touches(N2) || sent.touches(N3));
    world.node(N1).write(1, value(1));
    world.node(N1).write(2, value(2));
    world.settle();
    assertThat(world.node(N1).told()).containsExactly(new BallotStored(ballot));
    world.hold(sent -> sent.touches(N3));
    world.settle();
    assertThat(world.node(N1).told()).endsWith(new Chosen(ballot, InstanceId.of(2)));
  }

  @Test
  void anAnswerCountsOnlyForTheInstancesThatItNames() {
    for (int received = 0; received < 3; received++) {
      new VoteCounting(world(quorum())).lateAnswers(received, N2, N3);
      new VoteCounting(world(new WriteAllPlugin())).lateAnswers(received, N3);
    }
  }

  @Test
  void repeatedVotesOfOneAcceptorCountOnce() {
    new VoteCounting(world(new WriteAllPlugin())).repeatedAnswers();
  }

  @Test
  void aVoteCountsOnlyInItsBallot() {
    new VoteCounting(world(new WriteAllPlugin())).answersOfAnEarlierBallot(true);
    new VoteCounting(world(new WriteAllPlugin())).answersOfAnEarlierBallot(false);
  }

  @Test
  void theOwnAcceptorCountsOnlyWhenItHasVoted() {
    new VoteCounting(world(quorum())).missingOwnVote();
  }

  @Test
  void readsAndWritesCountTheQuorumsOfTheConfiguration() {
    LayerTestCluster<RegisterNode> world = world(new WriteAllPlugin());
    world.hold(sent -> sent.touches(N2) || sent.touches(N3));
    RegisterNode n1 = world.node(N1);
    n1.read(n1.ballot(1));
    world.settle();
    assertThat(n1.reads()).as("one acceptor is a read quorum").hasSize(1);
    n1.startBallot(n1.ballot(1), value(1));
    world.hold(sent -> sent.touches(N3));
    world.settle();
    assertThat(n1.told()).as("a write quorum needs all acceptors").isEmpty();
    world.heal();
    world.settle();
    assertThat(n1.told()).contains(
        new BallotStored(n1.ballot(1)), new Chosen(n1.ballot(1), InstanceId.FIRST));
  }

  @Test
  void aReadReturnsTheHighestVoteOfEveryInstance() {
    LayerTestCluster<RegisterNode> world = world(quorum());
    Ballot first = opened(world, value(1), value(2));
    RegisterNode n2 = world.node(N2);
    n2.read(n2.ballot(2));
    world.settle();
    assertThat(committed(n2.reads().get(0)).votes()).containsExactly(
        new Vote(InstanceId.of(1), first, value(1)), new Vote(InstanceId.of(2), first, value(2)));
    n2.startBallot(n2.ballot(2), value(1));
    world.settle();
    world.node(N3).read(world.node(N3).ballot(3));
    world.settle();
    assertThat(committed(world.node(N3).reads().get(0)).votes()).containsExactly(
        new Vote(InstanceId.of(1), n2.ballot(2), value(1)),
        new Vote(InstanceId.of(2), first, value(2)));
  }

  @Test
  void aWriteThatAbortedMayStillBeRead() {
    LayerTestCluster<RegisterNode> world = world(quorum());
    Ballot ballot = opened(world);
    world.hold(sent -> sent.touches(N2) || sent.from().equals(N3));
    world.node(N1).write(1, value(1));
    world.settle();
    world.heal();
    world.lose(sent -> sent.touches(N1));
    RegisterNode n2 = world.node(N2);
    n2.read(n2.ballot(2));
    world.settle();
    assertThat(committed(n2.reads().get(0)).votes()).as("n3 had voted")
        .containsExactly(new Vote(InstanceId.FIRST, ballot, value(1)));
    world.heal();
    world.settle();
    assertThat(world.node(N1).told()).endsWith(new WriteAborted(ballot, n2.ballot(2)));
  }

  @Test
  void aRefusedProposerReportsItOnceAndStops() {
    LayerTestCluster<RegisterNode> world = world(quorum());
    Ballot ballot = opened(world);
    RegisterNode n1 = world.node(N1);
    world.node(N2).read(world.node(N2).ballot(2));
    world.settle();
    n1.write(1, value(1));
    world.settle();
    Ballot next = n1.nextBallot();
    n1.read(next);
    world.settle();
    assertThat(n1.told()).containsExactly(
        new BallotStored(ballot), new WriteAborted(ballot, world.node(N2).ballot(2)));
    assertThat(n1.reads().get(1)).as("a refusal is an outcome, not an exception").isEqualTo(
        new Phase1Outcome.Aborted(next, world.node(N2).ballot(2)));
    world.lose(sent -> false);
    world.hold(sent -> true);
    world.pass(10_000);
    assertThat(world.inFlight()).isEmpty();
  }

  @Test
  void readWriteAbort() {
    histories(RegisterRun::readWriteAbort);
  }

  @Test
  void readWriteCommit() {
    histories(RegisterRun::readWriteCommit);
  }

  @Test
  void readCommit() {
    histories(RegisterRun::readCommit);
  }

  @Test
  void writeCommit() {
    histories(RegisterRun::writeCommit);
  }

  /**
   * Checks a property on many histories. The property returns how many operations it has checked.
   */
  private void histories(ToIntFunction<RegisterRun> property) {
    SeedReporter.checkSeeds(SEEDS, SEEDS,
        seed -> property.applyAsInt(new RegisterRun(world(quorum()), tested().stable(), seed)));
  }

  @Test
  void itAndTheShippedRegisterTakeOverFromEachOther() {
    new RegisterSwap(tested(), () -> world(quorum())).takeTurns();
  }

  @Test
  void itAndTheShippedRegisterMayCompete() {
    new RegisterSwap(tested(), () -> world(quorum())).compete();
  }

  @Test
  void lostMessagesAreRepeatedUntilTheyAreAnswered() {
    LayerTestCluster<RegisterNode> world = world(quorum());
    RegisterNode n1 = world.node(N1);
    for (int turn = 0; turn < 3; turn++) {
      world.lose(LayerTestCluster.Sent::remote);
      if (turn == 0) {
        n1.read(n1.ballot(1));
      } else if (turn == 1) {
        n1.startBallot(n1.ballot(1));
      } else {
        n1.write(1, value(1));
      }
      world.pass(20_000);
      world.heal();
      world.pass(20_000);
    }
    assertThat(n1.reads()).hasSize(1);
    assertThat(n1.told()).containsExactly(
        new BallotStored(n1.ballot(1)), new Chosen(n1.ballot(1), InstanceId.FIRST));
  }

  /** After a restart, a proposer that has forgotten its ballots must not use one of them again. */
  @Test
  void theLocalPromiseIsDurableBeforeOthersSeeTheBallot() {
    assumeTrue(tested().stable(), "does not apply: no acceptor is restored after a crash");
    LayerTestCluster<RegisterNode> world = world(quorum());
    RegisterNode n1 = world.node(N1);
    world.hold(sent -> true);
    n1.read(n1.ballot(5));
    world.settle();
    if (world.inFlight().stream().noneMatch(s -> s.remote() && s.message() instanceof Prepare)) {
      world.hold(LayerTestCluster.Sent::remote);
      world.settle();
    }
    assertThat(world.inFlight()).as("the read continues").anyMatch(LayerTestCluster.Sent::remote);
    n1.restart();
    assertThat(n1.acceptor().promised()).isEqualTo(n1.ballot(5));
  }

  @Test
  void aFurtherConfigurationIsReadInTheSameBallot() {
    LayerTestCluster<RegisterNode> world = world(quorum());
    RegisterNode n1 = world.node(N1);
    n1.read(n1.ballot(1));
    world.settle();
    world.hold(sent -> sent.touches(N4));
    n1.readAlso(world.members(N1, N4));
    world.settle();
    assertThat(n1.reads()).as("n1 alone is no majority of the two").hasSize(1);
    world.heal();
    world.settle();
    assertThat(n1.reads()).hasSize(2);
    assertThat(committed(n1.reads().get(1)).ballot()).isEqualTo(n1.ballot(1));
    assertThat(world.node(N4).acceptor().promised()).isEqualTo(n1.ballot(1));
  }

  /** Phase 1c in the next ballot of the same leader. */
  @Test
  void theNextBallotWritesToTheAcceptorsOfItsEra() {
    LayerTestCluster<RegisterNode> world = world(quorum());
    Ballot round = opened(world);
    RegisterNode n1 = world.node(N1);
    world.hold(sent -> sent.touches(N2) || sent.touches(N4));
    n1.write(1, value(1));
    n1.startBallot(new Phase1c(n1.nextBallot(), Era.ZERO.next(), world.members(N1, N2, N4),
        InstanceId.FIRST, List.of(value(1))), true);
    n1.write(2, value(2));
    world.settle();
    assertThat(n1.told()).doesNotContain(new Chosen(round, InstanceId.of(2)));
    world.heal();
    world.settle();
    assertThat(n1.told()).contains(new PrefixDurable(round), new Chosen(round, InstanceId.of(2)));
    assertThat(world.node(N3).acceptor().vote(InstanceId.of(2))).as("n3 has left").isNull();
  }

  /** An acceptor that does not hold the log below the 1c could not tell what was decided there. */
  @Test
  void anEraIsActiveWhenAWriteQuorumHasThePrefix() {
    LayerTestCluster<RegisterNode> world = world(quorum());
    RegisterNode n1 = world.node(N1);
    n1.read(n1.ballot(1));
    world.settle();
    Phase1c phase1c = new Phase1c(
        n1.ballot(1), Era.ZERO.next(), world.initialConfiguration(), InstanceId.of(3), List.of());
    n1.startBallot(phase1c, true);
    world.settle();
    assertThat(n1.told()).containsExactly(new BallotStored(n1.ballot(1)));
    hold(world.node(N1), 2);
    hold(world.node(N2), 1);
    world.settle();
    assertThat(n1.told()).hasSize(1);
    hold(world.node(N2), 2);
    world.settle();
    assertThat(n1.told()).endsWith(new PrefixDurable(n1.ballot(1)));
  }

  private static void hold(RegisterNode node, long upTo) {
    node.turn(() -> node.acceptor().discardVotesUpTo(InstanceId.of(upTo)));
  }

  @Test
  void aQuorumConfirmsOnlyTheHighestBallot() {
    LayerTestCluster<RegisterNode> world = world(quorum());
    opened(world);
    RegisterNode n1 = world.node(N1);
    world.hold(sent -> sent.remote() && sent.message() instanceof LeadershipConfirmed);
    n1.confirm(1);
    world.settle();
    assertThat(n1.told()).as("n1 alone").doesNotContain(new RegisterEvent.LeadershipConfirmed(1));
    world.heal();
    world.settle();
    assertThat(n1.told()).contains(new RegisterEvent.LeadershipConfirmed(1));
    world.lose(sent -> sent.touches(N1));
    world.node(N2).read(world.node(N2).ballot(2));
    world.settle();
    n1.confirm(2);
    world.heal();
    world.settle();
    assertThat(n1.told()).doesNotContain(new RegisterEvent.LeadershipConfirmed(2));
  }

  @Test
  void aLeaseExcludesOtherProposersUntilItEnds() {
    LayerTestCluster<RegisterNode> world = world(quorum());
    opened(world);
    RegisterNode n1 = world.node(N1);
    world.settleUntil(n1.register()::holdsLease);
    world.lose(sent -> sent.touches(N1));
    world.node(N2).read(world.node(N2).ballot(2));
    for (int millis = 0; millis < 5_000 && world.node(N2).reads().isEmpty(); millis++) {
      boolean leased = n1.register().holdsLease();
      world.pass(1);
      assertThat(leased && !world.node(N2).reads().isEmpty()).as("after %s ms", millis).isFalse();
    }
    assertThat(world.node(N2).reads()).as("a lease that is not renewed ends").hasSize(1);
    assertThat(n1.register().holdsLease()).isFalse();
  }

  @Test
  void aWriteReportsOnlyRealDecisions() {
    LayerTestCluster<RegisterNode> world = world(quorum());
    opened(world, value(1));
    RegisterNode n1 = world.node(N1);
    n1.register().decided(InstanceId.FIRST);
    assertThat(n1.register().flush()).as("no write could carry the decision").isFalse();
    world.hold(sent -> true);
    n1.write(2, value(2));
    n1.write(3, value(3));
    world.settle();
    assertThat(world.inFlight()).isNotEmpty().noneMatch(sent ->
        sent.message() instanceof Accept accept && InstanceId.FIRST.before(accept.decided()));
  }

  @Test
  void anyQuorumIsEnoughToReadWriteAndConfirm() {
    for (NodeId away : List.of(N2, N3)) {
      LayerTestCluster<RegisterNode> world = world(quorum());
      world.lose(sent -> sent.touches(away));
      Ballot ballot = opened(world);
      world.lose(sent -> sent.touches(away.equals(N2) ? N3 : N2));
      world.node(N1).write(1, value(1));
      world.node(N1).confirm(1);
      world.pass(20_000);
      assertThat(world.node(N1).reads()).as("without %s", away).hasSize(1);
      assertThat(world.node(N1).told()).as("with %s instead of the other one", away).contains(
          new Chosen(ballot, InstanceId.FIRST), new RegisterEvent.LeadershipConfirmed(1));
    }
  }

  /** With these quorums, any single acceptor can let another leader continue in a later era. */
  @Test
  void onlyAWriteQuorumConfirmsIfTheBallotDemandsIt() {
    for (boolean fromTheStart : List.of(true, false)) {
      LayerTestCluster<RegisterNode> world = world(new WriteAllPlugin());
      RegisterNode n1 = world.node(N1);
      if (fromTheStart) {
        n1.needWriteQuorumToConfirm();
      }
      opened(world);
      if (fromTheStart) {
        confirmsOnlyWithN3(world, 1);
      }
      n1.needWriteQuorumToConfirm();
      n1.startBallot(n1.nextBallot());
      world.settle();
      confirmsOnlyWithN3(world, 2);
      confirmsOnlyWithN3(world, 3);
    }
  }

  private static void confirmsOnlyWithN3(LayerTestCluster<RegisterNode> world, long request) {
    RegisterEvent confirmed = new RegisterEvent.LeadershipConfirmed(request);
    world.hold(sent -> sent.touches(N3));
    world.node(N1).confirm(request);
    world.settle();
    assertThat(world.node(N1).told())
        .as("confirmedByWriteQuorum is true, and only a read quorum has answered")
        .doesNotContain(confirmed);
    world.heal();
    world.settle();
    assertThat(world.node(N1).told()).contains(confirmed);
  }

  @Test
  void thePromiseOfAnotherStoreDoesNotCount() {
    for (NodeId emptied : List.of(N1, N2, N4)) {
      LayerTestCluster<RegisterNode> world = world(quorum());
      RegisterNode n1 = world.node(N1);
      world.node(emptied).loseStore();
      world.lose(sent -> sent.touches(N3));
      n1.read(n1.ballot(1));
      world.settle();
      if (emptied.equals(N4)) { // a store that a configuration names by its incarnation
        n1.readAlso(world.members(N1, N3, N4));
        world.settle();
      }
      assertThat(n1.reads()).as("%s has a new, empty store, so it completes no quorum", emptied)
          .hasSize(emptied.equals(N4) ? 1 : 0);
    }
  }

  @Test
  void aPromiseCountsOnlyInTheConfigurationsThatNameItsStore() {
    LayerTestCluster<RegisterNode> world = world(quorum());
    RegisterNode n1 = world.node(N1);
    world.lose(sent -> sent.touches(N3));
    n1.read(n1.ballot(1));
    world.settle();
    Configuration initial = world.initialConfiguration();
    n1.readAlso(initial.members(initial.members().stream().map(m -> m.id().equals(N2)
        ? new Member(N2, OTHER_STORE, m.acceptor(), m.role()) : m).toList()));
    world.settle();
    assertThat(n1.reads()).as("the next configuration names another store of n2").hasSize(1);
  }

  @Test
  void theVoteOfAnotherStoreDoesNotCount() {
    LayerTestCluster<RegisterNode> world = world(quorum());
    RegisterNode n1 = world.node(N1);
    n1.read(n1.ballot(1));
    world.settle();
    world.lose(sent -> sent.touches(N2));
    n1.startBallot(new Phase1c(n1.ballot(1), Era.ZERO.next(), world.members(N1, N2, N4),
        InstanceId.FIRST, List.of()), true);
    ignoresAnswersOfAnotherStore(world);
    n1.write(1, value(1));
    n1.confirm(1);
    ignoresAnswersOfAnotherStore(world);
  }

  private static void ignoresAnswersOfAnotherStore(LayerTestCluster<RegisterNode> world) {
    RegisterNode n1 = world.node(N1);
    world.hold(sent -> sent.from().equals(N4));
    world.settle();
    List<RegisterEvent> before = n1.told();
    for (LayerTestCluster.Sent sent : world.inFlight()) {
      if (sent.message() instanceof BallotStarted m) {
        n1.hear(N4, new BallotStarted(m.ballot(), OTHER_STORE, m.durablePrefix()));
      } else if (sent.message() instanceof Accepted m) {
        n1.hear(N4, new Accepted(m.ballot(), OTHER_STORE, m.upTo()));
      } else if (sent.message() instanceof LeadershipConfirmed m) {
        n1.hear(N4, new LeadershipConfirmed(m.ballot(), OTHER_STORE, m.round()));
      }
    }
    world.settle();
    assertThat(n1.told()).as("the configuration names another store of n4").isEqualTo(before);
    world.hold(sent -> false);
    world.settle();
    assertThat(n1.told()).as("the right store counts").hasSizeGreaterThan(before.size());
  }

  @Test
  void aReadReportsTheHighestMarksAndErasOfItsQuorum() {
    for (NodeId ahead : List.of(N2, N3)) {
      LayerTestCluster<RegisterNode> world = world(quorum());
      world.lose(sent -> sent.touches(N1));
      Era era = Era.ZERO.next();
      world.node(ahead).hear(N1, new StartBallot(new Phase1c(world.node(N1).ballot(1), era,
          world.initialConfiguration(), InstanceId.of(5), List.of())));
      world.node(ahead).configurations().activate(era, world.initialConfiguration());
      hold(world.node(ahead), 2);
      world.node(N2).read(world.node(N2).ballot(2));
      world.settle();
      Phase1Outcome.Committed read = committed(world.node(N2).reads().get(0));
      assertThat(List.of(read.firstVote(), read.decidedBelow())).as("firstVote, decidedBelow")
          .containsExactly(InstanceId.of(3), InstanceId.of(5));
      assertThat(List.of(read.active(), read.adopted())).as("active, adopted").containsOnly(era);
      assertThat(read.configurations()).containsKey(era);
    }
  }

  @Test
  void aStoppedProposerSendsAndReportsNothing() {
    LayerTestCluster<RegisterNode> world = world(quorum());
    opened(world);
    RegisterNode n1 = world.node(N1);
    List<RegisterEvent> before = n1.told();
    world.hold(sent -> sent.message() instanceof Reply);
    n1.write(1, value(1));
    world.settle();
    n1.turn(() -> n1.register().holdsLease());
    world.run();
    n1.turn(() -> n1.register().stop());
    world.hold(sent -> sent.from().equals(N1) && !(sent.message() instanceof Reply));
    world.run();
    assertThat(n1.register().holdsLease()).isFalse();
    world.pass(10_000);
    assertThat(n1.told()).isEqualTo(before);
    assertThat(world.inFlight()).isEmpty();
  }
}
