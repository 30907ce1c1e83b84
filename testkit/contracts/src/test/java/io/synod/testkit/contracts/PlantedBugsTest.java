package io.synod.testkit.contracts;

import static io.synod.testkit.contracts.Altered.argument;
import static io.synod.testkit.contracts.Altered.around;
import static io.synod.testkit.contracts.Altered.each;
import static io.synod.testkit.contracts.Altered.with;
import static io.synod.testkit.contracts.LayerTestCluster.N1;
import static io.synod.testkit.contracts.LayerTestCluster.N2;
import static io.synod.testkit.contracts.LayerTestCluster.N3;
import static io.synod.testkit.contracts.LayerTestCluster.N4;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.effect.Effects;
import io.synod.api.event.ConsensusEvent;
import io.synod.api.event.ConsensusEvent.EarlierBallotsSettled;
import io.synod.api.event.RegisterEvent.BallotStored;
import io.synod.api.event.RegisterEvent.ReadEnded;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.BallotStarted;
import io.synod.api.message.RegisterMessage.LeadershipConfirmed;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.plugin.Plugins;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.register.Phase1Outcome;
import io.synod.api.register.RoundBasedRegister;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.Checkpoint;
import io.synod.testkit.contracts.Altered.Change;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Each bug is planted in a built-in module, and the named test of its contract must fail. */
class PlantedBugsTest {
  private static final String SENDS = "sendNow sendAfterSync";

  private static Change checkpointHas(String component, Object wrong) {
    return around(
        LocalAcceptor.class, "checkpoint", (args, made) -> with(made.call(), component, wrong));
  }

  private static <M> Change sends(Class<M> kind, String component, Object wrong) {
    return argument(Effects.class, SENDS, kind, sent -> with(sent, component, wrong));
  }

  private static <M> Change hears(Class<M> kind, String component, Object wrong) {
    return argument(RoundBasedRegister.class, "onReply", kind, m -> with(m, component, wrong));
  }

  private static Change readQuorumConfirmsIf(Predicate<Ballot> which) {
    return around(RoundBasedRegister.class, "startBallot", (args, proceed) -> {
      args[2] = (boolean) args[2] && !which.test(((Phase1c) args[0]).ballot());
      return proceed.call();
    });
  }

  @TestFactory
  Stream<DynamicTest> aCheckpointThatLosesAPartOfTheAcceptorIsFound() {
    return Map.of("promised", Ballot.BOTTOM, "votes", List.of(), "phase1c", Optional.empty(),
        "firstVote", InstanceId.FIRST, "decidedBelow", InstanceId.FIRST, "adopted", Era.ZERO)
        .entrySet().stream().map(lost -> acceptor(lost.getKey(),
            AcceptorContract::aCheckpointReplacesAllRecordsBeforeIt,
            checkpointHas(lost.getKey(), lost.getValue())));
  }

  @TestFactory
  Stream<DynamicTest> otherBugsAboutCheckpointsAreFound() {
    Change ignored = argument(LocalAcceptor.class, "recover", Checkpoint.class, any -> null);
    return Stream.of(
        acceptor("not replayed", AcceptorContract::votingGoesOnAfterACheckpoint, ignored),
        acceptor("lease forgotten", AcceptorContract::aGrantedLeaseSurvivesARestart, ignored),
        acceptor("stores of peers lost",
            AcceptorContract::aCheckpointKeepsThePartsOfTheOtherLayers,
            checkpointHas("seenStores", Map.of())),
        register("votes lost", RegisterContract::writeCommit, checkpointHas("votes", List.of())),
        broadcast("not replayed",
            BroadcastContract::decisionsAfterACheckpointSurviveARestartWithoutPeers,
            argument(TotalOrderBroadcast.class, "recover", Checkpoint.class, any -> null)),
        broadcast("ballot lost",
            BroadcastContract::theBallotOfFetchedDecisionsSurvivesRestartsAndCheckpoints,
            argument(TotalOrderBroadcast.class, "recover", Checkpoint.class,
                stored -> with(stored, "highestDecidedBallot", Ballot.BOTTOM))));
  }

