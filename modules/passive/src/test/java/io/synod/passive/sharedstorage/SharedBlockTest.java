package io.synod.passive.sharedstorage;

import static io.synod.passive.Samples.ballot;
import static io.synod.passive.Samples.value;
import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.THREE;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Vote;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.Activated;
import io.synod.api.storage.DurableRecord.Checkpoint;
import io.synod.api.storage.DurableRecord.DecidedUpTo;
import io.synod.api.storage.DurableRecord.PeerStoreSeen;
import io.synod.api.storage.DurableRecord.Promised;
import io.synod.api.storage.DurableRecord.StoredPhase1c;
import io.synod.api.storage.DurableRecord.Voted;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The step of the acceptor on the merged blocks of all processes. */
class SharedBlockTest {
  private static final Ballot LOW = ballot(3, N1);
  private static final Ballot HIGH = ballot(5, N2);
  private static final Incarnation STORE = new Incarnation(8);

  private final SharedBlock area = new SharedBlock();

  private List<DurableRecord> step(NodeId process, Ballot ballot, DurableRecord... records) {
    List<DurableRecord> written =
        area.written(process, new BlockUpdate(ballot, List.of(records), Optional.empty()));
    written.forEach(area::apply);
    return written;
  }

  private static Voted voted(Ballot ballot, long first, int tag) {
    return new Voted(ballot, InstanceId.of(first), List.of(value(tag)));
  }

  private static StoredPhase1c stored(Ballot ballot, long era) {
    return new StoredPhase1c(
        new Phase1c(ballot, new Era(era), THREE, InstanceId.FIRST, List.of(value(9))));
  }

  private List<Vote> votes() {
    return area.view(Optional.of(InstanceId.FIRST)).votes();
  }

  @Test
  void aStepBelowThePromiseWritesOnlyFactsWithoutABallot() {
    step(N2, HIGH, new Promised(HIGH));
    Activated active = new Activated(new Era(1), THREE);
    DecidedUpTo decided = new DecidedUpTo(InstanceId.of(4));
    assertThat(step(N1, LOW, voted(LOW, 9, 1), active, decided, new Promised(LOW)))
        .containsExactly(active, decided);
    assertThat(step(N1, LOW, voted(LOW, 9, 1), active, decided)).as("known").isEmpty();
    assertThat(votes()).isEmpty();
  }

  @Test
  void aRefusedBallotTakesNoLeaseToRecordItsStore() {
    step(N2, HIGH, new Promised(HIGH));
    PeerStoreSeen seen = new PeerStoreSeen(N1, STORE);
    assertThat(step(N1, LOW, new Promised(LOW), seen)).isEmpty();
    assertThat(step(N1, Ballot.BOTTOM, seen)).as("in a step of its own").containsExactly(seen);
    assertThat(step(N1, Ballot.BOTTOM, seen)).as("known").isEmpty();
  }

  @Test
  void aStepInThePromisedBallotIsWritten() {
    step(N2, HIGH, new Promised(HIGH));
    assertThat(step(N2, HIGH, voted(HIGH, 1, 1))).hasSize(1);
    assertThat(votes()).containsExactly(new Vote(InstanceId.FIRST, HIGH, value(1)));
  }

  @Test
  void a1cOfAnOlderEraIsNotStored() {
    step(N1, LOW, stored(LOW, 2));
    assertThat(step(N2, HIGH, stored(HIGH, 1))).isEmpty();
    assertThat(area.view(Optional.empty()).promised()).isEqualTo(LOW);
  }

  @Test
  void aCheckpointReplacesOnlyVotesOfItsProcess() {
    step(N1, LOW, voted(LOW, 1, 1), voted(LOW, 2, 2));
    step(N2, HIGH, voted(HIGH, 2, 3), new PeerStoreSeen(N2, STORE));
    Checkpoint own = SharedBlock.of(List.of(
        voted(ballot(7, N1), 3, 4), new PeerStoreSeen(N1, STORE))).checkpoint();
    step(N1, ballot(7, N1), voted(ballot(7, N1), 4, 9), own);
    assertThat(votes()).containsExactly(
        new Vote(InstanceId.of(2), HIGH, value(3)),
        new Vote(InstanceId.of(3), ballot(7, N1), value(4)));
    assertThat(area.checkpoint().seenStores()).containsEntry(N1, STORE).containsEntry(N2, STORE);
  }

  @Test
  void aCheckpointWithoutABallotOnlyDeletesDecidedVotes() {
    step(N1, LOW, voted(LOW, 1, 1), voted(LOW, 2, 2));
    Checkpoint own = SharedBlock.of(
        List.of(new Promised(LOW), new DecidedUpTo(InstanceId.FIRST))).checkpoint();
    assertThat(step(N1, Ballot.BOTTOM, own)).containsExactly(new DecidedUpTo(InstanceId.FIRST));
    assertThat(step(N1, Ballot.BOTTOM, own)).as("known").isEmpty();
    assertThat(votes()).containsExactly(new Vote(InstanceId.of(2), LOW, value(2)));
  }

  @Test
  void theRecordsOfAProcessRestoreTheWholeBlock() {
    step(N1, LOW, stored(LOW, 1), voted(LOW, 2, 2), new Activated(new Era(1), THREE));
    step(N2, HIGH, new Promised(HIGH), new PeerStoreSeen(N2, STORE));
    SharedBlock again = SharedBlock.of(area.own());
    assertThat(again.view(Optional.of(InstanceId.FIRST)))
        .isEqualTo(area.view(Optional.of(InstanceId.FIRST)));
    assertThat(again.checkpoint()).isEqualTo(area.checkpoint());
    assertThat(again.checkpoint().phase1c()).map(Phase1c::ballot).contains(LOW);
    assertThat(area.own()).contains(new PeerStoreSeen(N2, STORE));
  }
}
