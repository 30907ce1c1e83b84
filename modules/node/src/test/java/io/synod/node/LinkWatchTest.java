package io.synod.node;

import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.format.Formats;
import io.synod.api.message.LinkMessage.Arriving;
import io.synod.api.message.LinkMessage.Echo;
import io.synod.api.message.LinkMessage.Probe;
import io.synod.api.message.LinkMessage.Receiving;
import io.synod.api.message.Message;
import io.synod.api.message.ReplicationMessage.Forward;
import io.synod.api.plugin.Settings;
import io.synod.peers.liveness.LinkWatch;
import io.synod.peers.retransmission.AskedPeers;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.LayerHarness.Sent;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A slow link is told from a lost message. Only n2 is of a release that takes part. */
class LinkWatchTest {
  private static final Message LARGE = new Forward(List.of(new byte[100_000]));

  private final LayerHarness harness = new LayerHarness();
  private final LinkWatch links = new LinkWatch();

  @BeforeEach
  void start() {
    links.start(harness.context(Settings.DEFAULTS),
        Formats.ofPeers((peer, feature) -> peer.equals(N2)));
  }

  private void receivesFor(int millis) {
    for (int i = 0; i < millis; i += 20) {
      harness.advance(20);
      links.onMessage(N2, new Receiving());
    }
  }

  @Test
  void aSmallMessageIsLeftToItsTimeout() {
    links.heard(N2, new Receiving());
    links.sent(N2, new Forward(List.of(new byte[100])));
    assertThat(links.isUnderWay(N2, 0)).isFalse();
    assertThat(harness.takeSent()).isEmpty();
  }

  @Test
  void aMessageIsUnderWayWhileThePeerReceivesParts() {
    receivesFor(5_000);
    assertThat(links.isUnderWay(N2, 0)).isTrue();
    harness.advance(1_001);
    assertThat(links.isUnderWay(N2, 0)).isFalse();
  }

  @Test
  void onlyAPeerThatIsHeardGetsTimeForTheFirstSign() {
    links.heard(N2, new Receiving());
    links.sent(N2, LARGE);
    harness.advance(100);
    assertThat(links.isUnderWay(N2, 0)).isTrue();
    harness.advance(100);
    assertThat(links.isUnderWay(N2, 0)).isFalse();
  }

  @Test
  void aSilentPeerGetsOnlyTheTimeThatATransportNeedsForItsFirstReport() {
    links.sent(N2, LARGE);
    harness.advance(40);
    assertThat(links.isUnderWay(N2, 0)).isTrue();
    harness.advance(20);
    assertThat(links.isUnderWay(N2, 0)).isFalse();
  }

  @Test
  void aRequestIsLostIfALaterProbeIsAnsweredFirst() {
    receivesFor(100);
    links.isUnderWay(N2, 0);
    long probed = harness.nanos();
    assertThat(harness.takeSent()).containsExactly(new Sent(N2, new Probe(probed)));
    receivesFor(100);
    links.onMessage(N2, new Echo(probed));
    assertThat(links.isUnderWay(N2, probed)).isFalse();
    assertThat(links.isUnderWay(N2, probed + 1)).isTrue();
  }

  @Test
  void aHugeMessageIsNotRepeatedWhileThePeerIsHeardAndHasNotAnsweredAProbe() {
    links.sent(N2, new Forward(List.of(new byte[9 << 20])));
    harness.advance(5_000);
    links.heard(N2, new Probe(0));
    assertThat(links.isUnderWay(N2, 0)).isTrue();

    links.onMessage(N2, new Echo(harness.nanos()));

    assertThat(links.isUnderWay(N2, 0)).isFalse();
  }

  @Test
  void anEchoOfAProbeThatWasNotSentIsIgnored() {
    receivesFor(100);
    links.onMessage(N2, new Echo(Long.MAX_VALUE / 2));
    assertThat(links.isUnderWay(N2, 0)).isTrue();
  }

  @Test
  void anEchoFollowsTheAnswersThatWaitForTheDisk() {
    links.onMessage(N2, new Probe(7));
    List<Sent> sent = harness.takeSent();
    assertThat(sent).containsExactly(new Sent(N2, new Echo(7)));
    assertThat(harness.waitForDisk(sent)).isTrue();
  }

  @Test
  void anEarlierReleaseGetsNoNewMessageButItsBytesCount() {
    links.onMessage(N3, new Arriving());
    harness.advance(5);
    assertThat(links.isUnderWay(N3, 0)).isFalse();
    assertThat(harness.takeSent()).isEmpty();
    assertThat(links.sinceLastBytes(N3)).hasValue(5_000_000);
  }

  @Test
  void aPeerIsAskedAgainOnlyAfterItsLargeAnswerHasStopped() {
    AskedPeers asked = new AskedPeers(links, harness);
    AtomicInteger copies = new AtomicInteger();
    for (int i = 0; i < 100; i++) {
      asked.ask(N2, copies::incrementAndGet);
      links.onMessage(N2, new Arriving());
      harness.advance(20);
    }
    assertThat(copies).hasValue(1);
    harness.advance(1_000);
    asked.ask(N2, copies::incrementAndGet);
    assertThat(copies).hasValue(2);
  }
}
