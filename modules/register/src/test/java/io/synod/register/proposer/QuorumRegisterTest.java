package io.synod.register.proposer;

import static io.synod.register.Fixtures.N1;
import static io.synod.register.Fixtures.N2;
import static io.synod.register.Fixtures.N3;
import static io.synod.register.Fixtures.THREE;
import static io.synod.register.Fixtures.ballot;
import static io.synod.register.Fixtures.phase1c;
import static io.synod.register.Fixtures.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.event.RegisterEvent;
import io.synod.api.event.RegisterEvent.BallotStored;
import io.synod.api.event.RegisterEvent.Chosen;
import io.synod.api.event.RegisterEvent.PrefixDurable;
import io.synod.api.event.RegisterEvent.ReadEnded;
import io.synod.api.event.RegisterEvent.WriteAborted;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.message.RegisterMessage.Request;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.plugin.NodeContext;
import io.synod.api.register.Phase1Outcome;
import io.synod.register.AcceptorKind;
import io.synod.register.Fixtures;
import io.synod.register.PaxosAcceptor;
import io.synod.register.RecordingEffects;
import io.synod.register.RecordingEffects.Effect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The register's properties (Deconstructing Paxos §3.1), over three real acceptors. */
class QuorumRegisterTest {
  private final Map<NodeId, PaxosAcceptor> acceptors = new LinkedHashMap<>();
  private final Map<NodeId, RecordingEffects> answers = new LinkedHashMap<>();
  private final Map<NodeId, RecordingEffects> asked = new LinkedHashMap<>();
  private final Map<NodeId, QuorumRegister> registers = new LinkedHashMap<>();
  private final Fixtures.ManualTimers timers = new Fixtures.ManualTimers();
  private final List<Phase1Outcome> reads = new ArrayList<>();
  private final Writes writes = new Writes();
  private final List<NodeId> cut = new ArrayList<>();

  private final class Writes implements Consumer<RegisterEvent> {
    private InstanceId committed = InstanceId.NONE;
    private boolean settled;
    private Ballot abortedBy;

    @Override
    public void accept(RegisterEvent event) {
      assertThat(event).as("era 0 is active from the start")
          .isNotInstanceOf(PrefixDurable.class);
      if (event instanceof ReadEnded read) {
        reads.add(read.outcome());
      } else if (event instanceof BallotStored) {
        settled = true;
      } else if (event instanceof Chosen chosen) {
        committed = chosen.upTo();
      } else if (event instanceof WriteAborted aborted) {
        abortedBy = aborted.higher();
      }
    }
  }

  @BeforeEach
  void threeNodes() {
    for (NodeId id : List.of(N1, N2, N3)) {
      answers.put(id, new RecordingEffects());
      asked.put(id, new RecordingEffects());
      NodeContext context = Fixtures.context(id, answers.get(id), timers);
      PaxosAcceptor acceptor =
          new PaxosAcceptor(context, Fixtures.configurations(context), AcceptorKind.STABLE);
      acceptor.confirmFirstStore(true);
      acceptors.put(id, acceptor);
      registers.put(id, new QuorumRegister(
          Fixtures.context(id, asked.get(id), timers), Fixtures::majority));
      registers.get(id).onEvent(writes);
    }
  }

  /** Delivers messages until none is left; those from and to interrupted nodes are lost. */
  private List<Message> run() {
    List<Message> seen = new ArrayList<>();
    boolean moved = true;
    while (moved) {
      moved = false;
      for (NodeId id : registers.keySet()) {
        registers.get(id).flush();
        for (Effect effect : asked.get(id).take()) {
          Effect.SentNow sent = (Effect.SentNow) effect;
          seen.add(sent.message());
          moved = true;
          if (!cut.contains(sent.to())) {
            acceptors.get(sent.to()).onRequest(id, (Request) sent.message());
          }
        }
      }
      moved |= carryAnswers();
    }
    return seen;
  }

