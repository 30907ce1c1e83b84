package io.synod.testkit.oracle;

import static io.synod.testkit.oracle.Recorded.HIGH;
import static io.synod.testkit.oracle.Recorded.L1;
import static io.synod.testkit.oracle.Recorded.L2;
import static io.synod.testkit.oracle.Recorded.LOW;
import static io.synod.testkit.oracle.Recorded.at;
import static io.synod.testkit.oracle.Recorded.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.plugin.Settings;
import io.synod.api.register.Phase1Outcome;
import io.synod.quorum.MajorityPlugin;
import io.synod.quorum.WriteAllPlugin;
import io.synod.testkit.oracle.history.BallotHistory;
import io.synod.testkit.oracle.history.LeaderQuorums;
import io.synod.testkit.oracle.history.RegisterHistory;
import io.synod.testkit.oracle.layer.ReadCommit;
import io.synod.testkit.oracle.layer.ReadWriteAbort;
import io.synod.testkit.oracle.layer.ReadWriteCommit;
import io.synod.testkit.oracle.layer.WriteCommit;
import io.synod.testkit.simulator.Variants;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * The four properties of the round-based register; each oracle accepts a correct run and finds a
 * violation.
 */
class RegisterPropertiesTest {
  private final Recorded findings = new Recorded();
  private final RegisterHistory ledger = new RegisterHistory();
  private final Observers all = new Observers(List.of(
      new ReadWriteAbort(findings, ledger), new ReadWriteCommit(findings, ledger, era -> true),
      ledger, new ReadCommit(findings, ledger), new WriteCommit(findings, ledger)));

  private void read(NodeRun run, Ballot ballot) {
    all.layer(run, new LayerEvent.ReadInvoked(ballot, Era.ZERO, at(1)));
  }

  private void readCommits(NodeRun run, Ballot ballot, Vote... votes) {
    all.layer(run, returned(ballot, votes));
  }

  private static LayerEvent returned(Ballot ballot, Vote... votes) {
    return new LayerEvent.ReadReturned(at(1), new Phase1Outcome.Committed(
        ballot, at(1), Optional.empty(), at(1), Era.ZERO, Era.ZERO, Map.of(), List.of(votes)));
  }

  private void readAborts(NodeRun run, Ballot ballot, Ballot higher) {
    all.layer(run, new LayerEvent.ReadReturned(
        at(1), new Phase1Outcome.Aborted(ballot, higher)));
  }

  private void write(NodeRun run, Ballot ballot, long instance, Value value) {
    all.layer(run, new LayerEvent.WriteInvoked(ballot, Era.ZERO, at(instance), List.of(value)));
  }

  private void writeCommits(NodeRun run, Ballot ballot, long upTo) {
    all.layer(run, new LayerEvent.WriteCommitted(ballot, at(upTo)));
  }

  /** Two ballots, one after the other, as they should be. */
  private void goodRun() {
    read(L1, LOW);
    readCommits(L1, LOW);
    write(L1, LOW, 1, value(1));
    write(L1, LOW, 2, value(2));
    writeCommits(L1, LOW, 1);
    read(L2, HIGH);
    readCommits(L2, HIGH, new Vote(at(1), LOW, value(1)));
    write(L2, HIGH, 1, value(1));
    all.layer(L1, new LayerEvent.WriteAborted(LOW, HIGH));
    writeCommits(L2, HIGH, 1);
    findings.green();
  }

  @Test
  void anAbortWithoutAHigherOperationIsFound() {
    goodRun();
    readAborts(L1, LOW, new Ballot(9, Recorded.N3, 0));
    findings.red(ReadWriteAbort.class, "nothing was invoked above ballot (2,n2,0)");
  }

  @Test
  void anAbortBecauseOfALowerBallotIsFound() {
    goodRun();
    all.layer(L2, new LayerEvent.WriteAborted(HIGH, LOW));
    findings.red(ReadWriteAbort.class, "not higher");
  }

  @Test
  void aConcurrentWriteMayCommitLate() {
    goodRun();
    writeCommits(L1, LOW, 2);
    findings.green();
  }

  @Test
  void aLaterWriteInALowerBallotThatCommitsIsFound() {
    goodRun();
    write(L1, LOW, 3, value(3));
    writeCommits(L1, LOW, 2);
    findings.green();
    writeCommits(L1, LOW, 3);
    findings.red(ReadWriteCommit.class, "write((1,n1,0)) at instance 3");
  }

  @Test
  void aLaterReadInALowerBallotThatCommitsIsFound() {
    read(L2, HIGH);
    readCommits(L2, HIGH);
    read(L1, LOW);
    readCommits(L1, LOW);
    findings.red(ReadWriteCommit.class, "read((1,n1,0))");
  }

