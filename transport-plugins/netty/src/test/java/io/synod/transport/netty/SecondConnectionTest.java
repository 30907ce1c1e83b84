package io.synod.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.ReplicationMessage.ReadIndex;
import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.TransportException;
import io.synod.codec.handshake.Handshake;
import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.contracts.TransportNode;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node n1 is called twice by its peer n2, which sends what every release sends. */
class SecondConnectionTest {
  private static final NodeId N2 = NodeId.of("n2");

  private TransportNode n1;

  @BeforeEach
  void start() throws TransportException {
    n1 = TransportNode.start(new NettyTransportPlugin(), "c", "n1", new PeerAddress("127.0.0.1", 0),
        Settings.DEFAULTS.with(NettySettings.PING_INTERVAL, Duration.ofMinutes(1))
            .with(NettySettings.IDLE_TIMEOUT, Duration.ofMinutes(5)));
    n1.knows(N2, new PeerAddress(FreePorts.HOST, FreePorts.one()));
  }

  @AfterEach
  void stop() {
    n1.close();
  }

  private RawPeer call() throws IOException {
    RawPeer raw = new RawPeer(n1.address());
    raw.say(RawPeer.hello(1, 1, false, "c", "n2"));
    assertThat(raw.answer().refusal()).isEmpty();
    return raw;
  }

  private void delivers(RawPeer raw, long number) throws Exception {
    raw.say(RawPeer.frame(new ReadIndex(number)));
    assertThat(n1.next().message()).isEqualTo(new ReadIndex(number));
  }

  @Test
  void theSideConnectionOfAnEarlierReleaseReplacesNothing() throws Exception {
    try (RawPeer usual = call(); RawPeer side = new RawPeer(n1.address())) {
      delivers(usual, 1);
      side.say(new Handshake.Hello(1, 1, false, 5, 1 << 20, "c", "n2", "x", ClusterId.NONE, true, 0)
          .frame());
      assertThat(side.answer().refusal()).isEmpty();

      delivers(side, 2);

      delivers(usual, 3);
    }
  }

  @Test
  void anotherProcessDoesNotReplaceThePeerWithItsName() throws Exception {
    try (RawPeer peer = call(); RawPeer copy = new RawPeer(n1.address())) {
      delivers(peer, 1);
      copy.say(new Handshake.Hello(1, 1, false, 5, 1 << 20, "c", "n2", "x", ClusterId.NONE, false,
          7).frame());
      assertThat(copy.answer().refusal()).contains("another process named n2");
      delivers(peer, 2);
    }
  }

  @Test
  void aCallThatEndsAfterItsHandshakeLeavesBothDirectionsOfTheConnection() throws Exception {
    try (RawPeer healthy = call()) {
      delivers(healthy, 1);
      call().close();
      call().close();
      delivers(healthy, 2);
      n1.sendAhead(N2, new ReadIndex(3));
      assertThat(healthy.readInt()).as("the length of a message").isPositive();
    }
  }

  @Test
  void aSecondConnectionReplacesTheFirstOnceItIsUsed() throws Exception {
    try (RawPeer first = call(); RawPeer second = call()) {
      delivers(first, 1);
      second.say(new byte[Integer.BYTES]); // a heartbeat
      first.awaitEnd();
      delivers(second, 2);
    }
  }

  @Test
  void lateBytesOfAnOlderConnectionDoNotReplaceTheNewerOne() throws Exception {
    try (RawPeer first = call(); RawPeer second = call()) {
      delivers(second, 1);
      first.say(RawPeer.frame(new ReadIndex(2)));
      first.awaitEnd();
      delivers(second, 3);
    }
  }

  @Test
  void aPeerThatIsRemovedBeforeItUsesItsConnectionDeliversNothing() throws Exception {
    try (RawPeer removed = call()) {
      n1.forgets(N2);
      removed.say(RawPeer.frame(new ReadIndex(1)));
      removed.awaitEnd();
      assertThat(n1.arrived()).isEmpty();
    }
  }
}
