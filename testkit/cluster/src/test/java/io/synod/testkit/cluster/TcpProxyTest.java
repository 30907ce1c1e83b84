package io.synod.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A slow machine only makes the times longer. */
class TcpProxyTest {
  private static final int PATIENCE_MILLIS = 10_000;

  private ServerSocket server;
  private TcpProxy proxy;

  /** Both ends of a connection. */
  private record Ends(Socket caller, Socket called) implements AutoCloseable {
    @Override
    public void close() throws IOException {
      caller.close();
      called.close();
    }
  }

  @BeforeEach
  void listen() throws IOException {
    server = new ServerSocket(0, 0, InetAddress.getByName(FreePorts.HOST));
    server.setSoTimeout(PATIENCE_MILLIS);
    proxy = new TcpProxy(server.getLocalPort());
  }

  @AfterEach
  void close() throws IOException {
    proxy.close();
    server.close();
  }

  private Ends connect() throws IOException {
    Ends ends = new Ends(new Socket(FreePorts.HOST, proxy.port()), server.accept());
    ends.caller.setSoTimeout(PATIENCE_MILLIS);
    ends.called.setSoTimeout(PATIENCE_MILLIS);
    return ends;
  }

  private static Duration send(Socket from, Socket to, int length) throws IOException {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    long began = System.nanoTime();
    from.getOutputStream().write(bytes);
    byte[] received = to.getInputStream().readNBytes(length);
    Duration took = Duration.ofNanos(System.nanoTime() - began);
    assertThat(received).isEqualTo(bytes);
    return took;
  }

  @Test
  void aDelayAppliesToBothDirectionsAndLosesNothingBeforeTheEnd() throws IOException {
    Duration delay = Duration.ofMillis(100);
    proxy.delay(delay);
    try (Ends ends = connect()) {
      assertThat(send(ends.caller, ends.called, 200_000)).isGreaterThanOrEqualTo(delay);
      assertThat(send(ends.called, ends.caller, 1)).isGreaterThanOrEqualTo(delay);
      ends.caller.getOutputStream().write(7);
      ends.caller.close();
      assertThat(ends.called.getInputStream().readAllBytes()).containsExactly(7);
    }
  }

  @Test
  void throttledBytesTakeTheirTimeAndAreCounted() throws IOException {
    proxy.throttle(200_000);
    try (Ends ends = connect()) {
      assertThat(send(ends.caller, ends.called, 20_000)).isGreaterThan(Duration.ofMillis(99));
      assertThat(proxy.takeCarried()).isEqualTo(20_000);
    }
  }

  @Test
  void aProxyThatIsDownClosesOldAndNewConnectionsUntilItWorks() throws IOException {
    try (Ends ends = connect()) {
      proxy.set(TcpProxy.State.DOWN);
      assertThat(ends.caller.getInputStream().read()).isNegative();
    }
    try (Socket refused = new Socket(FreePorts.HOST, proxy.port())) {
      refused.setSoTimeout(PATIENCE_MILLIS);
      assertThat(refused.getInputStream().read()).isNegative();
    }
    proxy.set(TcpProxy.State.WORKS);
    try (Ends ends = connect()) {
      send(ends.caller, ends.called, 1);
    }
  }

  @Test
  void aHangingProxyDeliversLate() throws IOException {
    proxy.set(TcpProxy.State.HANGS);
    try (Ends ends = connect()) {
      ends.caller.getOutputStream().write(7);
      ends.called.setSoTimeout(100);
      assertThatThrownBy(() -> ends.called.getInputStream().read())
          .isInstanceOf(SocketTimeoutException.class);
      ends.called.setSoTimeout(PATIENCE_MILLIS);
      proxy.set(TcpProxy.State.WORKS);
      assertThat(ends.called.getInputStream().read()).isEqualTo(7);
    }
  }

  @Test
  void aMuteProxyDeliversTheRequestButNoAnswer() throws IOException {
    proxy.set(TcpProxy.State.MUTE);
    try (Ends ends = connect()) {
      send(ends.caller, ends.called, 1);
      ends.called.getOutputStream().write(7);
      assertThat(ends.caller.getInputStream().read()).isNegative();
    }
  }
}
