package io.synod.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.testkit.cluster.PortReservations.Protocol;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FreePortsTest {
  /** Shares nothing with {@link FreePorts} but the operating system, as another process does. */
  private static void assertTaken(int port) throws IOException {
    try (PortReservations other = new PortReservations(List.of(port), 1)) {
      for (Protocol protocol : Protocol.values()) {
        assertThatThrownBy(() -> other.take(1, protocol)).hasCauseInstanceOf(BindException.class);
      }
    }
  }

  private static ServerSocket listen(int port) throws IOException {
    return new ServerSocket(port, 1, InetAddress.getByName(FreePorts.HOST));
  }

  @Test
  void aPortIsReservedBeforeItsServerStartsAndAfterItHasStopped() throws IOException {
    int port = FreePorts.one();
    assertTaken(port);
    listen(port).close();
    assertTaken(port);
  }

  @Test
  void aPortForUdpIsReservedAndCanBeBound() throws IOException {
    int port = FreePorts.forUdp(1).get(0);
    assertTaken(port);
    new DatagramSocket(new InetSocketAddress(FreePorts.HOST, port)).close();
  }

  @Test
  void thePortOfAnotherProgramIsNotHandedOut() throws IOException {
    try (ServerSocket program = listen(0)) {
      assertTaken(program.getLocalPort());
    }
  }

  @Test
  void noPortIsHandedOutTwice() {
    assertThat(Stream.generate(FreePorts::one).limit(1_500)).doesNotHaveDuplicates();
  }

  @Test
  void onlyTheNewestReservationsKeepTheirSockets() throws IOException {
    List<Integer> few = IntStream.range(11_000, 11_100).boxed().toList();
    try (PortReservations ports = new PortReservations(few, 2)) {
      for (int i = 0; i < few.size(); i++) {
        int older = ports.take(1, Protocol.TCP).get(0);
        ports.take(1, Protocol.TCP);
        assertTaken(older);
      }
    }
  }
}
