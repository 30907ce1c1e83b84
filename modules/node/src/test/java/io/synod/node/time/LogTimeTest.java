package io.synod.node.time;

import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.TotalOrderBroadcast.TimeSource;
import io.synod.api.consensus.ForwardingConsensus;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.message.ReplicationMessage.RequestTime;
import io.synod.api.message.ReplicationMessage.TimeReply;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.ClockOffset;
import io.synod.node.NodeCore;
import io.synod.node.RealLayers;
import io.synod.node.Surroundings;
import io.synod.replication.Replica;
import io.synod.testkit.fake.FakeBroadcast;
import io.synod.testkit.fake.FakeSnapshots;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.ListMachine;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How log time continues after a restart, and how clocks affect it later. */
class LogTimeTest {
  private static final long HOUR = 3_600_000;
  private static final long RESTARTED = -1;
  private static final long UNCERTAIN = -2;
  /** The time of the last entry, in log time and on the wall clock of n1. */
  private static final long LAST = 4000 - 8 * HOUR;

  private final LayerHarness harness = new LayerHarness();
  private final List<NodeId> lostStores = new ArrayList<>();
  private long applied = LAST;
  private LogTime time = of(LayerHarness.THREE);

  private LogTime of(Configuration members) {
    NodeContext context = harness.context(members, Settings.DEFAULTS);
    LogTime created = timeOf(
        RealLayers.layers(context, true, new ListMachine(), new FakeSnapshots()), () -> applied,
        member -> lostStores.contains(member.id()));
    created.recover(new DurableRecord.ClockOffset(0));
    return created;
  }

  private static LogTime timeOf(
      ProtocolStack layers, LongSupplier deliveredMillis, Predicate<Member> hasLostStore) {
    NodeCore core = new NodeCore(RealLayers.layers(new LayerHarness().context(Settings.DEFAULTS),
        true, layers.machine(), new FakeSnapshots()), Surroundings.none());
    return new LogTime(
        layers, ((Replica) core.machine()).machine(), deliveredMillis, hasLostStore);
  }

  /** As if this node led. */
  private LogTime leading() {
    FakeBroadcast leads = new FakeBroadcast();
    leads.leading(true);
    return with(leads);
  }

  private LogTime with(FakeBroadcast broadcast) {
    ProtocolStack layers = RealLayers.layers(
        harness.context(Settings.DEFAULTS), true, new ListMachine(), new FakeSnapshots());
    return timeOf(
        new ProtocolStack(
            layers.context(), true, true, layers.quorums(), layers.configurations(),
            layers.acceptor(), layers.register(), layers.consensus(), layers.election(), broadcast,
            layers.machine(), layers.snapshots()),
        () -> applied, member -> false);
  }

  private void reply(NodeId from, long wall, long age, long shown) {
    time.onReply(from, new TimeReply(harness.nanos(), wall, LAST, age, shown));
  }

  private void restarted(NodeId from, long shown) {
    reply(from, shown, RESTARTED, shown);
  }

  private void leads() {
    time.start();
    harness.advance(10);
    time.leader(true);
  }

  private long now() {
    return harness.wallMillis();
  }

  @Test
  void afterAFullStopTheTimeAdvancesAsMostClocksShow() {
    leads();
    assertThat(time.write(true)).as("one clock of three").isEqualTo(TimeSource.UNKNOWN);
    restarted(N2, now() + 3);
    assertThat(time.write(true)).isEqualTo(now());
    assertThat(harness.takeSent()).as("the others are told").anySatisfy(sent -> {
      assertThat(sent.to()).isEqualTo(N3);
      assertThat(sent.message()).isInstanceOfSatisfying(
          TimeReply.class, replies -> assertThat(replies.ageNanos()).isPositive());
    });
  }

  @Test
  void aLeaderFindsOutTheTimeAlthoughNobodyWrites() {
    time = leading();
    time.recover(new DurableRecord.ClockOffset(0));
    leads();
    restarted(N2, now());
    harness.advance(50);
    assertThat(time.nowMillis()).isEqualTo(now());
  }

  @Test
  void aClockThatIsSetAfterTheStartDoesNotChangeHowLongTheNodeWasDown() {
    time = of(LayerHarness.members("n1"));
    leads();
    harness.moveWall(100 * HOUR);
    assertThat(time.write(true)).isEqualTo(now() - 100 * HOUR);
  }

  @Test
  void aWrongClockOfTheLeaderDoesNotCount() {
    harness.moveWall(100 * HOUR);
    leads();
    restarted(N2, now() - 100 * HOUR);
    restarted(N3, now() - 100 * HOUR);
    assertThat(time.write(true)).isEqualTo(now() - 100 * HOUR);
  }

