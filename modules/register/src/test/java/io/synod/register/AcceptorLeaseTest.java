package io.synod.register;

import static io.synod.register.Fixtures.N1;
import static io.synod.register.Fixtures.N2;
import static io.synod.register.Fixtures.N3;
import static io.synod.register.Fixtures.STORE;
import static io.synod.register.Fixtures.ballot;
import static io.synod.register.Fixtures.phase1c;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.RegisterMessage.Nack;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.ReadLeaseGranted;
import io.synod.api.message.RegisterMessage.RequestReadLease;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.storage.DurableRecord;
import io.synod.register.RecordingEffects.Effect;
import io.synod.register.RecordingEffects.Effect.Sent;
import io.synod.register.RecordingEffects.Effect.SentNow;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An acceptor under a lease neither promises nor stores a 1c for others, and does not refuse. */
class AcceptorLeaseTest {
  private static final long DURATION = 500_000_000;
  private static final Ballot B1 = ballot(1, N1);
  private static final Ballot B2 = ballot(2, N2);

  private final RecordingEffects effects = new RecordingEffects();
  private final Fixtures.ManualTimers time = new Fixtures.ManualTimers();
  private PaxosAcceptor acceptor = started();

  private PaxosAcceptor started(DurableRecord... journal) {
    NodeContext context = Fixtures.context(N3, effects, time);
    PaxosAcceptor node =
        new PaxosAcceptor(context, Fixtures.configurations(context), AcceptorKind.STABLE);
    for (DurableRecord record : journal) {
      node.recover(record);
    }
    node.confirmFirstStore(true);
    return node;
  }

  private static Prepare prepare(Ballot ballot) {
    return new Prepare(ballot, Era.ZERO, InstanceId.FIRST);
  }

  private List<Effect> lease(NodeId by, Ballot ballot) {
    effects.take();
    acceptor.onRequest(by, new RequestReadLease(ballot, 4, DURATION));
    return effects.take();
  }

  @Test
  void theGrantLeavesOnlyAfterThe1cIsForced() {
    acceptor.onRequest(N1, new StartBallot(phase1c(B1, 1)));
    assertThat(lease(N1, B1)).containsExactly(new Sent(N1, new ReadLeaseGranted(B1, STORE, 4)));
  }

  @Test
  void aLeaseIsGrantedOnlyInTheHighestStoredBallot() {
    acceptor.onRequest(N1, prepare(B1));
    assertThat(lease(N1, B1)).as("no 1c").isEmpty();
    acceptor.onRequest(N1, new StartBallot(phase1c(B1, 1)));
    assertThat(lease(N1, ballot(9, N1))).as("not promised").isEmpty();
    acceptor.onRequest(N2, prepare(B2));
    assertThat(lease(N1, B1)).containsExactly(new SentNow(N1, new Nack(B1, STORE, B2)));
    assertThat(acceptor.promised()).isEqualTo(B2);
  }

  @Test
  void duringALeaseOtherProposersGetNoAnswer() {
    acceptor.onRequest(N1, new StartBallot(phase1c(B1, 1)));
    lease(N1, B1);
    time.advance(DURATION - 1);
    acceptor.onRequest(N2, prepare(B2));
    acceptor.onRequest(N2, new StartBallot(phase1c(B2, 1)));
    assertThat(effects.take()).isEmpty();
    assertThat(acceptor.promised()).isEqualTo(B1);
    time.advance(1);
    acceptor.onRequest(N2, prepare(B2));
    assertThat(effects.take()).hasSize(2);
    assertThat(acceptor.promised()).isEqualTo(B2);
  }

  @Test
  void theHolderMayStartFurtherBallots() {
    acceptor.onRequest(N1, new StartBallot(phase1c(B1, 1)));
    lease(N1, B1);
    acceptor.onRequest(N1, prepare(B1.nextForSameLeader()));
    acceptor.onRequest(N1, new StartBallot(phase1c(B1.nextForSameLeader(), 1)));
    assertThat(effects.take()).hasSize(4);
    acceptor.onRequest(N1, prepare(ballot(3, N1)));
    assertThat(acceptor.promised()).as("a restarted leader").isEqualTo(ballot(3, N1));
  }

  @Test
  void afterARestartOthersWaitForTheLongestLease() {
    acceptor = started(new DurableRecord.StoredPhase1c(phase1c(B1, 1)));
    acceptor.onRequest(N2, prepare(B2));
    time.advance(DURATION - 1);
    acceptor.onRequest(N2, prepare(B2));
    assertThat(effects.take()).isEmpty();
    assertThat(lease(N1, B1)).as("the holder itself need not wait").hasSize(1);
    time.advance(DURATION);
    acceptor.onRequest(N2, prepare(B2));
    assertThat(effects.take()).hasSize(2);
  }

  @Test
  void afterARestartTheOwnerOfTheHighestPromiseIsAnswered() {
    acceptor = started(
        new DurableRecord.StoredPhase1c(phase1c(B1, 1)), new DurableRecord.Promised(B2));
    acceptor.onRequest(N1, prepare(ballot(3, N1)));
    assertThat(effects.take()).isEmpty();
    acceptor.onRequest(N2, new StartBallot(phase1c(B2, 1)));
    assertThat(effects.take()).hasSize(2);
  }

  @Test
  void aRestartWithoutAStored1cNeedsNoWait() {
    acceptor = started(new DurableRecord.Promised(B1));
    acceptor.onRequest(N2, prepare(B2));
    assertThat(effects.take()).hasSize(2);
  }

  @Test
  void aStoreWithoutAVoteGrantsNoLease() {
    acceptor.confirmFirstStore(false);
    acceptor.onRequest(N1, new StartBallot(phase1c(B1, 1)));
    assertThat(lease(N1, B1)).as("it has no vote, so it stores no 1c").isEmpty();
    acceptor.confirmFirstStore(true);
    acceptor.onRequest(N1, new StartBallot(phase1c(B1, 1)));
    assertThat(lease(N1, B1)).hasSize(1);
  }
}
