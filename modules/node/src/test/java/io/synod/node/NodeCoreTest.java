package io.synod.node;

import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static io.synod.testkit.fake.LayerHarness.STORE;
import static io.synod.testkit.fake.LayerHarness.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.effect.Snapshots;
import io.synod.api.event.AcceptorsNeeded;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.ElectionMessage;
import io.synod.api.message.ReconfigMessage;
import io.synod.api.message.ReplicationMessage;
import io.synod.api.message.StoreCheckMessage;
import io.synod.api.message.StoreCheckMessage.KnownStore;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.LogPoint;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.model.StoreStart;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.storage.DurableRecord;
import io.synod.node.store.StoreRefusedException;
import io.synod.reconfig.change.ChangeRequest;
import io.synod.replication.apply.ApplyFailedException;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.testkit.fake.FakeSnapshots;
import io.synod.testkit.fake.ForbiddenPlaces;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.ListMachine;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A whole node of real layers, without threads. */
class NodeCoreTest {
  private static final Incarnation OLD = new Incarnation(5);
  private static final Configuration ALONE =
      new Configuration(List.of(Member.initial("n1", "h:1")), "majority");

  private final LayerHarness harness = new LayerHarness();
  private final FakeProcess process = new FakeProcess();
  private ListMachine machine = new ListMachine();
  private final FakeSnapshots snapshots = new FakeSnapshots();
  private final List<Outcome> outcomes = new ArrayList<>();
  private final List<DurableRecord> journal = new ArrayList<>();

  private NodeCore core(Configuration initial, boolean stable, Settings settings) {
    return process.core(
        RealLayers.layers(harness.context(initial, settings), stable, machine, snapshots));
  }

  /** Runs turns of the loop: forces records, delivers messages to itself, advances the time. */
  private void run(NodeCore core, int millis) {
    for (int i = 0; i < millis; i++) {
      harness.advance(1);
      core.endOfTurn();
      journal.addAll(harness.takePersisted());
      harness.forced();
      for (LayerHarness.Sent sent : harness.takeSent()) {
        if (sent.to().equals(N1)) {
          core.onMessage(N1, sent.message());
        }
      }
    }
  }

  private NodeCore alone() {
    NodeCore core = core(ALONE, true, Settings.DEFAULTS);
    core.start(true);
    run(core, 1000);
    return core;
  }

  private void submit(NodeCore core, String command) {
    core.machine().submit(bytes(command), outcomes::add);
  }

  @Test
  void aSingleNodeLeadsAndApplies() {
    NodeCore core = alone();
    submit(core, "a");
    submit(core, "b");
    run(core, 100);
    assertThat(outcomes).hasSize(2).allMatch(Outcome.Applied.class::isInstance);
    assertThat(machine.applied()).isEqualTo(2);
    assertThat(core.report().status().leading()).isTrue();
    assertThat(core.report().status().voting()).isTrue();
    assertThat(core.report().status().epoch()).isEqualTo(1);
  }

  @Test
  void aChangeIsCheckedOnceForAllReportsOfATurn() {
    NodeCore core = alone();
    AtomicInteger checks = new AtomicInteger();
    core.members().coordinator().change(Era.ZERO, LayerHarness.members("n1", "n2"),
        new ChangeRequest() {
          @Override
          public String waitsFor() {
            return "check " + checks.incrementAndGet();
          }

          @Override
          public void done(ChangeOutcome outcome) {
            throw new AssertionError(outcome);
          }
        });
    checks.set(0);

    for (int i = 0; i < 100; i++) {
      core.onMessage(N2,
          new BroadcastMessage.NodeProgress(InstanceId.NONE, InstanceId.FIRST, OLD, Era.ZERO));
    }
    core.endOfTurn();
    assertThat(checks).hasValue(1);
    core.endOfTurn();
    assertThat(checks).hasValue(1);
  }

  /** Its vote would wait for a turn that no peer causes. */
  @Test
  void aNodeThatIsAWriteQuorumNeedsNoVotesOfPeers() {
    assertThat(alone().needsVotesOfPeers()).isFalse();
  }

  @Test
  void aDeadlineThatHasPassedCausesNoFurtherEntries() {
    machine = new ListMachine() {
      @Override
      public OptionalLong nextDeadlineMillis(long timeMillis) {
        return OptionalLong.of(timeMillis);
      }
    };
    NodeCore core = alone();
    run(core, 5000);
    InstanceId before = core.report().status().decided();
    run(core, 5000);
    assertThat(core.report().status().decided()).isEqualTo(before);
  }