  /** Another leader may have continued from an earlier time while this node was stopped. */
  @Test
  void withoutTheAgeOfTheNewestEntryTheTimeIsUnknown() {
    time.start();
    harness.takeSent();
    applied++;
    time.endOfTurn();
    time.onRequest(N2, new RequestTime(77));
    assertThat(harness.takeSent()).containsExactly(new LayerHarness.Sent(
        N2, new TimeReply(77, now(), LAST + 1, UNCERTAIN, now())));
  }

  @Test
  void clocksOfNodesThatDoNotKnowTheTimeDoNotCount() {
    leads();
    restarted(N2, now());
    reply(N3, now(), UNCERTAIN, now() + HOUR);
    assertThat(time.write(true)).isEqualTo(now());
  }

  /** This node led with a time that was behind, and finds its last entry only after the start. */
  @Test
  void uncertainNodesDoNotOutvoteOneThatKnowsOfLostTime() {
    time.recover(new ClockOffset(-HOUR));
    leads();
    applied++;
    reply(N2, now(), UNCERTAIN, now());
    reply(N3, now(), UNCERTAIN, now());
    assertThat(time.write(true)).isEqualTo(now() - HOUR);
  }

  @Test
  void withoutTheWriterOfMissedEntriesNoTimeIsAdded() {
    leads();
    applied++;
    harness.advance(500);
    reply(N2, now(), UNCERTAIN, now());
    assertThat(time.write(true)).isEqualTo(LAST + 1);
  }

  private LogTime besideDisks() {
    List<Member> members = new ArrayList<>(LayerHarness.THREE.members());
    members.replaceAll(m -> new Member(m.id(), m.incarnation(), m.acceptor(), Role.PROPOSER));
    members.add(new Member(
        NodeId.of("d1"), Incarnation.FIRST_STORE, URI.create("disk:///1"), Role.PASSIVE));
    return of(LayerHarness.THREE.members(members));
  }

  @Test
  void aProcessThatLeadsAloneBesideDisksAddsNoTimeToEntriesThatItHasMissed() {
    time = besideDisks();
    leads();
    applied++;
    harness.advance(500);
    assertThat(time.write(true)).isEqualTo(LAST + 1);
  }

  /** Both peers answer. Then one of them is cut off, and writes without counting the downtime. */
  @Test
  void anAnswerFromBeforeAnEntryDoesNotExcludeThatThePeerWroteIt() {
    time = besideDisks();
    leads();
    restarted(N2, now());
    restarted(N3, now());
    harness.advance(500);
    applied++;
    assertThat(time.write(true)).as("they may answer again").isEqualTo(TimeSource.UNKNOWN);
    harness.advance(500);
    assertThat(time.write(true)).as("only the wait, and 1 %").isEqualTo(LAST + 1 + 505);
  }

  @Test
  void theDowntimeCountsWhenThePeersAnswerAgainAfterAnEntry() {
    leads();
    restarted(N2, now());
    restarted(N3, now());
    harness.advance(10);
    applied++;
    assertThat(time.write(true)).isEqualTo(TimeSource.UNKNOWN);
    restarted(N2, now() - HOUR);
    restarted(N3, now());
    assertThat(time.write(true)).isEqualTo(now() - HOUR);
  }

  @Test
  void aReplicaThatDoesNotKnowThatItHasMissedEntriesAddsNoTime() {
    leads();
    applied++;
    harness.advance(500);
    reply(N2, now(), RESTARTED, now());
    assertThat(time.write(true)).isEqualTo(LAST + 1);
  }

  @Test
  void aWriterThatHasLeftTwoErasAgoCountsAsAbsent() {
    ProtocolStack layers = RealLayers.layers(
        harness.context(Settings.DEFAULTS), true, new ListMachine(), new FakeSnapshots());
    time = timeOf(layers, () -> applied, member -> false);
    leads();
    applied++;
    layers.configurations().activate(new Era(1), LayerHarness.members("n1"));
    layers.configurations().activate(new Era(2), LayerHarness.members("n1"));
    harness.advance(500);
    assertThat(time.write(true)).isEqualTo(LAST + 1);
  }

  @Test
  void aWriterThatHasLostItsStoreCountsAsAbsent() {
    lostStores.add(N3);
    leads();
    applied++;
    reply(N2, now(), UNCERTAIN, now());
    reply(N3, now(), UNCERTAIN, now());
    assertThat(time.write(true)).isEqualTo(LAST + 1);
  }

