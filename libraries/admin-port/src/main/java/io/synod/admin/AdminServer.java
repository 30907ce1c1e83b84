package io.synod.admin;

import io.synod.admin.http.HttpPort;
import io.synod.admin.http.PortSecurity;
import io.synod.api.node.Health;
import io.synod.api.node.Node;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.host.ServerHost;
import io.synod.runtime.host.backup.Restoration;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Serves the {@link AdminRoute}s of a node or a host over HTTP. Closes neither it nor the metrics.
 * Thread-safe; {@link #start} and {@link #close} block.
 */
public final class AdminServer implements AutoCloseable {
  private final Served served;
  private final HttpPort port;

  /** Serves this node, which reports to the observer of {@code metrics}. */
  public AdminServer(Node node, ServerMetrics metrics, Settings settings) {
    this(node, metrics, settings, () -> Health.GOOD);
  }

  /** {@code ports} says whether another port rejects commands that the node would take. */
  public AdminServer(Node node, ServerMetrics metrics, Settings settings, Supplier<Health> ports) {
    this(new NodeApi(node, ports, metrics.recent()), metrics, settings,
        new PortSecurity(Optional.of(node), settings));
    metrics.watch(node, ports);
  }

  /** The same for a host. */
  public AdminServer(
      ServerHost host, ServerMetrics metrics, NodeConfig config, Supplier<Health> ports) {
    this(host, metrics, config, ports, UnaryOperator.identity());
  }

  /** {@code defaults} adds what a backup does not say about a group that is restored. */
  public AdminServer(ServerHost host, ServerMetrics metrics, NodeConfig config,
      Supplier<Health> ports, UnaryOperator<Restoration> defaults) {
    this(new HostApi(host, config, ports, metrics, defaults), metrics, config.settings(),
        new PortSecurity(host, config.settings()));
  }

  private AdminServer(
      Served served, ServerMetrics metrics, Settings settings, PortSecurity security) {
    this.served = served;
    this.port = new HttpPort(new AdminApi(served, metrics).routes(), settings, security);
  }

  /** Listens on this address and returns the port. Fails if the address is not available. */
  public int start(PeerAddress address) throws IOException {
    served.start(port.events());
    return port.start(address);
  }

  @Override
  public void close() {
    port.close();
  }
}
