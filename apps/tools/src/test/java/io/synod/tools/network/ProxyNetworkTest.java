package io.synod.tools.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.cluster.NodeAddresses;
import io.synod.tools.torture.cluster.TortureCluster;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The bandwidth of the proxies. A slow machine only makes the times longer. */
class ProxyNetworkTest {
  private static final int BYTES = 20_000;
  private static final int PATIENCE_MILLIS = 20_000;

  private final Network network = new ProxyNetwork(3);
  private final List<Socket> sockets = new ArrayList<>();

  /** Both ends of a connection. */
  private record Ends(Socket caller, Socket called) {}

  @AfterEach
  void close() throws IOException {
    network.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  @Test
  void allConnectionsOfANodeShareItsBandwidthWhoeverHasOpenedThem() throws IOException {
    Ends opened = connect(0, 1);
    Ends accepted = connect(2, 0);
    network.limit(0, 5 * BYTES);

    long begin = System.nanoTime();
    opened.caller().getOutputStream().write(new byte[BYTES]);
    accepted.called().getOutputStream().write(new byte[BYTES]);

    assertThat(opened.called().getInputStream().readNBytes(BYTES)).hasSize(BYTES);
    assertThat(accepted.caller().getInputStream().readNBytes(BYTES)).hasSize(BYTES);
    assertThat(Duration.ofNanos(System.nanoTime() - begin).toMillis()).isGreaterThan(399);
  }

  @Test
  void aLimitEndsAndDoesNotApplyToOtherNodes() throws IOException {
    Ends ends = connect(0, 1);
    network.limit(0, 1);
    ends.called().getOutputStream().write(new byte[BYTES]);
    assertThat(ends.caller().getInputStream().readNBytes(BYTES)).hasSize(BYTES);

    network.fast(0);
    ends.caller().getOutputStream().write(new byte[BYTES]);
    assertThat(ends.called().getInputStream().readNBytes(BYTES)).hasSize(BYTES);
  }

  private Ends connect(int from, int to) throws IOException {
    InetAddress host = InetAddress.getLoopbackAddress();
    NodeAddresses place = network.addresses(to);
    try (ServerSocket node = new ServerSocket(place.listen().port(), 0, host)) {
      node.setSoTimeout(PATIENCE_MILLIS);
      Socket caller = patient(new Socket(host, place.member().port()));
      Socket called = patient(node.accept());
      byte[] hello = hello(from);
      caller.getOutputStream().write(hello);
      assertThat(called.getInputStream().readNBytes(hello.length)).isEqualTo(hello);
      return new Ends(caller, called);
    }
  }

  private Socket patient(Socket socket) throws IOException {
    sockets.add(socket);
    socket.setSoTimeout(PATIENCE_MILLIS);
    return socket;
  }

  /** As much of a node's first message as the proxy reads. */
  private static byte[] hello(int from) throws IOException {
    String id = TortureCluster.id(from);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeInt(NodeHandshake.FIXED + 2 * Short.BYTES + id.length());
    out.write(new byte[NodeHandshake.FIXED]);
    out.writeUTF("");
    out.writeUTF(id);
    return bytes.toByteArray();
  }
}
