package io.synod.replication.log;

import static io.synod.testkit.fake.LayerHarness.N2;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.ForwardingBroadcast;
import io.synod.api.message.ReplicationMessage.Forward;
import io.synod.api.message.ReplicationMessage.ForwardRefused;
import io.synod.api.plugin.Settings;
import io.synod.testkit.fake.FakeBroadcast;
import io.synod.testkit.fake.LayerHarness;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader gets a message with more entries than its queue takes. */
class LeaderForwarderTest {
  private static final int QUEUE = 2;

  private final LayerHarness harness = new LayerHarness();
  private final FakeBroadcast broadcast = new FakeBroadcast();
  private final ArrayDeque<LongConsumer> afterQueue = new ArrayDeque<>();
  private final LeaderForwarder forwarder = new LeaderForwarder(
      harness.context(Settings.DEFAULTS), new ForwardingBroadcast(broadcast) {
        @Override
        public void afterAccepted(LongConsumer receiver) {
          afterQueue.add(receiver);
        }
      });
  private final List<byte[]> withdrawals =
      LongStream.rangeClosed(1, 5).mapToObj(n -> LogEntry.withdrawal(7, n, 1)).toList();

  @BeforeEach
  void leadWithAnEmptyQueue() {
    broadcast.leading(true);
    broadcast.room(QUEUE);
  }

  private void forward(List<byte[]> entries) {
    forwarder.onForward(N2, new Forward(entries), command -> true);
  }

  private void decideTheQueue() {
    broadcast.room(QUEUE);
    afterQueue.remove().accept(1);
  }

  private void assertRefused(boolean overloaded) {
    assertThat(harness.takeSent()).containsExactly(
        new LayerHarness.Sent(N2, new ForwardRefused(Optional.empty(), overloaded)));
  }

  @Test
  void allWithdrawalsAreProposedInOrder() {
    forward(withdrawals);
    decideTheQueue();
    decideTheQueue();

    assertThat(broadcast.take()).containsExactlyElementsOf(withdrawals);
    assertThat(harness.takeSent()).isEmpty();
  }

  @Test
  void commandsAloneAreRefused() {
    forward(LongStream.rangeClosed(1, 5).mapToObj(n -> LogEntry.command(7, n, 1, new byte[1]))
        .toList());

    assertRefused(true);
    assertThat(afterQueue).isEmpty();
  }

  @Test
  void onlyOneMessageOfANodeIsKept() {
    forward(withdrawals);
    broadcast.room(QUEUE);
    forward(withdrawals);

    assertRefused(true);
    assertThat(afterQueue).hasSize(1);
  }

  @Test
  void theRestIsRefusedWhenTheLeadershipEnds() {
    forward(withdrawals);
    broadcast.leading(false);
    afterQueue.remove().accept(-1);

    assertRefused(false);
  }
}
