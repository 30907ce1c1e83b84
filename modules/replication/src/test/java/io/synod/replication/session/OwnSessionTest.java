package io.synod.replication.session;

import static io.synod.testkit.fake.LayerHarness.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.Batch;
import io.synod.api.format.Formats;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Value;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Limits;
import io.synod.api.replication.Outcome;
import io.synod.peers.liveness.FailureDetector;
import io.synod.replication.FakeNode;
import io.synod.replication.Machines;
import io.synod.replication.Replica;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.LogDigests;
import io.synod.replication.log.LogEntry;
import io.synod.testkit.fake.FakeBroadcast;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.ListMachine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The session of the node: opened on demand, limited, and replaced after it has expired. */
class OwnSessionTest {
  private static final KnownConfigurations ERAS =
      new KnownConfigurations(new Era(0), new Era(0), Map.of(new Era(0), LayerHarness.THREE));

  private final LayerHarness harness = new LayerHarness();
  private final FakeBroadcast broadcast = new FakeBroadcast();
  private final NodeContext context =
      harness.context(Settings.DEFAULTS.with(ReplicationSettings.MAX_WAITING, 2));
  private final Replica replica = new Replica(context, broadcast, new ListMachine(),
      new FakeNode(List.of()), Formats.ofPeers((peer, feature) -> false),
      FailureDetector.of(context, broadcast));
  private final List<Class<?>> outcomes = new ArrayList<>();

  @BeforeEach
  void start() {
    replica.start();
    broadcast.leading(true);
    replica.endOfTurn();
    broadcast.take();
  }

  private void submit(String command) {
    replica.submit(bytes(command), outcome -> outcomes.add(outcome.getClass()));
  }

  /** The entries that the node has sent, without those that set the limits. */
  private List<byte[]> sent() {
    return broadcast.take().stream().filter(entry -> entry[0] != LogEntry.LIMITS).toList();
  }

  private void decide(long millis, byte[]... entries) {
    replica.deliver(replica.applied().next(), Batch.encode(millis, List.of(entries)));
  }

  private void open(long nonce, long session) {
    decide(0, LogEntry.open(nonce, session, replica.applied()));
  }

  private long nonce() {
    List<byte[]> entries = sent();
    assertThat(entries).hasSize(1);
    assertThat(entries.get(0)[0]).isEqualTo(LogEntry.OPEN);
    return ByteBuffer.wrap(entries.get(0)).getLong(1);
  }

  @Test
  void aSessionIsOpenedOnceAndCommandsWaitForIt() {
    submit("a");
    submit("b");
    long nonce = nonce();
    replica.endOfTurn();
    assertThat(sent()).isEmpty();
    open(nonce, 4);
    replica.endOfTurn();
    assertThat(sent()).containsExactly(
        LogEntry.command(4, 1, 1, bytes("a")), LogEntry.command(4, 2, 1, bytes("b")));
    open(55, 5);
    decide(1, LogEntry.command(4, 1, 1, bytes("a")), LogEntry.command(5, 1, 1, bytes("x")),
        LogEntry.command(5, 2, 1, bytes("y"))); // the last two are of another session
    assertThat(outcomes).containsExactly(Outcome.Applied.class);
    assertThat(replica.waiting()).isEqualTo(1);
  }

  @Test
  void commandsAboveTheLimitAreRejected() {
    submit("a");
    submit("b");
    submit("c");
    assertThat(outcomes).containsExactly(Outcome.Rejected.class);
    assertThat(replica.waiting()).isEqualTo(2);
  }

  @Test
  void afterATimeoutUnsentCommandsAreRejectedAndSentOnesIndeterminate() {
    submit("a");
    open(nonce(), 4);
    replica.endOfTurn();
    broadcast.leading(false);
    submit("b");
    harness.advance(context.settings().get(ReplicationSettings.REQUEST_TIMEOUT).toMillis());
    assertThat(outcomes).containsExactly(Outcome.Indeterminate.class, Outcome.Rejected.class);
    assertThat(replica.waiting()).as("what was sent may yet have effect").isEqualTo(1);
  }

