package io.synod.replication.apply;

import static io.synod.testkit.fake.LayerHarness.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.broadcast.Batch;
import io.synod.api.format.Formats;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.timing.Durations;
import io.synod.replication.FakeNode;
import io.synod.replication.Replica;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.LogEntry;
import io.synod.testkit.fake.FakeBroadcast;
import io.synod.testkit.fake.LayerHarness;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a state machine writes into the log besides the commands of its callers. */
class MachineNotesTest {
  private static final long TICK_MILLIS = 50;

  private final LayerHarness harness = new LayerHarness();
  private final FakeBroadcast broadcast = new FakeBroadcast();
  private final NodeContext context = harness.context(Settings.DEFAULTS);
  private final Roll machine = new Roll();
  private final FakeNode node = new FakeNode(List.of(NodeId.of("n2")));
  private final Replica replica = new Replica(context, broadcast, machine, node,
      Formats.ofPeers((peer, feature) -> false),
      FailureDetector.of(context, broadcast));

  /** Keeps the names of the replicas. */
  private static final class Roll implements StateMachine {
    private String replicas = "";
    private byte[] origin = bytes("own");
    private boolean broken;
    private boolean awaits;

    @Override
    public boolean awaitsNotes(Cluster cluster) {
      return awaits;
    }

    @Override
    public Optional<byte[]> note(Cluster cluster) {
      check();
      return Optional.of(cluster.replicas().toString()).filter(now -> !now.equals(replicas))
          .map(LayerHarness::bytes);
    }

    @Override
    public void applyNote(ByteBuffer note) {
      check();
      replicas = StandardCharsets.UTF_8.decode(note).toString();
    }

    @Override
    public Optional<byte[]> describeOrigin() {
      return Optional.of(origin);
    }

    private void check() {
      if (broken) {
        throw new IllegalArgumentException("broken");
      }
    }

    @Override
    public byte[] admit(byte[] command) {
      return command.length == 1 ? new byte[2] : new byte[] {command[0]};
    }

    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      return null;
    }

    @Override
    public byte[] query(ByteBuffer query) {
      return null;
    }

