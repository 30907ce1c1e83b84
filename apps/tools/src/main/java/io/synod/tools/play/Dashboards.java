package io.synod.tools.play;

import io.synod.admin.AdminServer;
import io.synod.admin.ServerMetrics;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.StateMachine;
import io.synod.api.transport.PeerAddress;
import io.synod.commands.cli.CommandFailedException;
import io.synod.runtime.config.NodeConfig;
import io.synod.tools.cluster.NodeStarter;
import io.synod.tools.cluster.SynodStarter;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** Starts nodes with the dashboard that a server has at its admin port. Thread-safe. */
final class Dashboards implements NodeStarter {
  private final UnaryOperator<NodeConfig> change;
  private final Map<String, Integer> ports = new ConcurrentHashMap<>();

  /** Starts nodes after this change of their configuration. */
  Dashboards(UnaryOperator<NodeConfig> change) {
    this.change = change;
  }

  @Override
  public Node start(Map<String, String> keys, StateMachine machine) {
    ServerMetrics metrics = new ServerMetrics();
    Node node = new SynodStarter(change, metrics.dashboard()).start(keys, machine);
    AdminServer admin = new AdminServer(node, metrics, Settings.DEFAULTS);
    String id = keys.get("synod.node");
    int port = listen(admin);
    ports.put(id, port);
    node.stopped().whenCompleteAsync((reason, failure) -> {
      ports.remove(id, port);
      admin.close();
      metrics.close();
    });
    return node;
  }

  private static int listen(AdminServer admin) {
    try {
      return admin.start(new PeerAddress("127.0.0.1", 0));
    } catch (IOException e) {
      throw CommandFailedException.failed("no port for the dashboard: " + e.getMessage(), e);
    }
  }

  /** The port of a node's dashboard; 0 if the node does not run. */
  int port(NodeId node) {
    return ports.getOrDefault(node.name(), 0);
  }
}
