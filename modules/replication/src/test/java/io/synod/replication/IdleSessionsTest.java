package io.synod.replication;

import static io.synod.testkit.fake.LayerHarness.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.Batch;
import io.synod.api.format.Formats;
import io.synod.api.model.InstanceId;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Limits;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReplicatedStateMachine.SessionListener;
import io.synod.peers.liveness.FailureDetector;
import io.synod.replication.log.LogEntry;
import io.synod.replication.session.SessionTable;
import io.synod.testkit.fake.FakeBroadcast;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.ListMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Sessions outlast idle time while their owners are connected, and only then. */
class IdleSessionsTest {
  private static final long TIMEOUT = 4_000;
  private static final long DAY = Duration.ofDays(1).toMillis();
  private static final long SESSION = 7;

  private final LayerHarness harness = new LayerHarness();
  private final FakeBroadcast broadcast = new FakeBroadcast();
  private final FakeNode node = new FakeNode(LayerHarness.THREE.learners());
  private final Replica replica = new Replica(harness.context(Settings.DEFAULTS), broadcast,
      new ListMachine(), node,
      Formats.ofPeers((peer, feature) -> false),
      FailureDetector.of(harness.context(Settings.DEFAULTS), broadcast));
  private final List<String> heard = new ArrayList<>();
  private final SessionListener client = new SessionListener() {
    @Override
    public void answered(long sequence, Outcome outcome) {
      heard.add("answered " + sequence);
    }

    @Override
    public void refused(long sequence, boolean overloaded) {
      heard.add("refused " + sequence);
    }

    @Override
    public void expired() {
      heard.add("expired");
    }

    @Override
    public void expiredBefore(long sequence) {
      heard.add("expired before " + sequence);
    }
  };

  private void start(int format, long timeout) {
    replica.start();
    broadcast.leading(true);
    decide(LogEntry.format(format), limits(0, timeout), LogEntry.open(1, SESSION, InstanceId.NONE));
    submit(1);
    heard.clear();
  }

  private static byte[] limits(long setBefore, long timeout) {
    Limits usual = Limits.DEFAULT;
    return LogEntry.limits(setBefore,
        new Limits(timeout, usual.resultBytes(), usual.keptResultBytes(), usual.dataBytes()));
  }

  private void decide(byte[]... entries) {
    replica.deliver(replica.applied().next(), Batch.encode(node.nowMillis, List.of(entries)));
  }

  /** Decides the entries that the node has sent; returns their number. */
  private int decideSent() {
    List<byte[]> sent = broadcast.take();
    sent.forEach(this::decide);
    return sent.size();
  }

  private void submit(long sequence) {
    replica.submit(SESSION, sequence, sequence, List.of(bytes("x")), client);
    decideSent();
  }

  /** Lets time pass in steps of 50 ms, each of which ends with {@code step}. */
  private void pass(long duration, Runnable step) {
    for (long end = node.nowMillis + duration; node.nowMillis < end; ) {
      node.nowMillis += 50;
      harness.advance(50);
      step.run();
    }
  }

  @Test
  void anIdleLogStaysIdleAndItsSessionsOutlastIt() {
    start(3, TIMEOUT);
    pass(3 * TIMEOUT, () -> assertThat(decideSent()).isZero());
    for (int day = 0; day < 10; day++) {
      node.nowMillis += DAY;
      decide();
      pass(100, this::decideSent);
    }
    submit(2);
    assertThat(heard).containsExactly("answered 2");
  }

  @Test
  void whileTheLogHasAnEarlierFormatIdleSessionsAreRenewed() {
    start(2, TIMEOUT);
    pass(3 * TIMEOUT, this::decideSent);
    decide();
    submit(2);
    assertThat(heard).containsExactly("answered 2");
  }

  @Test
  void inAnEarlierFormatAllIdleTimeCounts() {
    start(2, TIMEOUT);
    node.nowMillis += DAY;
    decide();
    harness.advance(50);
    assertThat(heard).containsExactly("expired before 2");
  }

  @Test
  void aConnectedClientNeedsNoPingsAndFourEntriesInEachTimeout() {
    start(3, TIMEOUT);
    int[] entries = {0};
    pass(3 * TIMEOUT + 800, () -> {
      decide();
      entries[0] += decideSent();
    });
    submit(2);
    assertThat(heard).containsExactly("answered 2");
    assertThat(entries[0]).isEqualTo(12);
  }

  @Test
  void aLostRenewalIsSentAgainButNotAtEachTick() {
    start(3, TIMEOUT);
    node.nowMillis += DAY;
    decide();
    pass(TIMEOUT / 8, () -> replica.keepAlive(SESSION));
    assertThat(broadcast.take()).hasSizeBetween(2, 3);
  }

  @Test
  void whileTheStateMachineLagsARenewalIsSentOnlyFourTimesInEachTimeout() {
    start(3, TIMEOUT);
    node.nowMillis += DAY;
    decide();
    replica.machine().calls().decided(replica.applied().next());
    pass(TIMEOUT - 100, () -> replica.keepAlive(SESSION));
    assertThat(broadcast.take()).hasSize(4);
  }

  @Test
  void aSessionWithoutAnOwnerExpiresAlsoIfWritesAreRare() {
    start(3, TIMEOUT);
    replica.detach(SESSION, client);
    for (int write = 0; write < 5; write++) {
      node.nowMillis += DAY;
      decide();
      pass(50, this::decideSent);
    }
    submit(2);
    assertThat(heard).containsExactly("expired before 2");
  }

  @Test
  void aShorterTimeoutEndsNoSessionOfAConnectedClient() {
    start(3, 100 * TIMEOUT);
    node.nowMillis += 10 * TIMEOUT;
    decide(limits(1, TIMEOUT));
    submit(2);
    assertThat(heard).containsExactly("answered 2");
  }

  @Test
  void aPingForAnUnknownSessionCausesNoEntry() {
    start(3, TIMEOUT);
    replica.keepAlive(SESSION + 1);
    assertThat(decideSent()).isZero();
  }

  @Test
  void inAFullTableAllIdleTimeCounts() {
    SessionTable table = new SessionTable();
    for (int number = 1; number <= SessionTable.MAX; number++) {
      table.open(number, InstanceId.NONE, 0);
    }
    table.rested(DAY, TIMEOUT);
    table.expire(InstanceId.of(1), DAY, TIMEOUT);
    assertThat(table.size()).isZero();
    assertThat(table.notAppliedFrom(SessionTable.MAX)).hasValue(1);
    assertThat(table.notAppliedFrom(SessionTable.MAX - SessionTable.MAX_CLOSED)).isEmpty();
  }
}