  private boolean carryAnswers() {
    boolean moved = false;
    for (NodeId id : answers.keySet()) {
      for (Effect effect : answers.get(id).take()) {
        moved = true;
        if (effect instanceof Effect.Sent sent) {
          registers.get(sent.to()).onReply(id, (Reply) sent.message());
        } else if (effect instanceof Effect.SentNow sent) {
          registers.get(sent.to()).onReply(id, (Reply) sent.message());
        }
      }
    }
    return moved;
  }

  private void read(Ballot ballot) {
    registers.get(ballot.proposer()).read(ballot, Era.ZERO, THREE, InstanceId.FIRST);
    run();
  }

  private void write(Ballot ballot, int tag) {
    QuorumRegister register = registers.get(ballot.proposer());
    register.startBallot(phase1c(ballot, 1), false, false);
    register.write(InstanceId.of(1), value(tag));
    run();
  }

  private Phase1Outcome.Committed committedRead() {
    return (Phase1Outcome.Committed) reads.get(reads.size() - 1);
  }

  @Test
  void readCommitOfAnEmptyRegisterReturnsBottom() {
    read(ballot(1, N1));
    assertThat(committedRead().votes()).isEmpty();
  }

  @Test
  void writeCommitIsSeenByEveryLaterRead() {
    read(ballot(1, N1));
    cut.add(N3);
    write(ballot(1, N1), 5);
    assertThat(writes.committed).isEqualTo(InstanceId.of(1));
    cut.clear();
    cut.add(N1);
    read(ballot(2, N2));
    assertThat(committedRead().votes()).containsExactly(
        new Vote(InstanceId.of(1), ballot(1, N1), value(5)));
  }

  @Test
  void readWriteAbortOnlyBecauseOfAHigherRound() {
    read(ballot(2, N2));
    read(ballot(1, N1));
    assertThat(reads.get(1)).isEqualTo(new Phase1Outcome.Aborted(ballot(1, N1), ballot(2, N2)));
  }

  @Test
  void readWriteCommitOfAHigherRoundAbortsALowerWrite() {
    read(ballot(1, N1));
    registers.get(N1).startBallot(phase1c(ballot(1, N1), 1), false, false);
    run();
    read(ballot(2, N2));
    registers.get(N1).write(InstanceId.of(1), value(5));
    run();
    assertThat(writes.abortedBy).isEqualTo(ballot(2, N2));
    assertThat(writes.committed).isEqualTo(InstanceId.NONE);
  }

  @Test
  void theHighestVoteWins() {
    read(ballot(1, N1));
    cut.add(N2);
    cut.add(N3);
    write(ballot(1, N1), 5);
    cut.clear();
    cut.add(N1);
    read(ballot(2, N2));
    write(ballot(2, N2), 6);
    cut.clear();
    cut.add(N3);
    read(ballot(3, N1));
    assertThat(committedRead().votes()).containsExactly(
        new Vote(InstanceId.of(1), ballot(2, N2), value(6)));
  }

  @Test
  void theLocalAcceptorPromisesFirst() {
    registers.get(N1).read(ballot(1, N1), Era.ZERO, THREE, InstanceId.FIRST);
    assertThat(asked.get(N1).take()).containsExactly(
        new Effect.SentNow(N1, new Prepare(ballot(1, N1), Era.ZERO, InstanceId.FIRST)));
  }

  @Test
  void lostMessagesAreSentAgain() {
    cut.addAll(List.of(N2, N3));
    read(ballot(1, N1));
    assertThat(reads).isEmpty();
    cut.clear();
    timers.advance(Duration.ofSeconds(3).toNanos());
    run();
    assertThat(committedRead().ballot()).isEqualTo(ballot(1, N1));
    cut.addAll(List.of(N2, N3));
    write(ballot(1, N1), 5);
    assertThat(writes.committed).isEqualTo(InstanceId.NONE);
    cut.clear();
    timers.advance(Duration.ofSeconds(3).toNanos());
    run();
    timers.advance(Duration.ofSeconds(3).toNanos());
    run();
    assertThat(writes.committed).isEqualTo(InstanceId.of(1));
    assertThat(writes.settled).isTrue();
  }