  @Test
  void aCommandAfterATurnHasItsOwnDeadline() {
    long half = context.settings().get(ReplicationSettings.REQUEST_TIMEOUT).toMillis() / 2;
    submit("a");
    harness.advance(half);
    replica.endOfTurn();
    submit("b");
    harness.advance(half);
    assertThat(outcomes).hasSize(1);
    harness.advance(half);
    assertThat(outcomes).hasSize(2);
  }

  @Test
  void commandsThatAnExpiredSessionHasNotAppliedUseANewOne() {
    submit("a");
    open(nonce(), 4);
    replica.endOfTurn();
    final byte[] first = sent().get(0);
    submit("b");
    decide(2 * Limits.DEFAULT.sessionTimeoutMillis());
    decide(1, first);
    replica.endOfTurn();
    open(nonce(), 6);
    replica.endOfTurn();
    assertThat(sent()).containsExactly(
        LogEntry.command(6, 1, 1, bytes("a")), LogEntry.command(6, 2, 1, bytes("b")));
    assertThat(first).as("a late copy").isEqualTo(LogEntry.command(4, 1, 1, bytes("a")));
    assertThat(outcomes).isEmpty();
  }

  @Test
  void aCommandThatASnapshotMayContainIsNotSentInANewSession() throws IOException {
    submit("a");
    long nonce = nonce();
    open(nonce, 4);
    replica.endOfTurn();
    install(Batch.encode(0, List.of(LogEntry.open(nonce, 4, InstanceId.NONE), sent().get(0))),
        Batch.encode(2 * Limits.DEFAULT.sessionTimeoutMillis(), List.of()));
    submit("b");
    replica.endOfTurn();
    assertThat(outcomes).containsExactly(Outcome.Indeterminate.class);
    open(nonce(), 6);
    replica.endOfTurn();
    assertThat(sent()).containsExactly(LogEntry.command(6, 1, 1, bytes("b")));
  }

  @Test
  void ofASessionThatEndsAfterASnapshotOnlyLaterCommandsAreSentAgain() throws IOException {
    submit("a");
    submit("b");
    long nonce = nonce();
    open(nonce, 4);
    replica.endOfTurn();
    List<byte[]> both = sent();
    install(Batch.encode(0, List.of(LogEntry.open(nonce, 4, InstanceId.NONE))),
        Batch.encode(0, List.of(both.get(0))));
    decide(2 * Limits.DEFAULT.sessionTimeoutMillis());
    decide(1, both.get(1));
    replica.endOfTurn();
    assertThat(outcomes).containsExactly(Outcome.Applied.class);
    open(nonce(), 6);
    replica.endOfTurn();
    assertThat(sent()).containsExactly(LogEntry.command(6, 1, 1, bytes("b")));
  }

  @Test
  void aCommandThatASnapshotContainsIsAnsweredAndNotSentAgain() throws IOException {
    submit("a");
    submit("b");
    long nonce = nonce();
    open(nonce, 4);
    replica.endOfTurn();
    List<byte[]> both = sent();
    install(Batch.encode(0, List.of(LogEntry.open(nonce, 4, InstanceId.NONE))),
        Batch.encode(0, List.of(both.get(0))));
    assertThat(outcomes).containsExactly(Outcome.Applied.class);
    replica.leader(Optional.of(LayerHarness.N1));
    assertThat(sent()).containsExactly(both.get(1));
  }

  /** Restores the snapshot of another replica that has applied this log. */
  private void install(Value... log) throws IOException {
    Replica other = new Replica(context, new FakeBroadcast(), new ListMachine(),
        new FakeNode(List.of()), Formats.ofPeers((peer, feature) -> false),
        FailureDetector.of(context, broadcast));
    other.start();
    LogDigests digests = new LogDigests();
    for (Value value : log) {
      digests.add(other.applied().next(), value);
      other.deliver(other.applied().next(), value);
    }
    Machines.restore(context, replica, Machines.snapshot(other, ERAS, digests), other.applied());
  }
}
