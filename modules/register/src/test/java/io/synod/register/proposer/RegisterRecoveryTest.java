package io.synod.register.proposer;

import static io.synod.register.Fixtures.N1;
import static io.synod.register.Fixtures.N2;
import static io.synod.register.Fixtures.N3;
import static io.synod.register.Fixtures.STORE;
import static io.synod.register.Fixtures.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.event.RegisterEvent.Chosen;
import io.synod.api.event.RegisterEvent.NextBallotNeeded;
import io.synod.api.event.RegisterEvent.ReadEnded;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.ReadLeaseGranted;
import io.synod.api.message.RegisterMessage.RequestReadLease;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.plugin.Settings;
import io.synod.api.register.Phase1Outcome;
import io.synod.quorum.DisklessPlugin;
import io.synod.register.Fixtures;
import io.synod.register.RecordingEffects;
import io.synod.register.RecordingEffects.Effect.SentNow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Figure 15: an attempt is repeated when R grows, and counts only answers to itself. */
class RegisterRecoveryTest {
  private static final NodeId N4 = NodeId.of("n4");
  private static final Ballot FIRST = new Ballot(1, N1, 0);
  private static final Ballot SECOND = FIRST.nextForSameLeader();
  private static final Configuration FOUR = initialConfiguration("n1", "n2", "n3", "n4");

  private final RecordingEffects asked = new RecordingEffects();
  private final QuorumRegister register = new QuorumRegister(
      Fixtures.context(N1, asked, new Fixtures.ManualTimers()),
      configuration -> new DisklessPlugin().create(configuration.acceptors(), Settings.DEFAULTS));
  private final List<Phase1Outcome> reads = new ArrayList<>();
  private final List<String> heard = new ArrayList<>();

  @BeforeEach
  void listen() {
    register.onEvent(event -> {
      if (event instanceof ReadEnded read) {
        reads.add(read.outcome());
      } else if (event instanceof Chosen chosen) {
        heard.add("committed " + chosen.upTo() + " in " + chosen.ballot());
      } else if (event instanceof NextBallotNeeded needed) {
        heard.add("start over " + needed.ballot());
      }
    });
  }

  private static Configuration initialConfiguration(String... ids) {
    return new Configuration(
        Stream.of(ids).map(id -> Member.initial(id, id + ":1")).toList(), "diskless");
  }

  private void read(Ballot ballot, Configuration configuration) {
    register.read(ballot, Era.ZERO, configuration, InstanceId.FIRST);
  }

  private void promises(Ballot ballot, NodeId... from) {
    for (NodeId id : from) {
      register.onReply(id, new Promise(
          ballot, STORE, true, InstanceId.FIRST, InstanceId.FIRST, Era.ZERO, Era.ZERO, Map.of(),
          List.of()));
    }
  }

  private void writes(Ballot ballot) {
    register.startBallot(
        new Phase1c(ballot, Era.ZERO, FOUR, InstanceId.FIRST, List.of(value(1))), false, false);
  }

  private void acks(Ballot ballot, NodeId... from) {
    for (NodeId id : from) {
      register.onReply(id, new Accepted(ballot, STORE, InstanceId.FIRST));
    }
  }

  private void recovers(NodeId id) {
    register.storeLost(id, Incarnation.FIRST_STORE);
  }

  private List<String> taken() {
    List<String> now = List.copyOf(heard);
    heard.clear();
    return now;
  }

  @Test
  void aReadWaitsForAllExceptThoseThatMayCrash() {
    read(FIRST, FOUR);
    promises(FIRST, N1, N2);
    assertThat(reads).isEmpty();
    promises(FIRST, N4);
    assertThat(reads).hasOnlyElementsOfType(Phase1Outcome.Committed.class).hasSize(1);
  }

  @Test
  void aReadStartsAgainAfterARecovery() {
    read(FIRST, FOUR);
    promises(FIRST, N1, N4);
    recovers(N4);
    assertThat(reads).containsExactly(new Phase1Outcome.Retry(FIRST));
    reads.clear();
    read(SECOND, FOUR);
    promises(FIRST, N2, N3);
    promises(SECOND, N1, N4);
    assertThat(reads).as("of n4 no answer counts, and none to the attempt before").isEmpty();
    promises(SECOND, N3);
    assertThat(reads).hasOnlyElementsOfType(Phase1Outcome.Committed.class).hasSize(1);
  }

  @Test
  void aKnownRecoveryDoesNotRepeatTheRead() {
    recovers(N4);
    read(FIRST, FOUR);
    recovers(N4);
    assertThat(reads).isEmpty();
    promises(FIRST, N1, N2);
    assertThat(reads).hasSize(1);
  }

  @Test
  void afterARecoveryAWriteRequestsTheNextBallot() {
    writes(FIRST);
    acks(FIRST, N1, N4);
    recovers(N4);
    assertThat(taken()).containsExactly("start over " + FIRST);
    writes(SECOND);
    acks(FIRST, N2);
    assertThat(taken()).as("the old attempt, by its own threshold")
        .containsExactly("committed 1 in " + FIRST);
    acks(SECOND, N1, N4);
    assertThat(taken()).isEmpty();
    acks(SECOND, N2);
    assertThat(taken()).containsExactly("committed 1 in " + SECOND);
  }

  @Test
  void aRecoveryThatChangesNoQuorumDoesNotRepeatTheRead() {
    read(FIRST, initialConfiguration("n1", "n2", "n3"));
    promises(FIRST, N1);
    recovers(N3);
    assertThat(reads).isEmpty();
    promises(FIRST, N2);
    assertThat(reads).hasOnlyElementsOfType(Phase1Outcome.Committed.class).hasSize(1);
  }

  @Test
  void aRecoveryOfAnotherStoreIsIgnored() {
    read(FIRST, FOUR);
    register.storeLost(N4, new Incarnation(12));
    assertThat(reads).isEmpty();
    promises(FIRST, N1, N2);
    assertThat(reads).as("three are needed as before").isEmpty();
  }

  @Test
  void aRecoveryRequiresANewLease() {
    writes(FIRST);
    acks(FIRST, N1, N2, N3);
    assertThat(register.holdsLease()).isFalse();
    grant(FIRST, N1, N3, N4);
    assertThat(register.holdsLease()).isTrue();
    recovers(N4);
    writes(SECOND);
    acks(SECOND, N1, N2);
    assertThat(register.holdsLease()).isFalse();
    grant(SECOND, N1, N2);
    assertThat(register.holdsLease()).isTrue();
  }

  /** Answers the request for a lease that was sent last. */
  private void grant(Ballot ballot, NodeId... from) {
    long number = asked.take().stream()
        .filter(effect -> effect instanceof SentNow)
        .map(effect -> ((SentNow) effect).message())
        .filter(RequestReadLease.class::isInstance)
        .mapToLong(message -> ((RequestReadLease) message).number())
        .max().orElseThrow();
    for (NodeId id : from) {
      register.onReply(id, new ReadLeaseGranted(ballot, STORE, number));
    }
  }
}
