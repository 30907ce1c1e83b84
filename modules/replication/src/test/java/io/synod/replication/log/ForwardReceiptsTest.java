package io.synod.replication.log;

import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.format.Formats;
import io.synod.api.message.ReplicationMessage.AwaitForwarded;
import io.synod.api.message.ReplicationMessage.ForwardedDecided;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.testkit.fake.FakeBroadcast;
import io.synod.testkit.fake.LayerHarness;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A command that was forwarded at the time 0 is repeated only if it is lost. */
class ForwardReceiptsTest {
  private final LayerHarness harness = new LayerHarness();
  private final NodeContext context = harness.context(Settings.DEFAULTS);
  private final FakeBroadcast broadcast = new FakeBroadcast();
  private final LeaderForwarder forwarder = new LeaderForwarder(context, broadcast);
  private boolean upgraded = true;
  private final ForwardReceipts receipts = new ForwardReceipts(context, broadcast, forwarder,
      Formats.ofPeers((peer, feature) -> upgraded && peer.equals(N2)), broadcast::delivered);

  @BeforeEach
  void theAnswerIsLate() {
    forwarder.leader(Optional.of(N2));
    harness.advance(250);
  }

  @Test
  void itIsLostOnlyWhenTheLogUpToTheReceiptIsHere() {
    assertThat(receipts.areUnderWay(0)).isTrue();
    assertThat(harness.takeSent())
        .containsExactly(new LayerHarness.Sent(N2, new AwaitForwarded(harness.nanos())));
    receipts.onReceipt(new ForwardedDecided(harness.nanos(), at(4)));
    broadcast.decided(3);
    assertThat(receipts.areUnderWay(0)).isTrue();
    broadcast.decided(4);
    assertThat(receipts.areUnderWay(0)).isFalse();
    assertThat(receipts.areUnderWay(harness.nanos() + 1)).as("a later command").isTrue();
  }

  @Test
  void aReceiptForAQuestionThatWasNotAskedIsIgnored() {
    receipts.areUnderWay(0);
    receipts.onReceipt(new ForwardedDecided(harness.nanos() + 1, at(0)));
    assertThat(receipts.areUnderWay(0)).isTrue();
  }

  @Test
  void aLeaderOfAnEarlierReleaseIsNotAsked() {
    upgraded = false;
    assertThat(receipts.areUnderWay(0)).isFalse();
    assertThat(harness.takeSent()).isEmpty();
  }
}
