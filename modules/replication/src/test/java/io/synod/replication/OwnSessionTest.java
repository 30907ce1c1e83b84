package io.synod.replication;

import static io.synod.testkit.fake.LayerHarness.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.Batch;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Limits;
import io.synod.api.replication.Outcome;
import io.synod.testkit.fake.FakeBroadcast;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.ListMachine;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The session of the node: opened on demand, limited, and replaced after it has expired. */
class OwnSessionTest {
  private final LayerHarness harness = new LayerHarness();
  private final FakeBroadcast broadcast = new FakeBroadcast();
  private final NodeContext context =
      harness.context(Settings.DEFAULTS.with(ReplicationSettings.MAX_WAITING, 2));
  private final Replica replica =
      new Replica(context, broadcast, new ListMachine(), () -> 0, List::of);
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

  private void logTimeIs(long millis) {
    decide(millis);
    harness.advance(50);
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
  void afterAnExpiredSessionUnsentCommandsUseANewOne() {
    submit("a");
    open(nonce(), 4);
    replica.endOfTurn();
    broadcast.take();
    submit("b");
    decide(1, LogEntry.keepAlive(3)); // there is no such session
    assertThat(outcomes).as("not its session").isEmpty();
    decide(2 * Limits.DEFAULT.sessionTimeoutMillis());
    decide(1, LogEntry.keepAlive(4));
    assertThat(outcomes).containsExactly(Outcome.Indeterminate.class);
    open(nonce(), 6);
    replica.endOfTurn();
    assertThat(sent()).containsExactly(LogEntry.command(6, 1, 1, bytes("b")));
  }

  @Test
  void anIdleSessionIsKeptAliveByLogTime() {
    submit("a");
    open(nonce(), 4);
    long quarter = Limits.DEFAULT.sessionTimeoutMillis() / 4;
    logTimeIs(quarter);
    assertThat(sent()).isEmpty();
    logTimeIs(quarter + 1);
    logTimeIs(quarter + 2);
    assertThat(sent()).containsExactly(LogEntry.keepAlive(4));
  }
}
