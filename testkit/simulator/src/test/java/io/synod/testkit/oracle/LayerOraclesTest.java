package io.synod.testkit.oracle;

import static io.synod.testkit.oracle.Recorded.HIGH;
import static io.synod.testkit.oracle.Recorded.L1;
import static io.synod.testkit.oracle.Recorded.L2;
import static io.synod.testkit.oracle.Recorded.LOW;
import static io.synod.testkit.oracle.Recorded.N1;
import static io.synod.testkit.oracle.Recorded.N2;
import static io.synod.testkit.oracle.Recorded.at;
import static io.synod.testkit.oracle.Recorded.restarted;
import static io.synod.testkit.oracle.Recorded.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.ElectionMessage;
import io.synod.api.message.ElectionMessage.Alive;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.message.StoreCheckMessage.CommonHeartbeat;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.storage.DurableRecord;
import io.synod.testkit.oracle.history.BallotHistory;
import io.synod.testkit.oracle.history.LeaderHistory;
import io.synod.testkit.oracle.layer.Agreement;
import io.synod.testkit.oracle.layer.EventuallyOneLeader;
import io.synod.testkit.oracle.layer.OneLeaseholder;
import io.synod.testkit.oracle.layer.StableWhileHealthy;
import io.synod.testkit.oracle.layer.Termination;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * The properties of consensus and election; each oracle accepts a correct run and finds a
 * violation.
 */
class LayerOraclesTest {
  private final Recorded findings = new Recorded();
  private final BallotHistory ledger = Recorded.ledger();
  private final Termination termination = new Termination(findings, ledger);
  private final LeaderHistory leaders = new LeaderHistory();
  private Observers election = oraclesOf("omega");

  private Observers oraclesOf(String name) {
    return new Observers(List.of(leaders, new EventuallyOneLeader(findings, leaders),
        new StableWhileHealthy(findings, leaders, name)));
  }

  private void begin(NodeRun run, Ballot ballot) {
    termination.sent(run, N1, new Prepare(ballot, Era.ZERO, at(1)));
    ledger.sent(run, N1, new StartBallot(
        new Phase1c(ballot, Era.ZERO, Recorded.THREE, at(1), List.of())));
  }

  private void propose(NodeRun run, Ballot ballot, long instance) {
    ledger.sent(run, N1, new Accept(
        ballot, at(instance), List.of(value((int) instance)), InstanceId.NONE));
  }

  private void decided(NodeRun run, Ballot ballot, long instance) {
    termination.layer(
        run, new LayerEvent.Decided(ballot, at(instance), value((int) instance)));
  }

  private void bothProposeAndTheHigherBallotDecides() {
    begin(L1, LOW);
    begin(L2, HIGH);
    propose(L1, LOW, 1);
    propose(L2, HIGH, 1);
    decided(L2, HIGH, 1);
  }

  private void names(NodeRun run, NodeId leader) {
    election.layer(run, new LayerEvent.LeaderChanged(Optional.ofNullable(leader)));
  }

  @Test
  void anAbortBecauseOfAnotherProposerIsAccepted() {
    begin(L1, LOW);
    begin(L2, HIGH);
    termination.layer(L1, new LayerEvent.Deposed(LOW, HIGH));
    findings.green();
  }

  @Test
  void anAbortWithoutAnyOtherProposerIsFound() {
    begin(L1, LOW);
    begin(L1, LOW.nextForSameLeader());
    termination.layer(L1, new LayerEvent.Deposed(LOW, LOW));
    findings.red(Termination.class, "no process has begun a higher ballot");
  }

  @Test
  void aLaterProposalInALowerBallotThatCommitsIsFound() {
    bothProposeAndTheHigherBallotDecides();
    propose(L1, LOW, 2);
    decided(L1, LOW, 1);
    findings.green();
    decided(L1, LOW, 2);
    findings.red(Termination.class, "(1,n1,0) proposed at instance 2");
  }

  @Test
  void aProposalThatTheNextBallotOfItsLeaderRepeatsIsNotLate() {
    final Ballot next = LOW.nextForSameLeader();
    bothProposeAndTheHigherBallotDecides();
    begin(L1, next);
    propose(L1, next, 1);
    propose(L1, next, 2);
    decided(L1, next, 1);
    findings.green();
    decided(L1, next, 2);
    findings.red(Termination.class, "proposed at instance 2");
  }

  @Test
  void theEndOfACommonElectionMayChangeTheLeader() {
    election.started(L1);
    election.started(L2);
    names(L1, N1);
    names(L2, N1);
    election.calm();
    election.sent(L1, N2, new CommonHeartbeat(
        new Alive(new TreeMap<>(), Optional.empty()), false, false));
    names(L1, N2);
    names(L2, N2);
    findings.green();
    names(L2, N1);
    findings.red(StableWhileHealthy.class, "agreed on n2");
  }

