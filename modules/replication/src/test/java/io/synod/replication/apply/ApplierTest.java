package io.synod.replication.apply;

import static io.synod.testkit.fake.LayerHarness.at;
import static io.synod.testkit.fake.LayerHarness.bytes;
import static io.synod.testkit.fake.LayerHarness.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.broadcast.Batch;
import io.synod.api.format.Feature;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Invariant;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Release;
import io.synod.api.model.Value;
import io.synod.api.replication.Limits;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.replication.log.CommandRun;
import io.synod.replication.log.LogEntry;
import io.synod.replication.session.Session;
import io.synod.replication.session.SessionTable;
import io.synod.testkit.fake.FakeSnapshots;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.ListMachine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.ReadOnlyBufferException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The replicated state is a function of the log: every command has effect once, in order. */
class ApplierTest {
  private static final long TIMEOUT = 10_000;
  private static final KnownConfigurations ERAS = new KnownConfigurations(
      new Era(1), new Era(2),
      Map.of(new Era(1), LayerHarness.THREE, new Era(2), LayerHarness.members("n2", "n3", "n4")));

  private final List<String> reported = new ArrayList<>();
  private ListMachine machine = new ListMachine();
  private Applier applier = applier(machine);
  private KnownConfigurations restored;

  private Applier applier(StateMachine over) {
    return new Applier(over, new SessionTable(), new Applier.Callers() {
      @Override
      public void opened(long nonce, long session) {
        reported.add("opened " + nonce + " as " + session);
      }

      @Override
      public void answered(long session, long first, List<Outcome> outcomes) {
        for (int i = 0; i < outcomes.size(); i++) {
          reported.add(session + "/" + (first + i) + " " + text(outcomes.get(i)));
        }
      }

      @Override
      public void expired(long session) {
        reported.add("expired " + session);
      }
    }, 300_000, () -> false);
  }

  /** As a node asks that has applied all there is. */
  private byte[] open(long nonce, long session) {
    return LogEntry.open(nonce, session, applier.applied());
  }

  private static byte[] command(long session, long sequence, String text) {
    return LogEntry.command(session, sequence, 0, bytes(text));
  }

  private void deliver(long millis, byte[]... entries) {
    applier.deliver(applier.applied().next(), Batch.encode(millis, List.of(entries)));
  }

  private List<String> reported() {
    List<String> taken = List.copyOf(reported);
    reported.clear();
    return taken;
  }

  @Test
  void commandsTakeEffectOnceInSessionOrder() {
    deliver(100, open(55, 1));
    deliver(200, command(1, 1, "a"), command(1, 2, "b"));
    assertThat(machine.history()).isEqualTo("a@2/200 b@2/200 ");
    assertThat(reported()).containsExactly("opened 55 as 1", "1/1 at 2 a#1", "1/2 at 2 b#2");
  }

  private static byte[] run(long session, long sequence, long answered, String... texts) {
    return CommandRun.of(
        session, sequence, answered, Stream.of(texts).map(text -> bytes(text)).toList());
  }

  @Test
  void eachCommandOfOverlappingRunsTakesEffectOnceAndHasItsOwnOutcome() {
    deliver(100, LogEntry.format(Feature.COMMAND_RUNS.level()), open(55, 1));
    deliver(200, run(1, 1, 0, "a", "b"), run(1, 4, 0, "after a gap", "e"));
    reported();
    deliver(300, run(1, 1, 2, "a", "b", "c", "d"));

    assertThat(machine.history()).isEqualTo("a@2/200 b@2/200 c@3/300 d@3/300 ");
    assertThat(reported()).containsExactly("1/2 at 2 b#2", "1/3 at 3 c#3", "1/4 at 3 d#4");
  }

  @Test
  void aRunHasNoEffectBelowItsLevelOrIfItIsCutShort() {
    byte[] run = run(1, 1, 0, "a", "b");
    deliver(100, LogEntry.format(Feature.COMMAND_RUNS.level() - 1), open(55, 1), run);
    deliver(200, LogEntry.format(Feature.COMMAND_RUNS.level()));
    for (int length = 0; length < run.length; length++) {
      deliver(300, Arrays.copyOf(run, length));
    }
    assertThat(machine.history()).isEmpty();
  }