  /** Read one, write all: two reads need not meet, but a write meets every read. */
  @Test
  void ifReadQuorumsDoNotIntersectOnlyAWriteForbidsALowerRead() {
    Observers loose = new Observers(List.of(
        new ReadWriteCommit(findings, ledger, era -> false), ledger));
    loose.layer(L2, new LayerEvent.ReadInvoked(HIGH, Era.ZERO, at(1)));
    loose.layer(L2, returned(HIGH));
    loose.layer(L1, new LayerEvent.ReadInvoked(LOW, Era.ZERO, at(1)));
    loose.layer(L1, returned(LOW));
    findings.green();
    loose.layer(L2, new LayerEvent.WriteInvoked(HIGH, Era.ZERO, at(1), List.of(value(1))));
    loose.layer(L2, new LayerEvent.WriteCommitted(HIGH, at(1)));
    loose.layer(L1, new LayerEvent.ReadInvoked(LOW, Era.ZERO, at(1)));
    loose.layer(L1, returned(LOW));
    findings.red(ReadWriteCommit.class, "read((1,n1,0))");
  }

  @Test
  void readsAreNotOrderedIfALaterEraHasDisjointReadQuorums() {
    BallotHistory ballots = new BallotHistory(new Variants().multiPaxos()::quorums);
    ballots.sent(L1, Recorded.N2,
        new StartBallot(new Phase1c(LOW, Era.ZERO, Recorded.THREE, at(1), List.of())));
    assertThat(ballots.readsMeetFrom(Era.ZERO)).isTrue();
    ballots.sent(L2, Recorded.N1, new StartBallot(
        new Phase1c(HIGH, new Era(1), Recorded.THREE.quorum("flexible:read=1"), at(1), List.of())));
    assertThat(ballots.readsMeetFrom(Era.ZERO)).isFalse();
  }

  /** A master makes an era without the acceptors that the former leader still reads. */
  @Test
  void aLowerReadInAnEarlierEraIsAccepted() {
    Observers loose = new Observers(List.of(
        new ReadWriteCommit(findings, ledger, era -> false), ledger));
    loose.layer(
        L2, new LayerEvent.WriteInvoked(HIGH, new Era(1), at(1), List.of(value(1))));
    loose.layer(L2, new LayerEvent.WriteCommitted(HIGH, at(1)));
    loose.layer(L1, new LayerEvent.ReadInvoked(LOW, Era.ZERO, at(1)));
    loose.layer(L1, returned(LOW));
    findings.green();
  }

  @Test
  void theQuorumsDetermineWhetherReadsIntersect() {
    List<NodeId> three = List.of(Recorded.N1, Recorded.N2, Recorded.N3);
    assertThat(LeaderQuorums.readsMeet(new MajorityPlugin().create(three, Settings.DEFAULTS)))
        .isTrue();
    assertThat(LeaderQuorums.readsMeet(new WriteAllPlugin().create(three, Settings.DEFAULTS)))
        .isFalse();
  }

  @Test
  void aSecondReadOfTheSameBallotThatCommitsIsFound() {
    read(L2, HIGH);
    readCommits(L2, HIGH);
    read(L2, HIGH);
    readCommits(L2, HIGH);
    findings.red(ReadWriteCommit.class, "read((2,n2,0))");
  }

  @Test
  void aReadOfAValueThatWasNotWrittenIsFound() {
    read(L2, HIGH);
    readCommits(L2, HIGH, new Vote(at(1), LOW, value(7)));
    findings.red(ReadCommit.class, "no such write");
  }

  @Test
  void aReadOfAnotherValueThanTheOneWrittenIsFound() {
    write(L1, LOW, 1, value(1));
    read(L2, HIGH);
    readCommits(L2, HIGH, new Vote(at(1), LOW, value(7)));
    findings.red(ReadCommit.class, "the value written was");
  }

  @Test
  void aReadOfItsOwnBallotIsFound() {
    write(L2, HIGH, 1, value(1));
    read(L2, HIGH);
    readCommits(L2, HIGH, new Vote(at(1), HIGH, value(1)));
    findings.red(ReadCommit.class, "not lower");
  }

  @Test
  void aReadThatMissesACommittedWriteIsFound() {
    write(L1, LOW, 1, value(1));
    write(L1, LOW, 2, value(2));
    writeCommits(L1, LOW, 2);
    read(L2, HIGH);
    readCommits(L2, HIGH, new Vote(at(1), LOW, value(1)));
    findings.red(WriteCommit.class, "committed at instance 2");
  }

  @Test
  void aReadMayReturnAnUncommittedWrite() {
    write(L1, LOW, 1, value(1));
    writeCommits(L1, LOW, 1);
    write(L2, HIGH, 1, value(2));
    Ballot highest = new Ballot(3, Recorded.N3, 0);
    read(Recorded.L3, highest);
    readCommits(Recorded.L3, highest, new Vote(at(1), HIGH, value(2)));
    findings.green();
  }
}
