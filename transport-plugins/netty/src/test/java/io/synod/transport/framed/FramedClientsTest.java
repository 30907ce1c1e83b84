package io.synod.transport.framed;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.TransportException;
import io.synod.codec.KryoCodec;
import io.synod.testkit.contracts.ClientTransportContract;
import io.synod.transport.netty.NettySettings;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class FramedClientsTest extends ClientTransportContract {
  @Override
  protected Plugins.TransportPlugin plugin() {
    return new SocketsPlugin();
  }

  @Test
  void aConnectThatHangsFailsAndItsLateConnectionIsClosed() throws Exception {
    CountDownLatch closed = new CountDownLatch(1);
    Settings impatient = Settings.DEFAULTS
        .with(NettySettings.CONNECT_TIMEOUT, Duration.ofMillis(50))
        .with(NettySettings.HANDSHAKE_TIMEOUT, Duration.ofMillis(50));
    try (ClientTransport client = hanging(closed).client("c", KryoCodec::new, impatient)) {
      Future<?> link = client.connect(node().address(), new Listener()).toCompletableFuture();
      assertThatThrownBy(link::get)
          .hasCauseInstanceOf(TransportException.class).hasMessageContaining("within 100ms");
    }
    closed.await();
  }

  @Test
  void closingAClientFailsItsRunningConnects() {
    ClientTransport client =
        hanging(new CountDownLatch(1)).client("c", KryoCodec::new, Settings.DEFAULTS);
    Future<?> link = client.connect(node().address(), new Listener()).toCompletableFuture();

    client.close();

    assertThatThrownBy(link::get).hasMessageContaining("this client is closed");
  }

  /** Connects only when it is interrupted. */
  private static SocketsPlugin hanging(CountDownLatch closed) {
    return new SocketsPlugin() {
      @Override
      protected FrameConnection connect(Endpoint to, FrameConnection.Receiver receiver) {
        assertThatThrownBy(new CountDownLatch(1)::await).isInstanceOf(InterruptedException.class);
        return new FrameConnection() {
          @Override
          public void send(byte[] frame) {}

          @Override
          public void close() {
            closed.countDown();
          }
        };
      }
    };
  }
}
