package io.synod.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.message.Labeled;
import io.synod.api.message.LinkMessage;
import io.synod.api.message.Message;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.Transport;
import io.synod.api.transport.TransportException;
import io.synod.codec.KryoCodec;
import io.synod.codec.handshake.Handshake;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node n1 of the cluster with the id 1 is called by nodes with the name of its peer n2. */
class ClusterIdHandshakeTest {
  private final List<Message> received = new CopyOnWriteArrayList<>();
  private final Transport n1 = new NettyTransportPlugin().node(
      new Plugins.LocalEndpoint(
          "c", NodeId.of("n1"), new Incarnation(1), new PeerAddress("127.0.0.1", 0)),
      () -> new KryoCodec(() -> new ClusterId(1)), Settings.DEFAULTS, line -> {});

  @BeforeEach
  void start() throws TransportException {
    n1.start((from, message) -> received.add(message), null);
    n1.peers(Map.of(NodeId.of("n2"), n1.listening()));
  }

  @AfterEach
  void stop() {
    n1.close();
  }

  private static String refusal(RawPeer caller, long id) throws IOException {
    caller.say(
        new Handshake.Hello(1, 1, false, 5, 1 << 20, "c", "n2", "x", new ClusterId(id), false, 0)
            .frame());
    return caller.answer().refusal();
  }

  @Test
  void aStrangerIsToldBothIds() throws IOException {
    try (RawPeer stranger = new RawPeer(n1.listening())) {
      assertThat(refusal(stranger, 2))
          .contains("another cluster", "0000000000000001", "0000000000000002");
    }
  }

  @Test
  void aStrangerDoesNotDisplaceThePeerWithItsName() throws IOException {
    n1.listenToAll(true);
    Message message = new LinkMessage.Probe(3);
    try (RawPeer peer = new RawPeer(n1.listening());
        RawPeer stranger = new RawPeer(n1.listening())) {
      assertThat(refusal(peer, 1)).isEmpty();
      peer.say(RawPeer.frame(new Labeled(new ClusterId(1), message)));
      await().until(() -> received.contains(message));

      assertThat(refusal(stranger, 2)).contains("another cluster");
    }
  }

  @Test
  void aStrangerThatCallsAtTheSameMomentDoesNotDisplaceThePeer() throws IOException {
    n1.listenToAll(true);
    byte[] frame = RawPeer.frame(new Labeled(new ClusterId(1), new LinkMessage.Probe(3)));
    try (RawPeer peer = new RawPeer(n1.listening());
        RawPeer stranger = new RawPeer(n1.listening())) {
      assertThat(refusal(peer, 1)).isEmpty();
      assertThat(refusal(stranger, 2)).isEmpty();
      peer.say(frame);
      await().until(() -> received.size() == 1);
      stranger.say(new byte[Integer.BYTES]); // a heartbeat
      stranger.awaitEnd();
      peer.say(frame);
      await().until(() -> received.size() == 2);
    }
  }
}