  @Test
  void agreementCountsDecisionsOfProposers() {
    Agreement oracle = new Agreement(findings);
    oracle.delivered(L1, at(1), value(1));
    oracle.layer(L2, new LayerEvent.Decided(HIGH, at(1), value(1)));
    findings.green();
    oracle.layer(L2, new LayerEvent.Decided(HIGH, at(1), value(2)));
    findings.red(Agreement.class, "instance 1");
  }

  @Test
  void allRunningProcessesAgreeOnOneLeader() {
    election.started(L1);
    election.started(L2);
    assertThat(election.settled()).isFalse();
    names(L1, N2);
    names(L2, N2);
    assertThat(election.settled()).isTrue();
    election.ended(List.of());
    findings.green();
  }

  @Test
  void twoLeadersAtTheEndAreFound() {
    election.started(L1);
    election.started(L2);
    names(L1, N1);
    names(L2, N2);
    election.ended(List.of());
    findings.red(EventuallyOneLeader.class, "n1 names n1, n2 names n2");
  }

  @Test
  void aDeadLeaderAtTheEndIsFound() {
    election.started(L1);
    election.started(L2);
    names(L1, N2);
    names(L2, N2);
    election.stopped(L2);
    election.ended(List.of());
    findings.red(EventuallyOneLeader.class, "n1 names n2");
  }

  @Test
  void aChangeWithoutAnyFaultIsFound() {
    election.started(L1);
    election.started(L2);
    names(L1, N1);
    election.calm();
    names(L2, N1);
    names(L2, N1);
    findings.green();
    names(L2, N2);
    findings.red(StableWhileHealthy.class, "agreed on n1");
  }

  private void allAgreeOnN2AfterTheRestartOfN1() {
    election.started(L2);
    election.calm();
    election.started(L1);
    names(L1, N2);
    names(L2, N2);
  }

  @Test
  void aRestartedMemberMustNotDeposeTheLeaderOfOmega() {
    allAgreeOnN2AfterTheRestartOfN1();
    names(L1, N1);
    findings.red(StableWhileHealthy.class, "agreed on n2");
  }

  @Test
  void theFirstHeartbeatOfARestartedCandidateMayUnsettleTheOthers() {
    election = oraclesOf("plain");
    allAgreeOnN2AfterTheRestartOfN1();
    election.sent(L1, N2, new Alive(Map.of(N1, 1L), Optional.empty()));
    names(L2, null);
    names(L2, N2);
    findings.green();
    election.sent(L1, N2, new Alive(Map.of(N1, 1L), Optional.empty()));
    names(L2, null);
    findings.red(StableWhileHealthy.class, "agreed on n2");
  }

  @Test
  void aRestartedMemberMayTakeOverOnceWhenItBecomesACandidate() {
    election = oraclesOf("plain");
    allAgreeOnN2AfterTheRestartOfN1();
    names(L1, N1);
    names(L2, N1);
    findings.green();
    names(L2, N2);
    findings.red(StableWhileHealthy.class, "agreed on n1");
  }

  @Test
  void aLateMemberMayFollowTheLeaderLater() {
    election.started(L1);
    election.started(L2);
    names(L1, N1);
    names(L2, N1);
    election.calm();
    entersNextEra(L1);
    names(L1, N1);
    names(L2, null);
    entersNextEra(L2);
    names(L2, N1);
    findings.green();
    names(L2, N2);
    findings.red(StableWhileHealthy.class, "agreed on n1");
  }

  private void entersNextEra(NodeRun run) {
    election.persisted(run, new DurableRecord.Activated(new Era(1), Recorded.THREE));
  }

  @Test
  void aChangeOfLeaderDuringFaultsIsAccepted() {
    election.started(L1);
    names(L1, N1);
    names(L1, N2);
    election.calm();
    election.stopped(L1);
    election.started(restarted(L1));
    names(restarted(L1), N1);
    findings.green();
  }

  @Test
  void twoLeaseholdersAreFoundAgainOnceTheyKnowTheSameEra() {
    OneLeaseholder oracle = new OneLeaseholder(findings);
    DurableRecord change = new DurableRecord.Activated(Era.ZERO.next(), Recorded.THREE);
    Runnable bothClaim = () -> List.of(L1, L2, L1).forEach(
        run -> oracle.sent(run, Recorded.N3, new ElectionMessage.RequestLease(1, 1, true)));

    oracle.persisted(L1, change);
    bothClaim.run();
    findings.green();
    oracle.persisted(L2, change);
    bothClaim.run();
    findings.red(OneLeaseholder.class, "without interruption");
  }
}