  @Test
  void aSilentAcceptorGetsNoValuesUntilItAnswers() {
    read(ballot(1, N1));
    write(ballot(1, N1), 5);
    cut.addAll(List.of(N2, N3));
    registers.get(N1).write(InstanceId.of(2), value(6));
    run();
    afterTimeouts(3);
    assertThat(afterTimeouts(3)).isNotEmpty().noneMatch(message -> message.payloadBytes() > 0);
    cut.clear();
    afterTimeouts(1);
    assertThat(writes.committed).isEqualTo(InstanceId.of(2));
  }

  @Test
  void anAcceptorThatHasNotStoredThePhase1cGetsNoCopiesOfValues() {
    read(ballot(1, N1));
    cut.add(N3);
    write(ballot(1, N1), 5);
    assertThat(afterTimeouts(3)).isNotEmpty().noneMatch(message -> message.payloadBytes() > 0);
  }

  @Test
  void aStoreWithoutAVoteGetsALargePhase1cOnlyIfItIsNeeded() {
    acceptors.get(N3).confirmFirstStore(false);
    read(ballot(1, N1));
    acceptors.get(N3).confirmFirstStore(true);
    QuorumRegister leader = registers.get(N1);
    leader.startBallot(phase1c(ballot(1, N1), 1, Value.of(new byte[100_000])), false, false);
    assertThat(run()).as("for n1 and n2").hasSize(2);
    assertThat(afterTimeouts(3)).isEmpty();

    cut.add(N2);
    leader.write(InstanceId.of(2), value(6));
    run();
    afterTimeouts(3);
    assertThat(writes.committed).isEqualTo(InstanceId.of(2));
  }

  @Test
  void aStoreWithoutAVoteGetsALargeValueOnlyAfterItHasStoredThePhase1c() {
    acceptors.get(N3).confirmFirstStore(false);
    read(ballot(1, N1));
    cut.add(N2);
    QuorumRegister leader = registers.get(N1);
    leader.startBallot(phase1c(ballot(1, N1), 1), false, false);
    leader.write(InstanceId.of(1), Value.of(new byte[100_000]));
    assertThat(run()).filteredOn(message -> message.payloadBytes() >= 100_000)
        .as("for n1 and n2").hasSize(2);

    acceptors.get(N3).confirmFirstStore(true);
    afterTimeouts(1);
    assertThat(writes.committed).isEqualTo(InstanceId.of(1));
  }

  @Test
  void aLargePhase1cIsRepeatedRarelyWhileAQuorumAnswers() {
    read(ballot(1, N1));
    cut.add(N3);
    registers.get(N1)
        .startBallot(phase1c(ballot(1, N1), 1, Value.of(new byte[100_000])), false, false);
    run();
    afterTimeouts(AcceptorProgress.SILENT);
    assertThat(afterTimeouts(5)).isEmpty();
    assertThat(afterTimeouts(2)).hasSize(1);
  }

