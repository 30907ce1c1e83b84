package io.synod.admin.embedded;

import io.synod.admin.AdminServer;
import io.synod.admin.AnnouncedPorts;
import io.synod.admin.ServerMetrics;
import io.synod.admin.http.AdminSettings;
import io.synod.api.host.GroupId;
import io.synod.api.host.Host;
import io.synod.api.node.Health;
import io.synod.api.node.Node;
import io.synod.api.node.NodeObserver;
import io.synod.api.plugin.Setting;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.TransportException;
import io.synod.runtime.AdminLibrary;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.host.ServerHost;
import io.synod.runtime.node.PortOwner;
import io.synod.security.SafeLog;
import io.synod.security.SecuritySettings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Opens the port at {@code synod.admin.listen}, if that is set. */
public final class EmbeddedAdmin implements AdminLibrary {
  private static final SafeLog LOG = SafeLog.of(EmbeddedAdmin.class);

  @Override
  public List<Setting<?>> settings() {
    return Stream.concat(Stream.of(AdminSettings.LISTEN), AdminSettings.OF_PORT.stream()).toList();
  }

  /** A program that declares the key itself, as the key-value server does, has its own port. */
  @Override
  public Optional<Port> portOf(NodeConfig config, Supplier<Health> application)
      throws InvalidConfigurationException {
    if (config.values().stream().noneMatch(value -> value.setting().equals(AdminSettings.LISTEN))
        || config.get(AdminSettings.LISTEN).isEmpty()) {
      return Optional.empty();
    }
    PeerAddress address;
    try {
      address = PeerAddress.parse(config.get(AdminSettings.LISTEN));
    } catch (IllegalArgumentException e) {
      throw new InvalidConfigurationException(
          List.of(AdminSettings.LISTEN.key() + ": " + e.getMessage()));
    }
    Optional<String> exposed =
        SecuritySettings.validationError(AdminSettings.LISTEN, address, config.settings());
    if (exposed.isPresent()) {
      throw new InvalidConfigurationException(List.of(exposed.get()));
    }
    return Optional.of(new WantedPort(config, address, new ServerMetrics(), application));
  }

  private record WantedPort(NodeConfig config, PeerAddress address, ServerMetrics metrics,
      Supplier<Health> application) implements Port {
    @Override
    public List<NodeObserver> observersOfNode() {
      return List.of(metrics.observer(), metrics.dashboard());
    }

    @Override
    public List<Function<GroupId, NodeObserver>> observersOfHost() {
      return List.of(group -> metrics.hostObserver(), metrics::dashboardOf);
    }

    @Override
    public Map<String, String> labels() {
      return AnnouncedPorts.reachable(config, AdminSettings.LISTEN)
          .map(at -> Map.of(AnnouncedPorts.ADMIN, at.toString())).orElse(Map.of());
    }

    @Override
    public void serve(Node node) throws TransportException {
      listen(() -> new AdminServer(node, metrics, config.settings(), application),
          (PortOwner) node, node::close);
    }

    @Override
    public void serve(Host host) throws TransportException {
      listen(() -> new AdminServer((ServerHost) host, metrics, config, application),
          (PortOwner) host, host::close);
    }

    private void listen(Supplier<AdminServer> port, PortOwner owner, Runnable closeOwner)
        throws TransportException {
      try {
        AdminServer server = port.get();
        owner.closeFirst(() -> {
          server.close();
          metrics.close();
        });
        LOG.info("[{}] has its admin port at {}:{}", config.node(), address.host(),
            server.start(address));
      } catch (IOException e) {
        closeOwner.run();
        throw new TransportException("cannot listen on " + AdminSettings.LISTEN.key() + " = "
            + address + ": " + e.getMessage() + "; choose another port, or stop the process that"
            + " uses it", e);
      } catch (RuntimeException e) {
        closeOwner.run();
        throw e;
      }
    }
  }
}