  @Test
  void theFirstReadAfterARestartSeesADeadlineThatHasPassedMeanwhile() {
    NodeCore before = alone();
    submit(before, "a");
    run(before, 200);
    long deadline = harness.wallMillis() + 60_000;
    harness.moveWall(3_600_000);
    List<Long> readAt = new ArrayList<>();
    machine = new ListMachine() {
      @Override
      public OptionalLong nextDeadlineMillis(long timeMillis) {
        return OptionalLong.of(deadline);
      }

      @Override
      public byte[] query(Context context, ByteBuffer query) {
        readAt.add(context.timeMillis());
        return new byte[0];
      }
    };
    NodeCore after = core(ALONE, true, Settings.DEFAULTS);
    List.copyOf(journal).forEach(after::recover);
    after.start(false);
    after.machine().read(ReadMode.LINEARIZABLE, InstanceId.NONE, bytes("q"), outcome -> {});
    run(after, 1000);
    assertThat(readAt).hasSize(1).allMatch(millis -> millis > deadline);
  }

  @Test
  void deadlinesWorkAgainAfterAFailureOfTheStateMachine() {
    AtomicBoolean fails = new AtomicBoolean(true);
    machine = new ListMachine() {
      @Override
      public OptionalLong nextDeadlineMillis(long timeMillis) {
        if (fails.get()) {
          throw new IllegalStateException("a");
        }
        return OptionalLong.of(timeMillis + 100);
      }
    };
    NodeCore core = alone();
    submit(core, "a");
    run(core, 20_000);
    final InstanceId before = core.report().status().decided();
    assertThat(harness.notes()).filteredOn(note -> note.contains("nextDeadlineMillis()"))
        .hasSize(1);
    fails.set(false);
    run(core, 10_000);
    assertThat(before.before(core.report().status().decided())).isTrue();
  }

  @Test
  void aCatchUpRequestIsAnsweredWhenTheLogOfThePeerIsKnown() {
    NodeCore core = alone();
    submit(core, "a");
    run(core, 100);
    core.onMessage(N2, new BroadcastMessage.FetchDecisions(InstanceId.FIRST, 1024));
    assertThat(harness.takeSent()).extracting(LayerHarness.Sent::message)
        .hasOnlyElementsOfType(StoreCheckMessage.LogState.class);
    core.onMessage(N2, new StoreCheckMessage.LogState(
        OLD, new StoreStart(1, 1), LogPoint.EMPTY, false));
    assertThat(harness.takeSent()).extracting(LayerHarness.Sent::message)
        .hasAtLeastOneElementOfType(BroadcastMessage.Decisions.class);
  }

  @Test
  void aForwardedChangeToAForbiddenAddressIsRefused() {
    ForbiddenPlaces places = new ForbiddenPlaces();
    process.passives = places;
    NodeCore core = core(ALONE, true, Settings.DEFAULTS);
    core.start(true);
    run(core, 1000);
    List<Member> members = new ArrayList<>(ALONE.members());
    members.add(new Member(
        NodeId.of("d1"), Incarnation.FIRST_STORE, URI.create("disk:///etc"), Role.PASSIVE));
    core.onMessage(N2,
        new ReconfigMessage.RequestReconfiguration(1, Era.ZERO, ALONE.members(members)));
    assertThat(harness.takeSent())
        .contains(new LayerHarness.Sent(N2, new ReconfigMessage.ReconfigurationProgress(
            1, "", Optional.of(new ChangeOutcome.Refused("d1 is not allowed here")))));
    assertThat(places.reached()).isEmpty();
  }

  @Test
  void aStateMachineThatThrowsHaltsTheNode() {
    NodeCore core = alone();
    submit(core, "throw");
    assertThatThrownBy(() -> run(core, 100)).isInstanceOf(ApplyFailedException.class)
        .hasMessageContainingAll("this machine is broken", "synod.replication.skip");
  }

  @Test
  void appliedCommandsAreAppliedAgainAfterARestart() {
    NodeCore before = alone();
    submit(before, "a");
    run(before, 200);
    String history = machine.history();
    machine = new ListMachine();
    NodeCore after = core(ALONE, true, Settings.DEFAULTS);
    List.copyOf(journal).forEach(after::recover);
    after.start(false);
    run(after, 1000);
    assertThat(machine.history()).isEqualTo(history).contains("a@");
    assertThat(after.report().status().epoch()).isEqualTo(2);
  }

  @Test
  void aSnapshotReplacesTheJournalBeforeItsCheckpoint() {
    NodeCore before = alone();
    submit(before, "a");
    run(before, 200);
    assertThat(before.snapshot(Snapshots.Writing.NOBODY)).isTrue();
    snapshots.written();
    run(before, 10);
    assertThat(harness.dropped()).isEqualTo(1);
    int at = 0;
    for (int i = 0; i < journal.size(); i++) {
      at = journal.get(i) instanceof DurableRecord.Checkpoint ? i : at;
    }
    assertThat(at).isPositive();
    machine = new ListMachine();
    NodeCore after = core(ALONE, true, Settings.DEFAULTS);
    journal.subList(at, journal.size()).forEach(after::recover);
    after.start(false);
    assertThat(after.machine().applied()).isEqualTo(before.machine().applied());
    assertThat(machine.history()).contains("a@");
  }

  private NodeCore restarted() {
    machine = new ListMachine();
    NodeCore core = core(ALONE, true, Settings.DEFAULTS);
    List.copyOf(journal).forEach(core::recover);
    core.start(false);
    run(core, 1000);
    return core;
  }