  @TestFactory
  Stream<DynamicTest> bugsAboutTheIdentityOfStoresAreFound() {
    Incarnation named = LayerTestCluster.incarnation(N4);
    return Stream.of(
        register("each store is the first", RegisterContract::thePromiseOfAnotherStoreDoesNotCount,
            hears(Promise.class, "firstStore", true)),
        register("1b by id", RegisterContract::thePromiseOfAnotherStoreDoesNotCount,
            hears(Promise.class, "incarnation", named)),
        register("1b counts in all eras",
            RegisterContract::aPromiseCountsOnlyInTheConfigurationsThatNameItsStore,
            argument(RoundBasedRegister.class, "readConfiguration", Configuration.class,
                PlantedBugsTest::withoutStores)),
        register("stored 1c by id", RegisterContract::theVoteOfAnotherStoreDoesNotCount,
            hears(BallotStarted.class, "incarnation", named)),
        register("2b by id", RegisterContract::theVoteOfAnotherStoreDoesNotCount,
            hears(Accepted.class, "incarnation", named)),
        register("confirmation by id", RegisterContract::theVoteOfAnotherStoreDoesNotCount,
            hears(LeadershipConfirmed.class, "incarnation", named)),
        acceptor("votes for another store",
            AcceptorContract::onlyTheStoreThatAConfigurationNamesVotesInIt,
            argument(LocalAcceptor.class, "onRequest", StartBallot.class, m -> new StartBallot(
                with(m.phase1c(), "configuration", withoutStores(m.phase1c().configuration()))))),
        acceptor("always a voter", AcceptorContract::onlyTheStoreThatAConfigurationNamesVotesInIt,
            around(LocalAcceptor.class, "isVoter", (args, proceed) -> true)),
        acceptor("2b without store", AcceptorContract::anyOrderOfRequestsKeepsTheInvariants,
            sends(Accepted.class, "incarnation", Incarnation.FIRST_STORE)),
        broadcast("report without store", BroadcastContract::aReportOfProgressNamesTheStore,
            sends(NodeProgress.class, "incarnation", Incarnation.FIRST_STORE)));
  }

  private static Configuration withoutStores(Configuration named) {
    return named.members(named.members().stream()
        .map(member -> with(member, "incarnation", Incarnation.FIRST_STORE)).toList());
  }

  @TestFactory
  Stream<DynamicTest> bugsAboutConfirmationsAreFound() {
    Consumer<RegisterContract> test =
        RegisterContract::onlyAWriteQuorumConfirmsIfTheBallotDemandsIt;
    return Stream.of(
        register("ignored after a read", test, readQuorumConfirmsIf(ballot -> ballot.k() == 0)),
        register("ignored in next ballots", test, readQuorumConfirmsIf(ballot -> ballot.k() > 0)),
        register("old answers count", test, hears(LeadershipConfirmed.class, "round", 99L)),
        consensus("never demanded",
            ConsensusContract::withAMasterOnlyAWriteQuorumConfirmsLeadership,
            readQuorumConfirmsIf(any -> true)),
        consensus("asks although the era ends",
            ConsensusContract::aReadQuorumConfirmsNothingOnceAChangeIsWritten,
            each(RoundBasedRegister.class, "write", (inner, node) -> (args, proceed) -> {
              inner.confirm(1);
              return proceed.call();
            })),
        consensus("endless lease", ConsensusContract::aLeaderThatIsCutOffLosesItsLease,
            around(RoundBasedRegister.class, "holdsLease", (args, proceed) -> true)));
  }

  @TestFactory
  Stream<DynamicTest> bugsInCountingVotesAreFound() {
    Consumer<RegisterContract> named =
        RegisterContract::anAnswerCountsOnlyForTheInstancesThatItNames;
    return Stream.of(
        register("2b for all that was sent", named, misreads((reply, all) ->
            reply instanceof Accepted ? all : reply)),
        register("stored 1c for all that was sent", named, misreads((reply, all) ->
            reply instanceof BallotStarted ? all : reply)),
        register("2b of any ballot", RegisterContract::aVoteCountsOnlyInItsBallot,
            misreads((reply, all) ->
                reply instanceof Accepted ? with(reply, "ballot", all.ballot()) : reply)),
        register("counts messages", RegisterContract::repeatedVotesOfOneAcceptorCountOnce,
            alsoCountsFor(N3, true)),
        register("own vote assumed", RegisterContract::theOwnAcceptorCountsOnlyWhenItHasVoted,
            alsoCountsFor(N1, false)));
  }

