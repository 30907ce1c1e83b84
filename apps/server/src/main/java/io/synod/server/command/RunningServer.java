package io.synod.server.command;

import io.opentelemetry.api.GlobalOpenTelemetry;
import io.synod.api.node.Node;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Limits;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.TransportException;
import io.synod.metrics.CommandTraces;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.runtime.Synod;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.security.SafeLog;
import io.synod.server.ServerSettings;
import io.synod.server.admin.AdminServer;
import io.synod.server.admin.ServerMetrics;
import io.synod.server.cli.CommandFailedException;
import io.synod.server.kv.KeyValueMachine;
import io.synod.server.resp.RespServer;
import java.util.Optional;
import java.util.concurrent.Future;

/**
 * A running node with its ports. If one port cannot be opened, none is. {@link #close} blocks and
 * may be called twice.
 */
public final class RunningServer implements StartedServer {
  private static final SafeLog LOG = SafeLog.of(RunningServer.class);

  private final Node node;
  private final RespServer resp;
  private final AdminServer admin;
  private final ServerMetrics metrics;
  private final ServerPorts ports;

  private RunningServer(NodeConfig config, Node node, ServerMetrics metrics) {
    this.metrics = metrics;
    this.node = node;
    this.resp = new RespServer(node, config.settings());
    this.admin = new AdminServer(
        node, metrics, config.settings(), resp::problem);
    this.ports = new ServerPorts(config);
  }

  /** Starts the node and opens its ports; blocks until they listen. */
  public static RunningServer start(NodeConfig config)
      throws InvalidConfigurationException, StorageException, TransportException {
    ServerMetrics metrics = new ServerMetrics();
    Node node = Synod.node().configuration(config)
        .stateMachine(KeyValueMachine.of(config.settings()))
        .observer(metrics.observer()).observer(metrics.dashboard())
        .observer(new CommandTraces(GlobalOpenTelemetry.get())).start();
    RunningServer server = new RunningServer(config, node, metrics);
    try {
      server.ports.listen(ServerSettings.RESP_LISTEN, "resp", server.resp::start);
      server.ports.listen(ServerSettings.ADMIN_LISTEN, "admin", server.admin::start);
      if (!ServerSettings.isOnDisk(config.settings())) {
        node.limits().thenApply(known -> expectedLimits(known, config.settings())).thenAccept(
            limits -> heapWarning(Runtime.getRuntime().maxMemory(), limits).ifPresent(LOG::warn));
      }
      return server;
    } catch (CommandFailedException e) {
      server.close();
      throw e;
    }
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

  @Override
  public String readyLine() {
    return ports.readyLine();
  }

  @Override
  public Future<Void> stopped() {
    return node.stopped().toCompletableFuture();
  }

  @Override
  public void close() {
    resp.close();
    admin.close();
    node.close();
    metrics.close();
  }
}