  /** As when a node crashes after a snapshot has arrived, and again while it takes its own. */
  @Test
  void aSnapshotAheadOfTheJournalCausesACheckpointAtTheStart() {
    NodeCore first = alone();
    submit(first, "a");
    run(first, 200);
    List<DurableRecord> behind = List.copyOf(journal);
    submit(first, "b");
    run(first, 200);
    assertThat(first.snapshot(Snapshots.Writing.NOBODY)).isTrue();
    snapshots.written();
    run(first, 10);
    journal.clear();
    journal.addAll(behind);
    NodeCore second = restarted();
    submit(second, "c");
    run(second, 200);
    assertThat(machine.history()).contains("c@");
    assertThat(second.snapshot(Snapshots.Writing.NOBODY)).isTrue();
    run(second, 200);
    restarted();
    assertThat(machine.history()).contains("a@").contains("b@").contains("c@");
    assertThat(startsBehindTheLastCheckpoint()).as("else it takes itself for an old copy")
        .containsExactly(1L, 2L, 3L);
  }

  private Set<Long> startsBehindTheLastCheckpoint() {
    Set<Long> epochs = new TreeSet<>();
    for (DurableRecord record : journal) {
      if (record instanceof DurableRecord.Checkpoint) {
        epochs.clear();
      } else if (record instanceof DurableRecord.RecentStarts starts) {
        starts.starts().forEach(start -> epochs.add(start.epoch()));
      }
    }
    return epochs;
  }

  @Test
  void anEmptyStoreOfAKnownMemberIsRefused() {
    NodeCore core = core(LayerHarness.THREE, true, Settings.DEFAULTS);
    core.start(true);
    assertThatThrownBy(() -> core.onMessage(N2, new KnownStore(STORE, OLD)))
        .isInstanceOf(StoreRefusedException.class)
        .hasMessageContaining("n1 was a member with store " + OLD)
        .hasMessageContaining("so says n2")
        .hasMessageContaining("this store " + STORE)
        .hasMessageContaining("synod.storage.new-incarnation = true");
  }

  @Test
  void anInitialMemberWithoutAVoteForwardsNoRequests() {
    NodeCore core = core(LayerHarness.THREE, true, Settings.DEFAULTS);
    core.start(true);
    core.onMessage(N2, new KnownStore(STORE, STORE));
    for (NodeId peer : List.of(N2, N3)) {
      core.onMessage(peer, new ElectionMessage.Alive(
          Map.of(N1, 2L, N2, 1L, N3, 2L), Optional.of(N2)));
    }
    submit(core, "a");
    assertThat(forwardsIn(core, 300)).isZero();
    core.onMessage(N3, new KnownStore(STORE, STORE));
    assertThat(core.report().status().leader()).contains(N2);
    assertThat(forwardsIn(core, 300)).isPositive();
  }

  private long forwardsIn(NodeCore core, int millis) {
    long forwards = 0;
    for (int i = 0; i < millis; i++) {
      harness.advance(1);
      core.endOfTurn();
      harness.forced();
      forwards += harness.takeSent().stream()
          .filter(sent -> sent.message() instanceof ReplicationMessage.Forward).count();
    }
    return forwards;
  }

  @Test
  void aNewIncarnationOnlyLearns() {
    NodeCore core = core(
        LayerHarness.THREE, true,
        Settings.DEFAULTS.with(ReplicationSettings.NEW_INCARNATION, true));
    core.start(true);
    core.onMessage(N2, new KnownStore(STORE, OLD));
    core.onMessage(N3, new KnownStore(STORE, STORE));
    run(core, 2000);
    assertThat(core.report().status().voting()).isFalse();
    assertThat(core.report().status().leading()).isFalse();
    assertThat(harness.notes()).anyMatch(note -> note.contains("only learns"));
  }

  @Test
  void aCrashStopNodeThatRestartsStaysSilent() {
    NodeCore core = core(ALONE, false, Settings.DEFAULTS);
    core.recover(new DurableRecord.StoreConfirmed());
    core.start(false);
    run(core, 2000);
    assertThat(core.report().status().voting()).isFalse();
    assertThat(core.report().status().leading()).isFalse();
    assertThat(harness.notes())
        .anyMatch(note -> note.contains("from now on this node only learns"));
  }

  /** A new leader must ask them although it is not known whether they become members. */
  @Test
  void acceptorsNamedOnlyInAVoteAreReachable() {
    NodeCore core = alone();
    core.onBroadcastEvent(new AcceptorsNeeded(LayerHarness.members("n1", "n9")));
    assertThat(process.addresses).containsKey(NodeId.of("n9"));
  }

  @Test
  void aPeerWithAnotherReleaseIsNotBlamedOnTheNetwork() {
    NodeCore core = core(LayerHarness.THREE, true, Settings.DEFAULTS);
    process.incompatible.put(N2, "n2 runs another release");
    core.start(true);
    run(core, 1000);
    assertThat(core.report().status().problem().orElseThrow())
        .contains("n2 runs another release.").doesNotContain("network");
  }
}