  /** After each answer it hears another, made of that one and of a 2b for all its writes. */
  private static Change misreads(BiFunction<Reply, Accepted, Reply> other) {
    return each(RoundBasedRegister.class, "startBallot write onReply", (inner, node) -> {
      Ballot[] ballot = {Ballot.BOTTOM};
      InstanceId[] sent = {InstanceId.NONE};
      return (args, proceed) -> {
        Object result = proceed.call();
        if (args[0] instanceof Phase1c phase1c) {
          ballot[0] = phase1c.ballot();
        } else if (args[0] instanceof InstanceId instance) {
          sent[0] = instance;
        } else if (args[0] instanceof NodeId from) {
          inner.onReply(from, other.apply((Reply) args[1],
              new Accepted(ballot[0], LayerTestCluster.incarnation(from), sent[0])));
        }
        return result;
      };
    });
  }

  private static Change alsoCountsFor(NodeId other, boolean onlyRepeated) {
    return each(RoundBasedRegister.class, "onReply", (inner, node) -> {
      Set<Accepted> heard = new HashSet<>();
      return (args, proceed) -> {
        if (args[1] instanceof Accepted vote && !(onlyRepeated && heard.add(vote))) {
          inner.onReply(other, with(vote, "incarnation", LayerTestCluster.incarnation(other)));
        }
        return proceed.call();
      };
    });
  }

  @TestFactory
  Stream<DynamicTest> otherBugsOfRegistersAreFound() {
    Consumer<RegisterContract> marks =
        RegisterContract::aReadReportsTheHighestMarksAndErasOfItsQuorum;
    return Stream.of(
        register("firstVote ignored", marks, hears(Promise.class, "firstVote", InstanceId.FIRST)),
        register("active era ignored", marks, hears(Promise.class, "active", Era.ZERO)),
        register("prefix not awaited", RegisterContract::anEraIsActiveWhenAWriteQuorumHasThePrefix,
            hears(BallotStarted.class, "durablePrefix", InstanceId.of(9))),
        register("decision too early", RegisterContract::aWriteReportsOnlyRealDecisions,
            sends(Accept.class, "decided", InstanceId.of(2))),
        register("reads only its own votes",
            RegisterContract::itAndTheShippedRegisterTakeOverFromEachOther,
            argument(RoundBasedRegister.class, "onReply", Promise.class, m -> with(m, "votes",
                m.votes().stream().filter(vote -> !vote.ballot().proposer().equals(N2)).toList()))),
        register("one fixed quorum", RegisterContract::anyQuorumIsEnoughToReadWriteAndConfirm,
            around(Effects.class, SENDS, (args, proceed) ->
                args[0].equals(N3) && args[1] instanceof Accept ? null : proceed.call())),
        register("goes on after stop", RegisterContract::aStoppedProposerSendsAndReportsNothing,
            around(RoundBasedRegister.class, "stop", (args, proceed) -> null)),
        register("asks others first",
            RegisterContract::theLocalPromiseIsDurableBeforeOthersSeeTheBallot,
            each(Effects.class, "sendNow", (inner, node) -> (args, proceed) -> {
              inner.sendNow(N2, (Message) args[1]);
              return proceed.call();
            })),
        acceptor("discards silently", AcceptorContract::aPromiseShowsWhichVotesWereDiscarded,
            sends(Promise.class, "firstVote", InstanceId.FIRST)));
  }

