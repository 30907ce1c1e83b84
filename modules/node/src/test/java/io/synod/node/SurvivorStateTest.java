package io.synod.node;

import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.STORE;
import static io.synod.testkit.fake.LayerHarness.THREE;
import static io.synod.testkit.fake.LayerHarness.at;
import static io.synod.testkit.fake.LayerHarness.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.Batch;
import io.synod.api.effect.Snapshots;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Member;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Role;
import io.synod.api.model.Value;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.storage.DurableRecord;
import io.synod.replication.log.LogEntry;
import io.synod.testkit.fake.FakeSnapshots;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.ListMachine;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A new cluster starts with the decisions and votes of the survivor. */
class SurvivorStateTest {
  private static final Ballot BALLOT = Ballot.BOTTOM.nextForLeader(N2);
  private static final Value OPENED = Batch.encode(100, List.of(LogEntry.open(55, 1, at(0))));

  private final ListMachine machine = new ListMachine();
  private final SurvivorState survivorState = new SurvivorState(RealLayers.layers(
      new LayerHarness().context(THREE, Settings.DEFAULTS), true, machine, new FakeSnapshots()));

  private static Value command(int sequence, String text) {
    return Batch.encode(200, List.of(LogEntry.command(1, sequence, 0, bytes(text))));
  }

  private static DurableRecord voted(int first, Value... values) {
    return new DurableRecord.Voted(BALLOT, at(first), List.of(values));
  }

  private SurvivorState.Found found(DurableRecord... more) {
    survivorState.recover(new DurableRecord.EpochStarted(1));
    survivorState.recover(new DurableRecord.StoreConfirmed());
    survivorState.recover(new DurableRecord.StoredPhase1c(
        new Phase1c(BALLOT, Era.ZERO, THREE, at(1), List.of())));
    List.of(more).forEach(survivorState::recover);
    return survivorState.replay();
  }

  private SurvivorState.Found withTail() {
    Reconfigure pending = new Reconfigure(Era.ZERO, LayerHarness.members("n1", "n2"));
    return found(
        voted(1, OPENED, command(1, "decided")), new DurableRecord.DecidedUpTo(at(2)),
        voted(3, command(2, "voted")), voted(5, pending.encode()));
  }

  @Test
  void votesCountAsDecidedAndGapsAreSkipped() {
    SurvivorState.Found found = withTail();
    assertThat(found.decided()).isEqualTo(at(2));
    assertThat(found.last()).isEqualTo(at(5));
    assertThat(found.taken()).isEqualTo(2);
    assertThat(found.skipped()).isEqualTo(1);
    assertThat(machine.history()).isEqualTo("decided@2/200 voted@3/200 ");
  }

  @Test
  void theNewEraIsAboveAllThatMayBeDecided() {
    withTail();
    assertThat(survivorState.era()).as("the vote may have made era 1").isEqualTo(new Era(2));
  }

  @Test
  void anEmptyStoreHasNoInstances() {
    SurvivorState.Found found = survivorState.replay();
    assertThat(found.last()).isEqualTo(at(0));
    assertThat(found.taken()).isZero();
  }

  /** A node with the store of the new cluster leads alone and continues the log. */
  @Test
  void theNewClusterContinuesTheLogOfTheSurvivor() {
    withTail();
    Configuration alone = new Configuration(
        List.of(new Member(N1, STORE, Member.initial("n1", "h:1").acceptor(), Role.ACCEPTOR)),
        "majority");
    FakeSnapshots snapshots = new FakeSnapshots();
    snapshots.write(at(5), survivorState.snapshot(alone), Snapshots.Writing.NOBODY);
    snapshots.written();

    LayerHarness harness = new LayerHarness();
    ListMachine copy = new ListMachine();
    NodeCore core = RealLayers.core(
        harness.context(new Configuration(List.of(Member.initial("n1", "h:1")), "majority"),
            Settings.DEFAULTS), true, copy, snapshots);
    core.recover(survivorState.checkpoint(alone));
    core.start(false);
    List<Outcome> outcomes = new ArrayList<>();
    core.machine().submit(bytes("after"), outcomes::add);
    run(harness, core);

    assertThat(outcomes).singleElement().isInstanceOf(Outcome.Applied.class);
    assertThat(copy.history()).startsWith(machine.history()).contains("after@");
    assertThat(core.report().status().era()).isEqualTo(new Era(2));
    assertThat(core.members().coordinator().eras().latestDecided()).as("the next change follows it")
        .isEqualTo(new Era(2));
  }

  private static void run(LayerHarness harness, NodeCore core) {
    for (int i = 0; i < 1000; i++) {
      harness.advance(1);
      core.endOfTurn();
      harness.forced();
      for (LayerHarness.Sent sent : harness.takeSent()) {
        if (sent.to().equals(N1)) {
          core.onMessage(N1, sent.message());
        }
      }
    }
  }
}
