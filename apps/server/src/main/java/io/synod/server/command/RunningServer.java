package io.synod.server.command;

import io.opentelemetry.api.GlobalOpenTelemetry;
import io.synod.admin.AdminServer;
import io.synod.admin.ServerMetrics;
import io.synod.api.host.Host;
import io.synod.api.node.Node;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Limits;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.TransportException;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.metrics.CommandTraces;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.runtime.HostBuilder;
import io.synod.runtime.Synod;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.host.ServerHost;
import io.synod.runtime.host.backup.Restoration;
import io.synod.security.SafeLog;
import io.synod.server.ServerSettings;
import io.synod.server.kv.KeyValueMachine;
import io.synod.server.resp.RespServer;
import io.synod.server.shards.HostLabels;
import io.synod.server.shards.ShardKeeper;
import io.synod.server.shards.Shards;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;

/**
 * A running node or host with its ports. If one port cannot be opened, none is. {@link #close}
 * blocks and may be called twice.
 */
public final class RunningServer implements AutoCloseable {
  private static final SafeLog LOG = SafeLog.of(RunningServer.class);

  private final Core core;
  private final RespServer resp;
  private final AdminServer admin;
  private final ServerMetrics metrics;
  private final ServerPorts ports;

  /** The node or host behind the ports. */
  private record Core(CompletionStage<Void> stopped, Runnable close, Optional<Host> host) {}

  private RunningServer(
      NodeConfig config, Core core, RespServer resp, AdminServer admin, ServerMetrics metrics) {
    this.core = core;
    this.resp = resp;
    this.admin = admin;
    this.metrics = metrics;
    this.ports = new ServerPorts(config);
  }

  /** Starts a single node and opens its ports; blocks until they listen. */
  public static RunningServer start(NodeConfig config)
      throws InvalidConfigurationException, StorageException, TransportException {
    ServerMetrics metrics = new ServerMetrics();
    Node node = Synod.node().configuration(config)
        .stateMachine(KeyValueMachine.of(config.settings()))
        .observer(metrics.observer()).observer(metrics.dashboard())
        .observer(new CommandTraces(GlobalOpenTelemetry.get())).start();
    if (!ServerSettings.isOnDisk(config.settings())) {
      node.limits().thenApply(known -> expectedLimits(known, config.settings())).thenAccept(
          limits -> heapWarning(Runtime.getRuntime().maxMemory(), limits).ifPresent(LOG::warn));
    }
    RespServer resp = new RespServer(node, config.settings());
    AdminServer admin = new AdminServer(node, metrics, config.settings(), resp::health);
    Core core = new Core(node.stopped(), node::close, Optional.empty());
    return new RunningServer(config, core, resp, admin, metrics).listen();
  }

  /**
   * The same for the host of this file. Each of its groups has a key-value machine; the shards are
   * created in the background.
   */
  public static RunningServer startHost(Path file, Map<String, String> overrides)
      throws InvalidConfigurationException, StorageException, TransportException {
    NodeConfig config = ConfigurationLoader.resolve(file, overrides);
    ServerMetrics metrics = new ServerMetrics();
    HostBuilder builder = hostOf(config, file, overrides)
        .observer(metrics.hostObserver()).observers(metrics::dashboardOf)
        .observers(group -> new CommandTraces(GlobalOpenTelemetry.get()));
    HostLabels.of(config).forEach(builder::label);
    ServerHost host = (ServerHost) builder.start();
    ShardKeeper keeper = new ShardKeeper(host, config.settings());
    RespServer resp = new RespServer(host, keeper, config.settings());
    AdminServer admin = new AdminServer(host, metrics, config,
        () -> keeper.health().and(resp.health()), group -> completed(group, config.settings()));
    Core core = new Core(keeper.start(), host::close, Optional.of(host));
    return new RunningServer(config, core, resp, admin, metrics).listen();
  }

  /** What the backup does not say about a shard is as for a new one. */
  private static Restoration completed(Restoration group, Settings settings) {
    return group.shape().isPresent() || Shards.numberOf(group.name()).isEmpty() ? group
        : group.with(Optional.of(settings.get(ServerSettings.KV_SHARD_VARIANT)),
            settings.get(ServerSettings.KV_SHARD_COPIES)).with(group.variant(), group.copies());
  }

  /** A host with key-value machines. {@code config} is resolved from the other two. */
  private static HostBuilder hostOf(NodeConfig config, Path file, Map<String, String> overrides) {
    HostBuilder builder = Synod.host().configuration(file).settings(ServerSettings.all())
        .machines(group -> new KeyValueHosts().machine(config.settings(), group));
    overrides.forEach(builder::set);
    return builder;
  }

  private RunningServer listen() {
    try {
      ports.listen(ServerSettings.RESP_LISTEN, "resp", resp::start);
      ports.listen(ServerSettings.ADMIN_LISTEN, "admin", admin::start);
      return this;
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Only after {@link #startHost}. */
  public Host host() {
    return core.host().orElseThrow();
  }

  /** A new node knows only the defaults; the log will most likely have the limits of its file. */
  static Limits expectedLimits(Limits known, Settings file) {
    return known.equals(Limits.DEFAULT) ? ReplicationSettings.limits(file) : known;
  }

  /**
   * A warning if the data may fill the heap before the replicated limit rejects writes. The log
   * since the last snapshot needs up to half of the size of the data; a quarter of the heap is for
   * waiting requests and answers.
   */
  static Optional<String> heapWarning(long heapBytes, Limits limits) {
    long needed = (limits.dataBytes() / 2 * 3 + limits.keptResultBytes()) / 3 * 4;
    return heapBytes >= needed ? Optional.empty() : Optional.of("this node may run out of memory"
        + " before it rejects writes: its heap has "
        + (heapBytes >> 20) + "M, but the limits of the cluster (max-data, max-kept-results) need "
        + (needed >> 20) + "M. Start it with SYNOD_JAVA_OPTS=-Xmx" + (needed + needed / 8 >> 20)
        + "M, or lower max-data with 'synod limits set'");
  }

  /**
   * The line that tells that all ports listen: {@code ready node=n1 replication=host:port
   * resp=host:port admin=host:port}.
   */
  public String readyLine() {
    return ports.readyLine();
  }

  /** Completes when it has stopped; exceptionally if it has failed, or must not go on. */
  public Future<Void> stopped() {
    return core.stopped().toCompletableFuture();
  }

  @Override
  public void close() {
    resp.close();
    admin.close();
    core.close().run();
    metrics.close();
  }
}