  @Test
  void aNodeThatLearnsEntriesWithoutTheirAgeAsksAgainSoon() {
    time.start();
    applied++;
    time.endOfTurn();
    harness.takeSent();
    harness.advance(50);
    assertThat(harness.takeSent()).anyMatch(sent -> sent.message() instanceof RequestTime);
  }

  @Test
  void anEntryOfUnknownAgeLowersTheOffsetOnDisk() {
    time.start();
    applied++;
    time.endOfTurn();
    assertThat(harness.takePersisted()).contains(new DurableRecord.ClockOffset(applied - now()));
  }

  /** The log has lost an hour in a restart that they have missed. */
  @Test
  void aMajorityThatLacksTheNewestEntryCannotMoveTheTimeAhead() {
    leads();
    List.of(N2, N3).forEach(node -> time.onReply(
        node, new TimeReply(harness.nanos(), now(), LAST - 1, RESTARTED, now() + HOUR)));
    assertThat(time.write(true)).isEqualTo(now());
  }

  @Test
  void newMembersLearnTheTimeFromThePreviousEra() {
    NodeId former = NodeId.of("n4");
    NodeContext context = harness.context(LayerHarness.members("n4"), Settings.DEFAULTS);
    ProtocolStack layers =
        RealLayers.layers(context, true, new ListMachine(), new FakeSnapshots());
    layers.configurations().activate(new Era(1), LayerHarness.THREE);
    time = timeOf(layers, () -> applied, member -> false);
    leads();
    assertThat(harness.takeSent()).extracting(LayerHarness.Sent::to).contains(former);
    reply(N2, now(), UNCERTAIN, now());
    reply(N3, now(), UNCERTAIN, now());
    assertThat(time.write(true)).isEqualTo(TimeSource.UNKNOWN);
    reply(former, now(), HOUR * LogClock.MILLI, 0);
    assertThat(time.write(true)).isEqualTo(LAST + HOUR);
  }

  @Test
  void ifClocksDisagreeTheShortestTimeIsUsedWithAWarning() {
    harness.moveWall(HOUR);
    leads();
    restarted(N2, now() - 2 * HOUR);
    assertThat(time.write(true)).as("the third may help").isEqualTo(TimeSource.UNKNOWN);
    restarted(N3, now() - 4 * HOUR);
    assertThat(time.write(true)).isEqualTo(now() - 4 * HOUR);
    assertThat(harness.notes()).anyMatch(line -> line.contains("no majority of the clocks agrees"));
  }

  @Test
  void aReplicaThatKeptRunningOverridesTheClocks() {
    leads();
    restarted(N2, now());
    reply(N3, now(), 5 * HOUR * LogClock.MILLI, 0);
    assertThat(time.write(true)).isEqualTo(LAST + 5 * HOUR);
  }

  @Test
  void aNewLeaderMeasuresAgeFromTheEntryItFound() {
    time = leading();
    leads();
    reply(N2, now(), HOUR * LogClock.MILLI, 0);
    assertThat(time.write(true)).isEqualTo(LAST + HOUR);
    applied = LAST + 2 * HOUR;
    time.endOfTurn();
    harness.advance(60_000);
    assertThat(time.write(true)).isEqualTo(LAST + 2 * HOUR + 60_000);
  }

  /** Otherwise it would store the offset of an older entry, and use it after a restart. */
  @Test
  void theClockKeepsAnEntryThatWaitsForItsDelivery() {
    FakeBroadcast broadcast = new FakeBroadcast();
    time = with(broadcast);
    time.start();
    broadcast.decided(7);
    broadcast.undelivered(1);
    applied = LAST - 50; // all that is left when the vote for the newest entry is deleted
    time.endOfTurn();
    harness.takeSent();
    time.onRequest(N2, new RequestTime(77));
    assertThat(harness.takeSent()).extracting(sent -> ((TimeReply) sent.message()).entryMillis())
        .containsExactly(LAST);
  }

  /** The read of its first round may find an entry of a leader that had lost time. */
  @ParameterizedTest
  @CsvSource({"CLASSIC, 600, true", "CLASSIC, 400, false", "FAST, 600, false"})
  void theTimeCouldJumpIfEachRoundReadsAgain(ConsensusMode mode, long age, boolean couldJump) {
    time = of(LayerHarness.THREE.mode(mode));
    leads();
    assertThat(time.couldJump()).as("the time is not known yet").isFalse();
    reply(N2, now(), age * LogClock.MILLI, 0);
    assertThat(time.couldJump()).isEqualTo(couldJump);
  }

