package io.synod.transport.framed;

import io.synod.api.plugin.Authentication;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.TransportKeys;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.Transport;
import io.synod.transport.netty.NettyTransportPlugin;
import io.synod.transport.netty.Network;
import io.synod.transport.netty.NetworkTransports;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A transport for peers and clients that consists of {@link #listen}, {@link #connect} and a {@link
 * FrameConnection}. Synod adds what it does for TCP: the handshake and its refusals, pings,
 * reconnection, limits on queues and connections, and the checks of certificates. The keys {@code
 * synod.transport.*} apply.
 *
 * <p>TLS needs no code. If you want the TLS of your own protocol instead, use {@link
 * Endpoint#keys}, and implement {@link FrameConnection#tlsSession}. In both cases, Synod serves
 * connections with and without TLS at one port while {@code synod.security} is {@code mixed}.
 */
public abstract class FramedTransportPlugin implements Plugins.TransportPlugin {
  private final Plugins.TransportPlugin tcp = new NettyTransportPlugin();

  /** For subclasses. */
  protected FramedTransportPlugin() {}

  /** Where and how to listen or connect. Only Synod implements this. Thread-safe. */
  public interface Endpoint {
    /** The host is not resolved yet. To listen at port 0 means any free port. */
    PeerAddress address();

    /**
     * If these are present, you may use TLS with their context and parameters. If not, you must
     * not. Do not check host names: Synod checks whom a certificate names.
     */
    Optional<TransportKeys> keys();

    /**
     * For a connection and its TLS handshake together: {@code synod.transport.connect-timeout} plus
     * {@code handshake-timeout}. Apply it on both sides, because Synod's own limits begin only when
     * it has the connection.
     */
    Duration timeout();

    /** The settings of the node or client, with the keys that {@link Plugin#settings} declares. */
    Settings settings();
  }

  /** Takes the connections of a port. Any thread may call it, and it neither blocks nor throws. */
  public interface Acceptor {
    /** A caller has connected, and any TLS handshake is complete. Pass its frames to the result. */
    FrameConnection.Receiver accept(FrameConnection connection);

    /**
     * Logs why a caller has got no connection, such as for a failed TLS handshake. Repetitions of
     * one text are left out, so name the caller's host, but not its port.
     */
    void refused(String reason);
  }

  /**
   * A port that listens.
   *
   * @param number the real one, also if 0 was asked for
   * @param closer called once, after the connections are closed; blocks until the port is free
   */
  public record Port(int number, AutoCloseable closer) {}

  /**
   * Begins to listen; blocks until it does. Called once, on the thread that starts a node. If you
   * have your own TLS but get no keys, close a connection that begins with TLS at once.
   *
   * @throws IOException if it cannot; the node does not start, and shows the reason
   */
  protected abstract Port listen(Endpoint endpoint, Acceptor acceptor) throws IOException;

  /**
   * Opens a connection, and blocks until that and any TLS handshake have succeeded. Each call has a
   * thread of its own. After {@link Endpoint#timeout}, Synod interrupts it, and closes a connection
   * that it still returns. Sockets ignore an interrupt, so give them that time-out too.
   *
   * <p>If a call with keys fails, one without them follows, because the node may be in the mixed
   * mode. That is no downgrade: Synod then runs TLS inside the frames.
   *
   * @param receiver gets the frames of this connection, and its end
   * @throws IOException if it fails; free its resources first. If a {@code ConnectException} is
   *     among the causes, nobody listens there, and the peer is suspected without a time-out
   */
  protected abstract FrameConnection connect(Endpoint endpoint, FrameConnection.Receiver receiver)
      throws IOException, InterruptedException;

  /** The keys that Synod's side reads. If you have some of your own, add them to these. */
  @Override
  public List<Setting<?>> settings() {
    return tcp.settings();
  }

  @Override
  public List<String> validate(Settings settings) {
    return tcp.validate(settings);
  }

  @Override
  public final Authentication authentication() {
    return Authentication.TLS;
  }

  @Override
  public final Transport node(Plugins.LocalEndpoint endpoint, Supplier<MessageCodec> codecs,
      Settings settings, Plugins.Log log) {
    return NetworkTransports.node(endpoint, codecs, settings, log, networks(settings));
  }

  @Override
  public final ClientTransport client(
      String cluster, Supplier<MessageCodec> codecs, Settings settings) {
    return NetworkTransports.client(cluster, codecs, settings, networks(settings));
  }

  private Network.Factory networks(Settings settings) {
    return (name, warnings) -> new PluginNetwork(this, settings, name + "-" + name(), warnings);
  }
}