  @TestFactory
  Stream<DynamicTest> otherBugsOfTheUpperLayersAreFound() {
    return Stream.of(
        consensus("gaps closed", ConsensusContract::aValueAfterAGapStaysAtItsInstance,
            argument(RoundBasedConsensus.class, "handle", ReadEnded.class, read -> new ReadEnded(
                with(read.outcome(), "votes", ((Phase1Outcome.Committed) read.outcome()).votes()
                    .stream().map(vote -> with(vote, "instance", InstanceId.FIRST)).toList())))),
        consensus("settled after the read",
            ConsensusContract::earlierBallotsAreSettledOnlyWhenTheirValuesAreDecided,
            each(RoundBasedConsensus.class, "handle", (inner, node) -> (args, proceed) -> {
              proceed.call();
              inner.ballot().map(BallotStored::new).ifPresent(inner::handle);
              return null;
            })),
        broadcast("any vote is the decision",
            BroadcastContract::aVoteOfAnEarlierBallotIsNotTakenForTheDecision,
            each(LocalAcceptor.class, "voteIn",
                (inner, node) -> (args, proceed) -> inner.vote((InstanceId) args[1]))),
        broadcast("fetched values not stored",
            BroadcastContract::decisionsAfterACheckpointSurviveARestartWithoutPeers,
            argument(Effects.class, "persist", DurableRecord.Learned.class, any -> null)),
        broadcast("reads as soon as it leads",
            BroadcastContract::theReadIndexOfANewLeaderCoversTheDecisionsOfTheOldOne,
            argument(TotalOrderBroadcast.class, "handle", ConsensusEvent.class, event ->
                event instanceof ConsensusEvent.Ready ready
                    ? new EarlierBallotsSettled(ready.ballot()) : event)));
  }

  @TestFactory
  Stream<DynamicTest> bugsInSmallerDutiesAreFound() {
    return Stream.of(
        acceptor("forgets too much", AcceptorContract::anAuxiliaryForgetsNoVoteAfterTheDecidedOnes,
            argument(LocalAcceptor.class, "forgetVotesUpTo", InstanceId.class, InstanceId::next)),
        acceptor("oldest vote", AcceptorContract::theNewestVoteIsTheLastBeforeAGap,
            each(LocalAcceptor.class, "newest",
                (inner, node) -> (args, proceed) -> inner.vote(InstanceId.FIRST))),
        broadcast("not fenced",
            BroadcastContract::aFencedMessageIsNotDeliveredAfterALaterLeaderHasBegun,
            each(TotalOrderBroadcast.class, "broadcastFenced",
                (inner, node) -> (args, proceed) -> inner.broadcast((byte[]) args[0]))),
        broadcast("always just heard", BroadcastContract::theAgeOfAReportIsInNanoseconds,
            around(TotalOrderBroadcast.class, "sinceLastHeard",
                (args, proceed) -> OptionalLong.of(0))),
        broadcast("never answers", BroadcastContract::aWaitForAcceptedMessagesIsAnsweredOnce,
            around(TotalOrderBroadcast.class, "afterAccepted", (args, proceed) -> null)));
  }

  private static DynamicTest found(String bug, Runnable test) {
    return DynamicTest.dynamicTest(bug,
        () -> assertThat(catchThrowable(test::run)).as(bug).isInstanceOf(AssertionError.class));
  }

  private static DynamicTest acceptor(String bug, Consumer<AcceptorContract> test, Change change) {
    return found(bug, () -> test.accept(new AcceptorContract() {
      @Override
      protected Plugins.Register plugin() {
        return Altered.register(change);
      }
    }));
  }

  private static DynamicTest register(String bug, Consumer<RegisterContract> test, Change change) {
    return found(bug, () -> test.accept(new RegisterContract() {
      @Override
      protected Plugins.Register plugin() {
        return Altered.register(change);
      }
    }));
  }

  private static DynamicTest consensus(
      String bug, Consumer<ConsensusContract> test, Change change) {
    return found(bug, () -> test.accept(new ConsensusContract() {
      @Override
      protected Plugins.Consensus plugin() {
        return Altered.consensus(change);
      }
    }));
  }

  private static DynamicTest broadcast(
      String bug, Consumer<BroadcastContract> test, Change change) {
    return found(bug, () -> test.accept(new BroadcastContract() {
      @Override
      protected Plugins.Broadcast plugin() {
        return Altered.broadcast(change);
      }
    }));
  }
}