  @Test
  void theProposerSaysWhetherItReadsAgainWhateverModeTheEraNames() {
    ProtocolStack real = RealLayers.layers(
        harness.context(Settings.DEFAULTS), true, new ListMachine(), new FakeSnapshots());
    RoundBasedConsensus own = new ForwardingConsensus(real.consensus()) {
      @Override
      public boolean mayReadAgain() {
        return true;
      }
    };
    time = timeOf(new ProtocolStack(real.context(), true, true, real.quorums(),
        real.configurations(), real.acceptor(), real.register(), own, real.election(),
        real.broadcast(), real.machine(), real.snapshots()), () -> applied, member -> false);
    time.recover(new DurableRecord.ClockOffset(0));
    leads();
    reply(N2, now(), 600 * LogClock.MILLI, 0);
    assertThat(time.couldJump()).isTrue();
  }

  @Test
  void withoutAQuorumALeaderDoesNotUseItsClock() {
    leads();
    harness.advance(60_000);
    assertThat(time.write(true)).isEqualTo(TimeSource.UNKNOWN);
  }

  @Test
  void aSingleAcceptorWaitsOnlyBrieflyForLearners() {
    List<Member> members = new ArrayList<>(LayerHarness.THREE.members());
    members.replaceAll(member -> new Member(
        member.id(), member.incarnation(), member.acceptor(),
        member.id().equals(LayerHarness.N1) ? Role.ACCEPTOR : Role.LEARNER));
    time = of(new Configuration(members, "majority"));
    leads();
    harness.advance(499);
    assertThat(time.write(true)).isEqualTo(TimeSource.UNKNOWN);
    harness.advance(1);
    assertThat(time.write(true)).isEqualTo(now());
  }

  @Test
  void aConstantClockErrorDoesNotChangeTheElapsedTime() {
    time = of(LayerHarness.members("n1"));
    time.recover(new ClockOffset(-3 * HOUR));
    leads();
    assertThat(time.write(true) - LAST).as("five hours and 1 %")
        .isBetween(5 * HOUR, 5 * HOUR + HOUR / 20 + 20);
  }

  @Test
  void settingTheClockDoesNotMoveTheTimeAndIsRecorded() {
    time = of(LayerHarness.members("n1"));
    leads();
    final long before = time.write(true);
    applied = before;
    harness.moveWall(8 * HOUR);
    harness.advance(1000);
    time.endOfTurn();
    assertThat(time.write(false) - before).isBetween(1000L, 1010L);
    assertThat(harness.takePersisted()).anySatisfy(record -> assertThat(record)
        .isInstanceOfSatisfying(ClockOffset.class, offset ->
            assertThat(offset.millis()).isBetween(-8 * HOUR, -8 * HOUR + 100)));
  }

  @Test
  void aWrongClockIsReportedOnceWithARemedy() {
    leads();
    for (int i = 0; i < 4; i++) {
      reply(N2, now() - 24 * HOUR, 0, 0);
      reply(N3, now(), 0, 0);
      harness.advance(1000);
    }
    assertThat(harness.notes()).containsOnlyOnce("the clock of n2 is 86400 s behind those of most"
        + " replicas. This has no effect on keys and leases, but set it right: is NTP running"
        + " there?");
  }

  /** Otherwise log time would be late by the delay of the answer. */
  @Test
  void aLateAnswerIsNotUsedForTheElapsedTime() {
    leads();
    long asked = harness.nanos();
    harness.advance(4000);
    time.onReply(N2, new TimeReply(asked, 4000, LAST, 300_000_000, 4000));
    assertThat(time.write(true)).as("what the clocks show").isEqualTo(4000);
  }

  @Test
  void anUnrequestedTimeReplyCausesARequest() {
    time.onReply(N2, new TimeReply(0, 4000, LAST, 300_000_000, 4000));
    assertThat(harness.takeSent()).extracting(LayerHarness.Sent::message).singleElement()
        .isInstanceOf(RequestTime.class);
  }

  /** Otherwise leases could end early because of a wrong clock. */
  @Test
  void withoutFurtherAnswersTheReportedTimeIsUsed() {
    time.start();
    time.onReply(N2, new TimeReply(0, 4000, LAST, HOUR * LogClock.MILLI, 4000));
    harness.advance(10);
    time.leader(true);
    restarted(N3, now());
    assertThat(time.write(true)).isEqualTo(LAST + HOUR + 10);
  }

  @Test
  void anAnswerContainsTheTimeOfTheRequest() {
    time.start();
    harness.takeSent();
    time.onRequest(N2, new RequestTime(77));
    assertThat(harness.takeSent()).containsExactly(new LayerHarness.Sent(
        N2, new TimeReply(77, 4000, LAST, RESTARTED, 4000)));
  }
}
