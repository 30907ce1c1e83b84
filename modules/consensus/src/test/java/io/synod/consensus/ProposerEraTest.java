package io.synod.consensus;

import static io.synod.consensus.FakeRegister.value;
import static io.synod.consensus.FakeRegister.vote;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.consensus.RoundBasedConsensus.Status;
import io.synod.api.event.LayerEventQueue;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Invariant;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.consensus.FakeRegister.Said;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** How the proposer finds its era, and how it continues in the next one. */
class ProposerEraTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final Ballot FIRST = new Ballot(1, N1, 0);
  private static final Ballot RIVAL = new Ballot(0, N2, 0);
  private static final Era ONE = new Era(1);
  private static final Era TWO = new Era(2);
  private static final Configuration OLD = members("n1");
  private static final Configuration NEW = members("n2");
  private static final Configuration LATEST = members("n3");

  private final LayerEventQueue events = new LayerEventQueue();
  private final FakeRegister register = new FakeRegister(events);
  private final ConfigurationSource configurations =
      new World(ConsensusMode.FAST, OLD).node(N1).configurations();
  private final RecordingListener listener = new RecordingListener(events, configurations);

  private static Configuration members(String id) {
    return new Configuration(List.of(Member.initial(id, "h:1")), "majority");
  }

  private static Value change(Era expected, Configuration next) {
    return new Reconfigure(expected, next).encode();
  }

  private static Vote changeVote(long instance, Era expected, Configuration next) {
    return new Vote(InstanceId.of(instance), RIVAL, change(expected, next));
  }

  private Proposer proposer(ConfigurationSource asked, ConsensusMode mode) {
    Proposer proposer = new Proposer(N1, new Incarnation(1), register, asked, mode);
    listener.connect(register, proposer);
    return proposer;
  }

  private Proposer leading(ConsensusMode mode) {
    Proposer proposer = proposer(configurations, mode);
    proposer.lead(InstanceId.FIRST);
    register.take();
    return proposer;
  }

  private Proposer ready(ConsensusMode mode) {
    Proposer proposer = leading(mode);
    register.commitRead();
    register.stored(FIRST);
    register.take();
    listener.take();
    return proposer;
  }

  @Test
  void theConfigurationInAVoteIsReadToo() {
    Proposer proposer = leading(ConsensusMode.FAST);
    register.commitRead(changeVote(1, Era.ZERO, NEW));
    assertThat(register.take()).containsExactly("read also [n2]");
    assertThat(proposer.status()).isEqualTo(Status.PREPARING);
    register.commitRead(changeVote(1, Era.ZERO, NEW), vote(2, RIVAL, 7));
    assertThat(register.take()).as("a vote alone makes no era: it goes on in the active one")
        .containsExactly("1c (1,n1,0) from 1 [makes 1, v7]");
  }

  @Test
  void configurationsAreReadAsLongAsVotesContainTheNextOne() {
    leading(ConsensusMode.FAST);
    register.commitRead(changeVote(1, Era.ZERO, NEW));
    assertThat(register.take()).containsExactly("read also [n2]");
    register.commitRead(changeVote(1, Era.ZERO, NEW), changeVote(2, ONE, LATEST));
    assertThat(register.take()).containsExactly("read also [n3]");
    register.commitRead(changeVote(1, Era.ZERO, NEW), changeVote(2, ONE, LATEST));
    assertThat(register.take()).containsExactly("1c (1,n1,0) from 1 [makes 1, makes 2]");
  }

  @Test
  void aReconfigureForAnotherEraIsIgnored() {
    leading(ConsensusMode.FAST);
    register.commitRead(changeVote(1, ONE, NEW));
    assertThat(register.take()).containsExactly("1c (1,n1,0) from 1 [makes 2]");
  }

  @Test
  void aDecidedEraIsReadAndUsed() {
    configurations.decided(change(Era.ZERO, NEW));
    leading(ConsensusMode.FAST);
    register.commitRead();
    assertThat(register.take()).containsExactly("read also [n2]");
    register.commitRead();
    assertThat(register.take())
        .containsExactly("1c (1,n1,0) from 1 [] in era 1 to open it");
  }

  @Test
  void anEraReportedAsActiveIsReadInTheNextBallot() {
    leading(ConsensusMode.FAST);
    Said said = Said.NOTHING.eras(TWO, ONE, Map.of(ONE, NEW, TWO, LATEST));
    register.commitRead(said);
    assertThat(listener.take()).containsExactly("active 2 of [n3]");
    assertThat(register.take()).containsExactly("read (1,n1,1) from 1 in era 2");
    register.commitRead(said);
    assertThat(register.take()).containsExactly("1c (1,n1,1) from 1 [] in era 2");
  }

  @Test
  void anEraBelowThatOfAStored1cBreaksAnInvariant() {
    Proposer proposer = leading(ConsensusMode.FAST);
    assertThatThrownBy(
        () -> register.commitRead(Said.NOTHING.eras(Era.ZERO, ONE, Map.of(ONE, NEW))))
        .isInstanceOf(Invariant.Broken.class).hasMessageContaining("below one adopted");
    assertThat(register.take()).isEmpty();
    assertThat(proposer.status()).isEqualTo(Status.PREPARING);
  }

  @Test
  void votesBelowDecidedBelowCountAsDecided() {
    leading(ConsensusMode.FAST);
    Said said = Said.NOTHING.decidedBelow(2).eras(Era.ZERO, ONE, Map.of(ONE, NEW));
    register.commitRead(said, changeVote(1, Era.ZERO, NEW));
    assertThat(register.take()).containsExactly("read also [n2]");
    assertThat(listener.take()).as("before all that may have voted are read").isEmpty();
    register.commitRead(said, changeVote(1, Era.ZERO, NEW), vote(2, RIVAL, 7));
    assertThat(listener.take()).containsExactly("decided 1 makes 1 in (1,n1,0)", "ready (1,n1,0)");
    assertThat(register.take())
        .containsExactly("1c (1,n1,0) from 2 [v7] in era 1 to open it");
  }

  @Test
  void decisionsWithoutAVoteAreFetchedFirst() {
    Proposer proposer = leading(ConsensusMode.FAST);
    register.commitRead(Said.NOTHING.decidedBelow(4), vote(1, RIVAL, 7), vote(3, RIVAL, 9));
    assertThat(listener.take())
        .containsExactly("decided 1 v7 in (1,n1,0)", "must learn up to 3 from anybody");
    assertThat(proposer.status()).isEqualTo(Status.PREPARING);
    assertThat(register.take()).isEmpty();
    proposer.onDecided(InstanceId.of(2));
    assertThat(listener.take()).containsExactly("decided 3 v9 in (1,n1,0)", "ready (1,n1,0)");
    assertThat(register.take()).containsExactly("1c (1,n1,0) from 4 []");
  }

  @Test
  void anEraInFetchedDecisionsIsReadToo() {
    Proposer proposer = leading(ConsensusMode.FAST);
    Said said = new Said(2, Optional.of(N2), 2, Era.ZERO, ONE, Map.of(ONE, NEW));
    register.commitRead(said);
    assertThat(listener.take()).containsExactly("must learn up to 1 from n2");
    configurations.decided(change(Era.ZERO, NEW));
    proposer.onDecided(InstanceId.FIRST);
    assertThat(register.take()).containsExactly("read also [n2]");
    register.commitRead(said);
    assertThat(register.take())
        .containsExactly("1c (1,n1,0) from 2 [] in era 1 to open it");
  }

  @Test
  void inFastModeTheNextBallotTakesOverAllProposals() {
    Proposer proposer = ready(ConsensusMode.FAST);
    proposer.propose(change(Era.ZERO, NEW));
    proposer.propose(value(2));
    proposer.propose(value(3));
    register.take();
    register.committed(FIRST, 1);
    assertThat(register.take()).containsExactly(
        "decided 1", "1c (1,n1,1) from 2 [v2, v3] in era 1 to open it");
    assertThat(listener.take()).containsExactly(
        "decided 1 makes 1 in (1,n1,0)", "handed over to (1,n1,1) in era 1");
    assertThat(proposer.ballot()).contains(FIRST.nextForSameLeader());
    assertThat(proposer.era()).isEqualTo(ONE);
    proposer.propose(value(4));
    assertThat(register.take()).as("behind the window").containsExactly("write 4 v4");
  }

  /** The acceptors of an era that has ended may be shut down. */
  @Test
  void aReadStartsAgainIfItsEraHasEnded() {
    Proposer proposer = leading(ConsensusMode.FAST);
    proposer.flush();
    assertThat(register.take()).isEmpty();
    configurations.activate(ONE, NEW);
    proposer.flush();
    proposer.flush();
    assertThat(register.take()).containsExactly("read (1,n1,1) from 1 in era 1");
  }

  @Test
  void theReadWaitsForTheAnswerOfTheMaster() {
    List<Consumer<ConfigurationSource.MasterReply>> then = new ArrayList<>();
    Proposer proposer =
        proposer(SlowMaster.asking("register", configurations, then), ConsensusMode.FAST);
    proposer.lead(InstanceId.FIRST);
    configurations.activate(ONE, NEW);
    proposer.flush();
    assertThat(register.take()).isEmpty();
    then.get(0).accept(new ConfigurationSource.MasterReply(FIRST, ONE));
    assertThat(register.take()).containsExactly("read (1,n1,0) from 1 in era 1");
  }

  @Test
  void safeValuesOfEarlierBallotsAreInThe1cOfTheNextEra() {
    leading(ConsensusMode.FAST);
    for (int i = 0; i < 2; i++) {
      register.commitRead(changeVote(1, Era.ZERO, NEW), vote(3, RIVAL, 7));
    }
    assertThat(register.take()).containsExactly(
        "read also [n2]", "1c (1,n1,0) from 1 [makes 1, SKIP, v7]");
    assertThat(listener.asked()).as("nobody else tells where it is").containsExactly(N2);
    register.committed(FIRST, 1);
    assertThat(register.take()).containsExactly(
        "decided 1", "1c (1,n1,1) from 2 [SKIP, v7] in era 1 to open it");
  }

  @Test
  void votesInTheClosedBallotStillDecide() {
    Proposer proposer = ready(ConsensusMode.FAST);
    proposer.propose(change(Era.ZERO, NEW));
    proposer.propose(value(2));
    register.committed(FIRST, 1);
    listener.take();
    register.committed(FIRST, 2);
    assertThat(listener.take()).containsExactly("decided 2 v2 in (1,n1,1)");
    register.abortWrite(FIRST, FIRST.nextForSameLeader());
    assertThat(listener.take()).as("its refusal is due to its own next ballot").isEmpty();
    assertThat(proposer.status()).isEqualTo(Status.READY);
    register.committed(FIRST.nextForSameLeader(), 2);
    assertThat(listener.take()).as("decided once").isEmpty();
  }

  @Test
  void aLearnedReconfigureStartsTheNextBallot() {
    Proposer proposer = ready(ConsensusMode.FAST);
    proposer.propose(change(Era.ZERO, NEW));
    proposer.propose(value(2));
    register.take();
    configurations.decided(change(Era.ZERO, NEW));
    proposer.onDecided(InstanceId.FIRST);
    assertThat(register.take()).containsExactly(
        "decided 1", "1c (1,n1,1) from 2 [v2] in era 1 to open it");
  }

  @Test
  void inTheNextEraConfirmWaitsForThe1c() {
    Proposer proposer = ready(ConsensusMode.FAST);
    proposer.propose(change(Era.ZERO, NEW));
    register.committed(FIRST, 1);
    register.take();
    listener.take();
    proposer.confirm();
    assertThat(register.take()).isEmpty();
    register.stored(FIRST.nextForSameLeader());
    assertThat(listener.take()).containsExactly("settled (1,n1,1)");
    assertThat(register.take()).containsExactly("confirm 1");
  }

  @Test
  void onlyTheCurrentBallotActivatesItsEra() {
    Proposer proposer = ready(ConsensusMode.FAST);
    proposer.propose(change(Era.ZERO, NEW));
    register.committed(FIRST, 1);
    listener.take();
    register.activated(FIRST);
    assertThat(listener.take()).isEmpty();
    register.activated(FIRST.nextForSameLeader());
    assertThat(listener.take()).containsExactly("active 1 of [n2]");
  }

  @Test
  void twoReconfiguresStartTwoBallots() {
    Proposer proposer = ready(ConsensusMode.FAST);
    proposer.propose(change(Era.ZERO, NEW));
    proposer.propose(change(ONE, LATEST));
    proposer.propose(value(3));
    register.committed(FIRST, 1);
    register.take();
    register.committed(FIRST.nextForSameLeader(), 2);
    assertThat(register.take()).containsExactly(
        "decided 2", "1c (1,n1,2) from 3 [v3] in era 2 to open it");
  }

  @Test
  void inClassicModeTheNextEraBeginsAfterTheRound() {
    Proposer proposer = ready(ConsensusMode.CLASSIC);
    proposer.propose(change(Era.ZERO, NEW));
    proposer.propose(value(2));
    register.commitRead();
    register.take();
    register.committed(FIRST.nextForSameLeader(), 1);
    assertThat(register.take()).as("its round has not ended").containsExactly("decided 1");
    register.committed(FIRST.nextForSameLeader(), 2);
    assertThat(register.take()).containsExactly("decided 2", "read (1,n1,2) from 3");
    register.commitRead();
    assertThat(register.take()).containsExactly("read also [n2]");
    register.commitRead();
    assertThat(register.take())
        .containsExactly("1c (1,n1,2) from 3 [] in era 1 to open it");
    assertThat(proposer.era()).isEqualTo(ONE);
  }

  @Test
  void inClassicModeAPendingEraKeepsItsBallotUntilItIsActive() {
    Proposer proposer = ready(ConsensusMode.CLASSIC);
    proposer.propose(change(Era.ZERO, NEW));
    register.commitRead();
    register.committed(FIRST.nextForSameLeader(), 1);
    register.commitRead();
    register.commitRead();
    Ballot opening = proposer.ballot().orElseThrow();
    proposer.propose(value(2));
    register.committed(opening, 2);
    assertThat(register.take()).contains("decided 2");
    assertThat(proposer.ballot()).contains(opening);

    register.activated(opening);
    proposer.propose(value(3));
    assertThat(register.take()).contains("read (1,n1,3) from 3 in era 1");
  }

  /** The master may have replaced the acceptors of this round. */
  @Test
  void withAMasterTheNextEraDoesNotWaitForTheRound() {
    List<Consumer<ConfigurationSource.MasterReply>> then = new ArrayList<>();
    Proposer proposer =
        proposer(SlowMaster.asking("requestNext", configurations, then), ConsensusMode.CLASSIC);
    proposer.lead(InstanceId.FIRST);
    register.commitRead();
    proposer.propose(value(1));
    register.commitRead();
    register.take();
    proposer.reconfigureThroughMaster(new Reconfigure(Era.ZERO, NEW));
    configurations.decided(change(Era.ZERO, NEW));
    then.get(0).accept(new ConfigurationSource.MasterReply(FIRST, Era.ZERO));
    assertThat(register.take()).containsExactly("1c (1,n1,2) from 1 [v1] in era 1 to open it");
  }

  /** The master has made the era in (1,n1,2): the ballot that is being read is too low for it. */
  @Test
  void aReadStartsAgainIfTheMasterDecidesTheNextEra() {
    List<Consumer<ConfigurationSource.MasterReply>> then = new ArrayList<>();
    Proposer proposer =
        proposer(SlowMaster.asking("requestNext", configurations, then), ConsensusMode.CLASSIC);
    proposer.lead(InstanceId.FIRST);
    register.commitRead();
    proposer.propose(value(1));
    register.take();
    proposer.reconfigureThroughMaster(new Reconfigure(Era.ZERO, NEW));
    configurations.decided(change(Era.ZERO, NEW));
    then.get(0).accept(new ConfigurationSource.MasterReply(FIRST, Era.ZERO));
    assertThat(register.take()).containsExactly("read (1,n1,2) from 1");
  }

  @Test
  void aSwitchToClassicModeAppliesToTheFirstProposal() {
    Proposer proposer = ready(ConsensusMode.FAST);
    proposer.propose(change(Era.ZERO, NEW.mode(ConsensusMode.CLASSIC)));
    proposer.propose(value(2));
    register.committed(FIRST, 1);
    register.take();
    proposer.propose(value(3));
    assertThat(register.take()).as("what is on its way ends first").isEmpty();
    register.committed(FIRST, 2);
    assertThat(register.take()).containsExactly("decided 2", "read (1,n1,2) from 3");
    register.commitRead();
    register.commitRead();
    assertThat(register.take()).containsExactly(
        "read also [n2]", "1c (1,n1,2) from 3 [v3] in era 1 to open it");
    register.committed(FIRST, 3);
    assertThat(register.take()).as("the read has ended that ballot").isEmpty();
  }

  @Test
  void afterASwitchToFastModeNoRoundReads() {
    Proposer proposer = ready(ConsensusMode.CLASSIC);
    proposer.propose(change(Era.ZERO, NEW.mode(ConsensusMode.FAST)));
    register.commitRead();
    register.committed(FIRST.nextForSameLeader(), 1);
    listener.take();
    register.commitRead();
    register.commitRead();
    assertThat(listener.take()).containsExactly("handed over to (1,n1,2) in era 1");
    register.take();
    proposer.propose(value(2));
    proposer.propose(value(3));
    assertThat(register.take()).containsExactly("write 2 v2", "write 3 v3");
  }

  @Test
  void aHigherBallotDeposesAfterAChangeOfEra() {
    Proposer proposer = ready(ConsensusMode.FAST);
    proposer.propose(change(Era.ZERO, NEW));
    proposer.propose(value(2));
    register.committed(FIRST, 1);
    proposer.onBallotSeen(FIRST.nextForSameLeader());
    assertThat(proposer.status()).as("its own").isEqualTo(Status.READY);
    listener.take();
    Ballot higher = new Ballot(2, N2, 0);
    proposer.onBallotSeen(higher);
    assertThat(listener.take()).containsExactly("deposed by " + higher);
    register.committed(FIRST, 2);
    register.committed(FIRST.nextForSameLeader(), 2);
    assertThat(listener.take()).as("nothing counts any more").isEmpty();
  }

  @Test
  void aLeaderRefusedByTheMasterUsesAHigherBallot() {
    List<Consumer<ConfigurationSource.MasterReply>> then = new ArrayList<>();
    Proposer proposer =
        proposer(SlowMaster.asking("requestNext", configurations, then), ConsensusMode.FAST);
    proposer.lead(InstanceId.FIRST);
    register.commitRead();
    register.take();
    listener.take();
    proposer.reconfigureThroughMaster(new Reconfigure(Era.ZERO, NEW));
    then.get(0).accept(new ConfigurationSource.MasterReply(new Ballot(4, N2, 0), Era.ZERO));
    assertThat(listener.take()).containsExactly("deposed by (4,n2,0) while preparing");
    proposer.lead(InstanceId.FIRST);
    assertThat(register.take()).containsExactly("read (5,n1,0) from 1");
  }

  /** Other nodes may know first that the change is decided, and go on in the next era. */
  @Test
  void aLeaderThatHasWrittenAChangeIsConfirmedOnlyInTheNextEra() {
    Proposer proposer = ready(ConsensusMode.FAST);
    proposer.propose(change(Era.ZERO, NEW));
    proposer.confirm();
    register.committed(FIRST, 1);
    assertThat(register.take()).doesNotContain("confirm 1");
    register.stored(FIRST.nextForSameLeader());
    assertThat(register.take()).containsExactly("confirm 1");
  }

  @Test
  void aClassicRoundThatOutlastsItsEraConfirmsNothing() {
    Proposer proposer = ready(ConsensusMode.CLASSIC);
    proposer.propose(change(Era.ZERO, NEW));
    proposer.propose(value(2));
    register.commitRead();
    Ballot round = FIRST.nextForSameLeader();
    register.committed(round, 1);
    register.silent(round);
    register.stored(round.nextForSameLeader());
    proposer.confirm();
    assertThat(register.take()).contains("1c (1,n1,2) from 2 [v2]").doesNotContain("confirm 1");
  }

  @Test
  void aChangeWithoutEffectHoldsNoReadBack() {
    Proposer proposer = ready(ConsensusMode.FAST);
    proposer.propose(change(TWO, NEW));
    proposer.confirm();
    assertThat(register.take()).contains("confirm 1");
  }
}
