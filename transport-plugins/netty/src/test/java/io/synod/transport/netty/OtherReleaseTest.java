package io.synod.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.model.Release;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.Transport;
import io.synod.api.transport.TransportException;
import io.synod.codec.KryoCodec;
import io.synod.codec.handshake.Handshake;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node n1 of cluster c is called by its peer n2, which runs another release. */
class OtherReleaseTest {
  private static final NodeId N2 = NodeId.of("n2");
  private static final String OF_A82F4A2 =
      "00000016" + "53594e44010100" + "0000000000000005" + "000163" + "00026e32";
  private static final String OF_A8A64B76 =
      "0000001a" + "53594e44010100" + "0000000000000005" + "00100000" + "000163" + "00026e32";

  private final List<String> log = new CopyOnWriteArrayList<>();
  private final Transport n1 = new NettyTransportPlugin().node(
      new Plugins.LocalEndpoint(
          "c", NodeId.of("n1"), new Incarnation(1), new PeerAddress("127.0.0.1", 0)),
      KryoCodec::new, Settings.DEFAULTS, log::add);

  @BeforeEach
  void start() throws TransportException {
    n1.start((from, message) -> {}, null);
    n1.peers(Map.of(N2, n1.listening()));
  }

  @AfterEach
  void stop() {
    n1.close();
  }

  private Handshake.Answer answerTo(byte[] hello) throws IOException {
    try (RawPeer raw = new RawPeer(n1.listening())) {
      raw.say(hello);
      return raw.answer();
    }
  }

  private static byte[] later(String release) {
    return 
        new Handshake.Hello(7, 9, false, 5, 1 << 20, "c", "n2", release, ClusterId.NONE, false, 0)
            .frame();
  }

  @Test
  void a82f4a2IsToldWhyInItsOwnLayout() throws IOException {
    String why = "n2 runs synod, commit a82f4a2, and n1 runs " + Release.current();
    try (Socket socket = new Socket("127.0.0.1", n1.listening().port())) {
      socket.getOutputStream().write(HexFormat.of().parseHex(OF_A82F4A2));
      DataInputStream in = new DataInputStream(socket.getInputStream());
      in.skipNBytes(2 * Integer.BYTES + 1 + Long.BYTES);
      assertThat(in.readUTF()).isEqualTo("n1");
      assertThat(in.readUTF()).contains("versions 1 to 1, the caller 0 to 0", why);
    }
    assertThat(log).singleElement().asString().contains(why);
    assertThat(n1.incompatibility(N2).orElseThrow()).contains(why, "Upgrade the older one");
  }

  @Test
  void aLaterReleaseIsNamed() throws IOException {
    assertThat(answerTo(later("synod 9.0, commit 0123abcd")).refusal())
        .contains("the caller 7 to 9", "n2 runs synod 9.0, commit 0123abcd");
  }

  @Test
  void theNameOfAReleaseCannotForgeALineOfTheLog() throws IOException {
    assertThat(answerTo(later("x\nERROR")).refusal()).isNotEmpty().doesNotContain("ERROR");
  }

  @Test
  void theProblemEndsWhenThePeerConnectsWithACompatibleRelease() throws IOException {
    answerTo(later("synod 9.0"));
    assertThat(n1.incompatibility(N2)).isPresent();
    assertThat(answerTo(HexFormat.of().parseHex(OF_A8A64B76)).refusal()).isEmpty();
    await().until(() -> n1.incompatibility(N2).isEmpty());
  }
}
