package io.synod.server.admin;

import io.synod.api.transport.PeerAddress;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.host.ServerHost;
import io.synod.runtime.node.monitor.CertificateWatch;
import io.synod.server.ServerSettings;
import io.synod.server.http.HttpPort;
import io.synod.server.keys.PortSecurity;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Serves hosts, groups, probes and metrics of a host over HTTP. Does not close the host.
 * Thread-safe; {@link #start} and {@link #close} block.
 */
public final class HostAdminServer implements AutoCloseable {
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private final HostMetrics metrics;
  private final HttpPort port;
  private volatile Optional<PeerAddress> address = Optional.empty();

  private HostAdminServer(ServerHost host, NodeConfig config,
      Supplier<Optional<String>> portProblem, Supplier<Optional<String>> warning) {
    CertificateWatch certificate = new CertificateWatch(config);
    certificate.followUntil(closed);
    RecentOverview recent = new RecentOverview(
        host::overview, this::onPort, System::nanoTime, overview ->
            new HostView(host.name(), overview, portProblem.get(), warning.get(),
                config.data().toFile(), certificate));
    this.metrics = new HostMetrics(recent);
    this.port = new HttpPort(new HostApi(host, recent, metrics).routes(), config.settings(),
        new PortSecurity(host, config.settings()));
  }

  /**
   * Listens at {@code synod.admin.listen}, unless that is empty.
   *
   * @throws IOException if the address is not available
   */
  public static HostAdminServer start(ServerHost host, NodeConfig config) throws IOException {
    return start(host, config, Optional::empty, Optional::empty);
  }

  /** The same; {@code portProblem} says why another port rejects what the host would take. */
  public static HostAdminServer start(ServerHost host, NodeConfig config,
      Supplier<Optional<String>> portProblem, Supplier<Optional<String>> warning)
      throws IOException {
    Optional<PeerAddress> wanted = Optional.of(config.get(ServerSettings.ADMIN_LISTEN))
        .filter(text -> !text.isEmpty()).map(PeerAddress::parse);
    HostAdminServer server = new HostAdminServer(host, config, portProblem, warning);
    try {
      if (wanted.isPresent()) {
        server.address =
            Optional.of(new PeerAddress(wanted.get().host(), server.port.start(wanted.get())));
      }
      return server;
    } catch (IOException | RuntimeException e) {
      server.close();
      throw e;
    }
  }

  /** Where it listens, with the real port if 0 was asked for. */
  public Optional<PeerAddress> address() {
    return address;
  }

  private void onPort(Runnable task) {
    port.events().loop().execute(task);
  }

  @Override
  public void close() {
    port.close();
    metrics.close();
    closed.complete(null);
  }
}
