package io.synod.server.command;

import io.synod.api.host.Host;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.TransportException;
import io.synod.runtime.HostBuilder;
import io.synod.runtime.Synod;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.host.ServerHost;
import io.synod.server.ServerSettings;
import io.synod.server.admin.HostAdminServer;
import io.synod.server.kv.KeyValueMachine;
import io.synod.server.resp.RespServer;
import io.synod.server.resp.ShardSlots;
import io.synod.server.shards.HostLabels;
import io.synod.server.shards.ShardKeeper;
import io.synod.server.shards.Shards;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;

/**
 * A running host with its ports. Each of its groups has a key-value machine; the shards are created
 * in the background. If one port cannot be opened, none is.
 */
public final class RunningHost implements StartedServer {
  private final ServerHost host;
  private final ShardKeeper keeper;
  private final RespServer resp;
  private final ServerPorts ports;
  private final Future<Void> stopped;
  private volatile Optional<HostAdminServer> admin = Optional.empty();

  private RunningHost(NodeConfig config, ServerHost host) {
    this.keeper = new ShardKeeper(host, config.settings());
    this.host = host;
    this.resp = new RespServer(host, keeper, config.settings());
    this.ports = new ServerPorts(config);
    this.stopped = keeper.start().toCompletableFuture();
  }

  /** Starts the host of this file and opens its ports; blocks until they listen. */
  public static RunningHost start(Path file, Map<String, String> overrides)
      throws InvalidConfigurationException, StorageException, TransportException {
    NodeConfig config = ConfigurationLoader.resolve(file, overrides);
    Shards shards = new Shards(config.get(ServerSettings.KV_SHARDS));
    HostBuilder builder = Synod.host().configuration(file).settings(ServerSettings.all())
        .machines(
            group -> KeyValueMachine.of(config.settings(), ShardSlots.of(group.name(), shards)));
    overrides.forEach(builder::set);
    HostLabels.of(config).forEach(builder::label);
    RunningHost server = new RunningHost(config, (ServerHost) builder.start());
    try {
      server.ports.listen(ServerSettings.RESP_LISTEN, "resp", server.resp::start);
      server.ports.listen(ServerSettings.ADMIN_LISTEN, "admin", address -> server.admin(config));
      return server;
    } catch (RuntimeException e) {
      server.close();
      throw e;
    }
  }

  private int admin(NodeConfig config) throws IOException {
    admin = Optional.of(HostAdminServer.start(host, config, () -> keeper.isAgreed() ? resp.problem()
        : Optional.of("this host serves no key until it knows the shards" + keeper.problem()),
        keeper::warning));
    return admin.get().address().orElseThrow().port();
  }

  /** For changes, and to see how the groups are. */
  public Host host() {
    return host;
  }

  @Override
  public String readyLine() {
    return ports.readyLine();
  }

  @Override
  public Future<Void> stopped() {
    return stopped;
  }

  @Override
  public void close() {
    resp.close();
    admin.ifPresent(HostAdminServer::close);
    host.close();
  }
}