  @Test
  void theCommandsOfRunsHaveThePositionsAtWhichOthersFindThem() {
    List<String> applied = new ArrayList<>();
    applier = applier(new ListMachine() {
      @Override
      public byte[] apply(Context context, ByteBuffer command) {
        applied.add(context.index() + "" + (char) command.order(ByteOrder.LITTLE_ENDIAN).get());
        return bytes("");
      }
    });
    Value batch = Batch.encode(100, List.of(LogEntry.format(Feature.COMMAND_RUNS.level()),
        open(55, 1), run(1, 1, 0, "a", "b"), command(1, 3, "c"), run(1, 4, 0, "d", "e")));
    applier.deliver(InstanceId.of(1), batch);
    List<String> found = new ArrayList<>();
    CommandRun.forEach(
        batch, (at, session, sequence, command) -> found.add(at + "" + (char) command.get()));

    assertThat(applied).containsExactly("2a", "3b", "4c", "5d", "6e").isEqualTo(found);
  }

  /** Reads numbers with the low bits first, and tries to change the command. */
  private static final class Careless implements StateMachine {
    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      short number = command.order(ByteOrder.LITTLE_ENDIAN).getShort(command.position());
      assertThatThrownBy(() -> command.put(command.position(), (byte) 'x'))
          .isInstanceOf(ReadOnlyBufferException.class);
      return bytes(Integer.toHexString(number));
    }

    @Override
    public byte[] query(ByteBuffer query) {
      throw new UnsupportedOperationException();
    }

