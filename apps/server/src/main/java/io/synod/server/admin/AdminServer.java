package io.synod.server.admin;

import io.synod.api.node.Node;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.server.http.HttpPort;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Serves status, metrics, probes, snapshots and members of a node over HTTP. Does not close the
 * node. Thread-safe; {@link #start} and {@link #close} block.
 */
public final class AdminServer implements AutoCloseable {
  private final HttpPort port;
  private final Dashboard dashboard;

  /** Serves this node, which reports to the observer of {@code metrics}. */
  public AdminServer(Node node, ServerMetrics metrics, Settings settings) {
    this(node, metrics, settings, Optional::empty);
  }

  /** {@code portProblem} says why another port rejects commands that the node would take. */
  public AdminServer(
      Node node, ServerMetrics metrics, Settings settings, Supplier<Optional<String>> portProblem) {
    metrics.watch(node);
    AdminApi api = new AdminApi(node, metrics, portProblem);
    this.port = new HttpPort(api.routes(), settings, Optional.of(node));
    this.dashboard = new Dashboard(api, port.events(), metrics.recent());
  }

  /** Listens on this address and returns the port. Fails if the address is not available. */
  public int start(PeerAddress address) throws IOException {
    int number = port.start(address);
    dashboard.start();
    return number;
  }

  @Override
  public void close() {
    port.close();
  }
}