  private List<Message> afterTimeouts(int count) {
    List<Message> sent = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      timers.advance(Duration.ofSeconds(3).toNanos());
      sent.addAll(run());
    }
    return sent;
  }

  @Test
  void frequentReadsDoNotDelayTheRetransmissionOfAWrite() {
    QuorumRegister leader = registers.get(N1);
    read(ballot(1, N1));
    leader.startBallot(phase1c(ballot(1, N1), 1), false, false);
    run();
    cut.addAll(List.of(N2, N3));
    leader.write(InstanceId.of(1), value(5));
    run();
    cut.clear();
    for (int i = 0; i < 400; i++) {
      timers.advance(Duration.ofMillis(5).toNanos());
      leader.confirm(i + 1);
      run();
    }
    assertThat(writes.committed).isEqualTo(InstanceId.of(1));
  }

  @Test
  void severalWritesShareOneMessage() {
    read(ballot(1, N1));
    registers.get(N1).startBallot(phase1c(ballot(1, N1), 1), false, false);
    for (int i = 1; i <= 3; i++) {
      registers.get(N1).write(InstanceId.of(i), value(i));
    }
    List<Message> sent = run();
    assertThat(sent.stream().filter(StartBallot.class::isInstance)).hasSize(3);
    List<Message> accepts = sent.stream().filter(Accept.class::isInstance).toList();
    assertThat(accepts).hasSize(3);
    assertThat(accepts.get(0)).isSameAs(accepts.get(1)).isSameAs(accepts.get(2));
    assertThat(writes.committed).isEqualTo(InstanceId.of(3));
  }

  /** N1 leads, with a lease of all that are not cut. */
  private QuorumRegister leased() {
    QuorumRegister leader = registers.get(N1);
    read(ballot(1, N1));
    write(ballot(1, N1), 5);
    assertThat(leader.holdsLease()).as("asked for first").isFalse();
    run();
    assertThat(leader.holdsLease()).isTrue();
    return leader;
  }

  @Test
  void anUnusedLeaseIsNotRenewed() {
    QuorumRegister leader = leased();
    for (int i = 0; i < 1000; i++) {
      timers.advance(Duration.ofNanos(200_000).toNanos());
      assertThat(leader.holdsLease()).isTrue();
      assertThat(run()).isEmpty();
    }
    timers.advance(Duration.ofMinutes(1).toNanos());
    assertThat(run()).as("nobody wanted it").isEmpty();
    assertThat(leader.holdsLease()).isFalse();
  }

  @Test
  void anotherProposerIsAnsweredAfterTheLease() {
    leased();
    read(ballot(2, N2));
    assertThat(reads).as("neither answered nor refused").hasSize(1);
    timers.advance(Duration.ofMillis(400).toNanos());
    run();
    assertThat(reads).hasSize(1);
    assertThat(registers.get(N1).holdsLease()).isTrue();
    for (int i = 0; i < 10; i++) {
      timers.advance(Duration.ofMillis(100).toNanos());
      run();
    }
    assertThat(committedRead().ballot()).isEqualTo(ballot(2, N2));
    assertThat(registers.get(N1).holdsLease()).isFalse();
  }

  @Test
  void aHigherBallotAnywhereEndsTheLease() {
    cut.add(N3);
    QuorumRegister leader = leased();
    cut.clear();
    acceptors.get(N3).onRequest(N3, new Prepare(ballot(2, N3), Era.ZERO, InstanceId.FIRST));
    leader.write(InstanceId.of(2), value(6));
    run();
    assertThat(writes.abortedBy).isEqualTo(ballot(2, N3));
    assertThat(leader.holdsLease()).isFalse();
  }

  @Test
  void theNextBallotKeepsTheLeaseAndStopEndsIt() {
    QuorumRegister leader = leased();
    read(ballot(1, N1).nextForSameLeader());
    leader.startBallot(phase1c(ballot(1, N1).nextForSameLeader(), 2), false, false);
    assertThat(leader.holdsLease()).isTrue();
    leader.stop();
    assertThat(leader.holdsLease()).isFalse();
  }

  @Test
  void anAcceptorThatHasMissedMoreThanIsHeldVotesAgainInTheSameBallot() {
    QuorumRegister register = registers.get(N1);
    read(ballot(1, N1));
    write(ballot(1, N1), 5);
    cut.add(N3);
    register.write(InstanceId.of(2), value(6));
    run();
    timers.advance(Duration.ofSeconds(5).toNanos());
    run();
    register.write(InstanceId.of(3),
        Value.of(new byte[RegisterSettings.STREAM_BYTES.defaultValue().intValue()]));
    run();
    register.decided(InstanceId.of(3));

    acceptors.get(N3).discardVotesUpTo(InstanceId.of(3)); // it has caught up
    answers.get(N3).take(); // and the message that says so is lost
    cut.set(0, N2);
    register.write(InstanceId.of(4), value(7));
    timers.advance(Duration.ofSeconds(5).toNanos());
    run();

    assertThat(writes.committed).isEqualTo(InstanceId.of(4));
  }
}