    @Override
    public SnapshotContent snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream snapshot) {}
  }

  @BeforeEach
  void start() {
    replica.start();
    broadcast.leading(true);
  }

  private List<byte[]> sent(byte kind) {
    replica.endOfTurn();
    return broadcast.take().stream().filter(entry -> entry[0] == kind).toList();
  }

  private void decide(byte[] entry) {
    replica.deliver(replica.applied().next(), Batch.encode(0, List.of(entry)));
  }

  @Test
  void notesWaitUntilAllMembersReadThem() {
    decide(LogEntry.format(2));
    decide(LogEntry.note(bytes("early")));
    assertThat(sent(LogEntry.NOTE)).isEmpty();
    assertThat(machine.replicas).isEmpty();

    decide(LogEntry.format(3));
    assertThat(sent(LogEntry.NOTE)).containsExactly(LogEntry.note(bytes("[n2]")));
  }

  @Test
  void aNoteIsRepeatedOnlyIfItMayBeLost() {
    decide(LogEntry.format(3));
    byte[] note = sent(LogEntry.NOTE).get(0);
    assertThat(sent(LogEntry.NOTE)).isEmpty();
    assertThat(replica.notes().isUnderWay()).isTrue();

    harness.advance(Duration.ofNanos(Durations.COSTLY_RESEND).toMillis());
    assertThat(sent(LogEntry.NOTE)).containsExactly(note);
    replica.leader(Optional.of(context.self()));
    assertThat(sent(LogEntry.NOTE)).containsExactly(note);
    decide(note);
    assertThat(sent(LogEntry.NOTE)).isEmpty();

    node.adds(NodeId.of("n2"), NodeId.of("n3"));
    harness.advance(TICK_MILLIS);
    assertThat(sent(LogEntry.NOTE)).containsExactly(LogEntry.note(bytes("[n2, n3]")));
  }

  private void holdACommand() {
    machine.awaits = true;
    replica.submit(bytes("a"), outcome -> {});
    long nonce = ByteBuffer.wrap(sent(LogEntry.OPEN).get(0)).getLong(1);
    decide(LogEntry.open(nonce, 4, replica.applied()));
    assertThat(sent(LogEntry.COMMAND)).isEmpty();
  }

  @Test
  void onlyTheFirstCommandWaitsForNotes() {
    holdACommand();
    machine.awaits = false;
    harness.advance(TICK_MILLIS);
    assertThat(sent(LogEntry.COMMAND)).hasSize(1);

    machine.awaits = true;
    replica.submit(bytes("b"), outcome -> {});
    assertThat(sent(LogEntry.COMMAND)).hasSize(1);
  }

  @Test
  void noCommandWaitsForAReplicaThatCannotAnswer() {
    node.adds(NodeId.of("n9"));
    holdACommand();
    node.peersSendNoNotes();

    assertThat(sent(LogEntry.COMMAND)).hasSize(1);
  }

  @Test
  void aCommandThatWaitsInVainIsSentBeforeItsTimeOut() {
    holdACommand();
    harness.advance(context.settings().get(ReplicationSettings.REQUEST_TIMEOUT).toMillis() / 2);

    assertThat(sent(LogEntry.COMMAND)).hasSize(1);
  }

  @Test
  void onlyAnExceptionWhileANoteIsAppliedStopsTheReplica() {
    decide(LogEntry.format(3));
    machine.broken = true;

    assertThat(sent(LogEntry.NOTE)).isEmpty();
    assertThatThrownBy(() -> decide(LogEntry.note(bytes("[n2]"))))
        .hasMessageContaining("applyNote() threw").hasMessageContaining("broken");
  }

  @Test
  void theLogGetsTheAdmittedBytesUnlessTheyAreMoreOrMissing() {
    List.of("ab", "c", "").forEach(command -> replica.submit(bytes(command), outcome -> {}));
    long nonce = ByteBuffer.wrap(sent(LogEntry.OPEN).get(0)).getLong(1);
    decide(LogEntry.open(nonce, 4, replica.applied()));

    assertThat(sent(LogEntry.COMMAND).stream().map(entry -> StandardCharsets.UTF_8
        .decode(LogEntry.payload(ByteBuffer.wrap(entry)).orElseThrow()).toString()))
        .containsExactly("a", "c", "");
  }

  @Test
  void eachLeadershipProposesTheOriginUntilTheLogHasOne() {
    byte[] own = LogEntry.origin(bytes("own"));
    for (int leadership = 0; leadership < 2; leadership++) {
      assertThat(sent(LogEntry.ORIGIN)).containsExactly(own);
      assertThat(sent(LogEntry.ORIGIN)).isEmpty();
      broadcast.leading(false);
      replica.endOfTurn();
      broadcast.leading(true);
    }
    decide(own);
    decide(LogEntry.origin(bytes("only the first one counts")));
    assertThat(sent(LogEntry.ORIGIN)).isEmpty();
  }

  @Test
  void anotherOriginStopsTheReplica() {
    assertThatThrownBy(() -> decide(LogEntry.origin(bytes("other"))))
        .hasMessageContaining("another initial state than its cluster");
  }

  @Test
  void anOriginAboveTheLimitForCommandsIsNotProposed() {
    machine.origin =
        new byte[context.settings().get(ReplicationSettings.MAX_COMMAND).intValue() + 1];
    Replica started = new Replica(context, broadcast, machine, node,
        Formats.ofPeers((peer, feature) -> false), FailureDetector.of(context, broadcast));
    started.start();
    started.endOfTurn();

    assertThat(broadcast.take()).noneMatch(entry -> entry[0] == LogEntry.ORIGIN);
    assertThat(harness.notes()).anyMatch(note -> note.contains("do not compare"));
  }
}
