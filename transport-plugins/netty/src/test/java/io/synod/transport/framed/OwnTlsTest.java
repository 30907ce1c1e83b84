package io.synod.transport.framed;

import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.TransportKeys;
import io.synod.testkit.contracts.ClientTransportContract;
import io.synod.testkit.contracts.FramedTransportContract;
import io.synod.transport.netty.NettySettings;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** The contracts for a plugin whose sockets have their own TLS. */
@Tag("slow")
class OwnTlsTest {
  private static final class TlsSockets extends SocketsPlugin {
    @Override
    ServerSocket newPort(Endpoint at) throws IOException {
      if (at.keys().isEmpty()) {
        return super.newPort(at);
      }
      TransportKeys keys = at.keys().get();
      var port = (SSLServerSocket) keys.context().getServerSocketFactory().createServerSocket();
      port.setSSLParameters(keys.parameters());
      return port;
    }

    @Override
    Socket newSocket(Endpoint to) throws IOException {
      if (to.keys().isEmpty()) {
        return super.newSocket(to);
      }
      TransportKeys keys = to.keys().get();
      var socket = (SSLSocket) keys.context().getSocketFactory().createSocket();
      socket.setSSLParameters(keys.parameters());
      return socket;
    }
  }

  @Nested
  class Peers extends FramedTransportContract {
    @Override
    protected Plugins.TransportPlugin plugin() {
      return new TlsSockets();
    }

    @Override
    protected Settings settings() { // warnings come ten times later
      return Settings.DEFAULTS.with(NettySettings.RECONNECT_MAX, Duration.ofMillis(100));
    }
  }

  @Nested
  class Clients extends ClientTransportContract {
    @Override
    protected Plugins.TransportPlugin plugin() {
      return new TlsSockets();
    }
  }
}
