package io.synod.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.message.BroadcastMessage.SnapshotChunk;
import io.synod.api.message.ReplicationMessage.ReadIndex;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.testkit.contracts.TransportNode;
import io.synod.testkit.contracts.TransportNode.Received;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** What happens while a message needs a long time. */
class LargeMessageTest {
  private static final PeerAddress ANYWHERE = new PeerAddress("127.0.0.1", 0);
  private static final NodeId SLOW = NodeId.of("slow");

  private static TransportNode node(String name) throws Exception {
    return TransportNode.start(new NettyTransportPlugin(), "c", name, ANYWHERE, Settings.DEFAULTS);
  }

  @Test
  void thePartsOfAMessageShowThatItsSenderIsAlive() throws Exception {
    byte[] frame = RawPeer.frame(new SnapshotChunk(InstanceId.FIRST, 9000, 0, new byte[9000]));
    try (TransportNode n1 = node("n1"); RawPeer slow = new RawPeer(n1.address())) {
      n1.listensToAll(true);
      slow.say(RawPeer.hello(1, 1, false, "c", SLOW.name()));
      slow.answer();
      AtomicInteger sent = new AtomicInteger();
      await().until(() -> {
        slow.say(new byte[] {frame[sent.getAndIncrement()]});
        return n1.arriving().contains(SLOW);
      });
      assertThat(n1.arrived()).isEmpty();

      slow.say(Arrays.copyOfRange(frame, sent.get(), frame.length));
      assertThat(n1.next().message()).isInstanceOf(SnapshotChunk.class);
    }
  }

  @Test
  void aNodeThatIsNoPeerGetsNoMessageAhead() throws Exception {
    try (TransportNode n1 = node("n1"); TransportNode n2 = node("n2")) {
      n1.listensToAll(true);
      n2.knows(n1);
      n2.reaches(n1, 1);

      n1.sendAhead(n2.id(), new ReadIndex(2));
      n1.knows(n2);
      n1.sendAhead(n2.id(), new ReadIndex(3));
      assertThat(n2.next().message()).isEqualTo(new ReadIndex(3));
    }
  }

  @Test
  void aMessageAheadArrivesWhileTheOwnConnectionStandsStill() throws Exception {
    try (ServerSocket blocked = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        TransportNode n1 = node("n1"); TransportNode n2 = node("n2")) {
      n1.knows(n2.id(), new PeerAddress("127.0.0.1", blocked.getLocalPort()));
      n2.knows(n1);
      n2.reaches(n1, 1);

      n1.send(n2.id(), new ReadIndex(2));
      n1.sendAhead(n2.id(), new ReadIndex(3));
      assertThat(n2.next()).isEqualTo(new Received(n1.id(), new ReadIndex(3)));
    }
  }
}