    @Override
    public SnapshotContent snapshot() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void restore(InputStream snapshot) {
      throw new UnsupportedOperationException();
    }
  }

  /** For the log, if the call does not return. */
  @Test
  void thePositionOfACommandIsKnownWhileItIsApplied() {
    List<String> positions = new ArrayList<>();
    applier = applier(new ListMachine() {
      @Override
      public byte[] apply(Context context, ByteBuffer command) {
        positions.add(applier.applying().orElseThrow());
        return super.apply(context, command);
      }
    });
    deliver(100, open(55, 1), command(1, 1, "a"));
    assertThat(positions).containsExactly("1:1 (instance 1, position 1 in it)");
    assertThat(applier.applying()).isEmpty();
  }

  /** A follower accepted more than the leader does. */
  @Test
  void aCommandAboveTheLimitIsRejectedAndTheNextApplied() {
    deliver(1, LogEntry.format(Feature.TOO_LARGE_ENTRIES.level()), open(55, 1));
    byte[] rejected = LogEntry.tooLarge(command(1, 1, "long"), 3);
    deliver(100, rejected, command(1, 2, "b"), rejected, command(1, 1, "long"));
    assertThat(machine.history()).isEqualTo("b@2/100 ");
    assertThat(reported()).filteredOn(line -> line.startsWith("1/1 ")).hasSize(3)
        .allMatch(line -> line.contains("TOO_LARGE") && line.contains("up to 3 bytes"));
  }

  @Test
  void aStateMachineCannotChangeOtherEntries() {
    applier = applier(new Careless());
    deliver(100, open(55, 1), command(1, 1, "12"), command(1, 2, "34"));
    assertThat(reported()).containsExactly("opened 55 as 1", "1/1 at 1 3231", "1/2 at 1 3433");
  }

  @Test
  void aDuplicateReturnsTheKeptResult() {
    deliver(100, open(55, 1));
    deliver(200, command(1, 1, "a"));
    reported();
    deliver(300, command(1, 1, "other"));
    assertThat(reported()).containsExactly("1/1 at 2 a#1");
    assertThat(machine.applied()).isEqualTo(1);
  }

  @Test
  void aDuplicateOfAConfirmedCommandIsIgnored() {
    deliver(100, open(55, 1));
    deliver(200, command(1, 1, "a"));
    deliver(300, LogEntry.command(1, 2, 2, bytes("b")));
    reported();
    deliver(400, command(1, 1, "a"));
    assertThat(reported()).isEmpty();
    assertThat(machine.applied()).isEqualTo(2);
    deliver(500, command(1, 2, "b"));
    assertThat(reported()).containsExactly("1/2 at 3 b#2");
  }

  /** Each answer takes memory at every replica, also if its result is empty. */
  @Tag("slow")
  @Test
  void aClientThatNeverConfirmsResultsLosesItsSession() {
    deliver(100, open(55, 99), command(99, 1, "a"));
    int sessions = SessionTable.MAX_ANSWERS / Session.MAX_UNANSWERED + 1;
    for (int session = 1; session <= sessions; session++) {
      byte[][] entries = new byte[1 + Session.MAX_UNANSWERED][];
      entries[0] = open(session, session);
      for (int i = 1; i < entries.length; i++) {
        entries[i] = LogEntry.command(session, i, 0, new byte[0]);
      }
      deliver(200, entries);
    }
    reported();
    deliver(300, command(1, 1, ""), command(2, 1, ""), command(99, 2, "b"));
    assertThat(reported()).hasSize(3).startsWith("expired 1").last().asString()
        .startsWith("99/2 at");
  }

  @Test
  void resultsBelowAnsweredAreDeleted() {
    deliver(100, open(55, 1));
    deliver(200, command(1, 1, "a"), command(1, 2, "b"), command(1, 3, "c"));
    deliver(300, LogEntry.command(1, 3, 2, bytes("c")));
    reported();
    deliver(400, command(1, 1, "a"), command(1, 2, "b"));
    assertThat(reported()).containsExactly("1/2 at 2 b#2");
  }

  @Test
  void aCommandAfterAGapIsIgnoredUntilTheGapIsFilled() {
    deliver(100, open(55, 1));
    reported();
    deliver(200, command(1, 2, "b"));
    assertThat(reported()).isEmpty();
    assertThat(machine.applied()).isZero();
    deliver(300, command(1, 1, "a"), command(1, 2, "b"));
    assertThat(machine.history()).isEqualTo("a@3/300 b@3/300 ");
  }

  /** As after a restored backup; otherwise the client would wait forever. */
  @Test
  void aSessionAheadOfTheLogExpires() {
    deliver(100, open(55, 1));
    deliver(200, command(1, 1, "a"));
    reported();
    deliver(300, LogEntry.command(1, 9, 9, bytes("z")));
    assertThat(reported()).containsExactly("expired 1");
    assertThat(machine.applied()).isEqualTo(1);
  }

  @Test
  void aCommandOfAnUnknownSessionIsRefused() {
    deliver(100, command(9, 1, "a"));
    assertThat(reported()).containsExactly("expired 9");
    assertThat(machine.applied()).isZero();
  }

  @Test
  void sessionsExpireByLogTimeAndTheirNumbersAreNotReused() {
    Limits limits = new Limits(TIMEOUT, 1 << 20, 1 << 20, 1 << 20);
    deliver(100, LogEntry.limits(0, limits), open(1, 1), open(2, 2));
    deliver(5_000, LogEntry.keepAlive(2));
    deliver(100 + TIMEOUT + 1, command(2, 1, "alive"));
    reported();
    deliver(100 + TIMEOUT + 2, command(1, 1, "late"));
    assertThat(reported()).containsExactly("expired 1");
    deliver(100 + TIMEOUT + 6_000);
    assertThat(applier.sessions().size()).as("its command kept it alive").isEqualTo(1);
    deliver(60_000);
    assertThat(applier.sessions().size()).as("nobody used the other for long").isZero();
    deliver(60_001, open(3, 3), LogEntry.keepAlive(2));
    assertThat(reported()).containsExactly("opened 3 as 3", "expired 2");
    assertThat(machine.applied()).isEqualTo(1);
  }

  @Test
  void aDuplicateLimitsEntryHasNoEffect() {
    Limits first = new Limits(TIMEOUT, 1 << 20, 1 << 20, 1 << 20);
    Limits second = new Limits(TIMEOUT, 2 << 20, 4 << 20, 1 << 20);
    assertThat(applier.limits()).isEqualTo(Limits.DEFAULT);
    deliver(100, LogEntry.limits(0, first), LogEntry.limits(0, second));
    assertThat(applier.limits()).isEqualTo(first);
    deliver(100, LogEntry.limits(1, second), LogEntry.limits(0, first));
    assertThat(applier.limits()).isEqualTo(second);
  }

  @Test
  void aResultAboveTheLimitIsDroppedButItsCommandApplied() throws IOException {
    deliver(100, LogEntry.limits(0, new Limits(TIMEOUT, 1024, 1024, 1024)), open(1, 1));
    reported();
    deliver(200, command(1, 1, "x".repeat(1025)), command(1, 2, "b"));
    assertThat(reported.get(0)).startsWith("1/1 ResultDropped[instance=2")
        .contains("limit is 1024");
    String first = reported().get(0);
    assertThat(machine.applied()).isEqualTo(2);
    restore(state());
    deliver(300, command(1, 1, "again"));
    assertThat(reported()).containsExactly(first);
  }

  @Test
  void nullIsAnEmptyResult() throws IOException {
    deliver(100, open(1, 1), command(1, 1, "null"));
    assertThat(reported()).containsExactly("opened 1 as 1", "1/1 at 1 ");
    restore(state());
    deliver(300, command(1, 1, "null"), command(1, 2, "b"));
    assertThat(reported()).containsExactly("1/1 at 1 ", "1/2 at 2 b#2");
  }

  @Test
  void aCommandRejectedByTheStateMachineStaysRejected() throws IOException {
    deliver(100, open(1, 1), command(1, 1, "reject"), command(1, 2, "b"));
    String rejected = "1/1 Rejected[reason=STATE_MACHINE, detail=not now]";
    assertThat(reported()).containsExactly("opened 1 as 1", rejected, "1/2 at 1 b#1");
    restore(state());
    deliver(300, command(1, 1, "other"));
    assertThat(reported()).containsExactly(rejected);
  }

  @Test
  void theOldestKeptResultsAreDroppedAboveTheLimit() throws IOException {
    deliver(100, LogEntry.limits(0, new Limits(TIMEOUT, 1024, 2048, 1024)),
        open(1, 1), open(2, 2));
    deliver(200, command(2, 1, "a".repeat(1000)), command(1, 1, "b".repeat(1000)));
    restore(state());
    reported();
    deliver(300, command(1, 2, "c".repeat(1000)));
    assertThat(reported()).as("those who wait get theirs").hasSize(1)
        .allMatch(t -> t.contains("ccc"));
    deliver(400, command(1, 1, ""), command(1, 2, ""), command(2, 1, ""));
    assertThat(reported).hasSize(3);
    assertThat(reported.get(0)).startsWith("1/1 at 2 bbb");
    assertThat(reported.get(1)).startsWith("1/2 at 3 ccc");
    assertThat(reported.get(2)).startsWith("2/1 ResultDropped[instance=2");
  }

  @Test
  void timeNeverGoesBack() {
    deliver(500, open(1, 1), command(1, 1, "a"));
    deliver(300, command(1, 2, "b"));
    assertThat(machine.history()).isEqualTo("a@1/500 b@2/500 ");
    assertThat(applier.timeMillis()).isEqualTo(500);
  }

  @Test
  void aSkipCountsAsAppliedButChangesNothing() {
    applier.deliver(at(1), Value.SKIP);
    assertThat(applier.applied()).isEqualTo(at(1));
    assertThat(machine.applied()).isZero();
  }

  @Test
  void aGapInTheLogIsRefused() {
    assertThatThrownBy(() -> applier.deliver(at(2), Value.SKIP))
        .isInstanceOf(Invariant.Broken.class).hasMessage("instance 2 delivered after 0");
  }

  @Test
  void aCommandThatThrowsDoesNotCountAsApplied() {
    deliver(100, open(1, 1));
    assertThatThrownBy(() -> deliver(200, command(1, 1, "throw"))).hasMessageContaining("broken");
    assertThat(applier.applied()).isEqualTo(at(1));
  }

  @Test
  void aLateDuplicateDoesNotReopenASession() {
    byte[] opening = open(5, 7);
    deliver(100, opening);
    deliver(200, command(7, 1, "a"), opening);
    assertThat(reported()).containsExactly("opened 5 as 7", "7/1 at 2 a#1");
    deliver(10_000_000);
    assertThat(applier.sessions().size()).isZero();
    deliver(10_000_001, opening, command(7, 1, "a"));
    assertThat(reported()).containsExactly("expired 7");
    assertThat(machine.applied()).isEqualTo(1);
    deliver(10_000_002, open(6, 8));
    assertThat(reported()).containsExactly("opened 6 as 8");
  }

  @Test
  void anInvalidEntryHasNoEffect() {
    deliver(100, open(1, 1));
    reported();
    byte[] cut = Arrays.copyOf(command(1, 1, ""), 20);
    byte[] limits = LogEntry.limits(0, Limits.DEFAULT);
    Arrays.fill(limits, 9, limits.length, (byte) -1);
    deliver(200, new byte[0], new byte[] {99}, new byte[] {-1, 2}, new byte[] {LogEntry.OPEN}, cut,
        command(1, 0, "x"), LogEntry.open(1, -1, at(1)), limits, command(1, 1, "a"));
    applier.deliver(at(3), Value.of(new byte[] {(byte) Value.Kind.BATCH.ordinal(), 1}));
    byte[] longer = Batch.encode(300, List.of(command(1, 2, "b"))).bytes();
    applier.deliver(at(4), Value.of(Arrays.copyOf(longer, longer.length - 1)));
    deliver(400, command(1, 2, "c"));
    assertThat(machine.history()).isEqualTo("a@2/200 c@5/400 ");
  }

  private void restore(byte[] snapshot) throws IOException {
    machine = new ListMachine();
    applier = applier(machine);
    restored = new StateSnapshots(applier).restore(new ByteArrayInputStream(snapshot));
  }

  private byte[] state() {
    return FakeSnapshots.bytesOf(new StateSnapshots(applier).take(ERAS));
  }

  private static Value random(Random dice, long millis) {
    List<byte[]> entries = new ArrayList<>();
    for (int i = dice.nextInt(4); i >= 0; i--) {
      long session = 1L + dice.nextInt(3);
      long sequence = 1L + dice.nextInt(6);
      switch (dice.nextInt(6)) {
        case 0 -> entries.add(LogEntry.open(dice.nextLong(), session, at(dice.nextInt(40))));
        case 1 -> entries.add(LogEntry.keepAlive(session));
        default -> entries.add(LogEntry.command(
            session, sequence, Math.max(0, sequence - dice.nextInt(4)), bytes("c" + sequence)));
      }
    }
    return dice.nextInt(8) == 0 ? Value.SKIP : Batch.encode(millis, entries);
  }

  @Test
  void aSnapshotWithTheRestOfTheLogGivesTheSameState() throws IOException {
    int applied = 0;
    for (long seed = 0; seed < 100; seed++) {
      Random dice = new Random(seed);
      List<Value> log = new ArrayList<>();
      for (int i = 0; i < 40; i++) {
        log.add(random(dice, 400L * i + dice.nextInt(1500)));
      }
      int cut = dice.nextInt(log.size());
      machine = new ListMachine();
      applier = applier(machine);
      byte[] snapshot = new byte[0];
      for (int i = 0; i < log.size(); i++) {
        if (i == cut) {
          snapshot = state();
        }
        applier.deliver(at(i + 1L), log.get(i));
      }
      final byte[] whole = state();
      applied += machine.applied();
      reported();
      restore(snapshot);
      assertThat(applier.applied()).isEqualTo(at(cut));
      for (int i = cut; i < log.size(); i++) {
        applier.deliver(at(i + 1L), log.get(i));
      }
      assertThat(state()).as("seed %s", seed).isEqualTo(whole);
    }
    assertThat(applied).isGreaterThan(300);
  }

  @Test
  void aSnapshotKeepsTheResultsForDuplicates() throws IOException {
    deliver(100, open(1, 1));
    deliver(200, command(1, 1, "a"), command(1, 2, "b"));
    restore(state());
    reported();
    deliver(300, command(1, 1, "a"), command(1, 3, "c"));
    assertThat(reported()).containsExactly("1/1 at 2 a#1", "1/3 at 3 c#3");
    assertThat(machine.history()).isEqualTo("a@2/200 b@2/200 c@3/300 ");
  }

  @Test
  void aSnapshotContainsTheEras() throws IOException {
    deliver(100, open(1, 1));
    restore(state());
    assertThat(restored).isEqualTo(ERAS);
  }

  @Test
  void aChangeOfMembersDoesNotReachTheStateMachine() {
    deliver(100, open(1, 1));
    reported();
    applier.deliver(at(2), new Reconfigure(Era.ZERO, LayerHarness.THREE).encode());
    assertThat(applier.applied()).isEqualTo(at(2));
    assertThat(reported()).isEmpty();
  }

  @Test
  void aSnapshotOfAnotherFormatIsRefused() {
    byte[] snapshot = state();
    snapshot[3] = 9;
    assertThatThrownBy(() -> restore(snapshot)).isInstanceOf(IOException.class)
        .hasMessage("the snapshot has format 9, but this release reads format 7: run the release"
            + " that wrote it (this is " + Release.current() + ")");
  }

  @Test
  void theFirstClusterIdCountsUntilTheStateBeginsAnotherCluster() throws IOException {
    deliver(1, LogEntry.cluster(new ClusterId(5)), LogEntry.format(4),
        LogEntry.cluster(new ClusterId(6)), LogEntry.cluster(new ClusterId(7)));
    restore(state());
    assertThat(applier.state().cluster()).isEqualTo(new ClusterId(6));

    applier.beginCluster(1_000);
    restore(state());
    assertThat(applier.state().cluster()).isEqualTo(ClusterId.NONE);
  }
}
