package io.synod.compatibility.surface;

import io.synod.admin.AdminServer;
import io.synod.admin.ServerMetrics;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.transport.PeerAddress;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.runtime.Synod;
import io.synod.runtime.config.NodeConfig;
import io.synod.server.kv.KeyValueMachine;
import io.synod.server.resp.RespServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;

/**
 * The members n1 and n2, and n3, which waits to be added. They run in this process, because three
 * servers would take ten times as long. Node n1 has the ports of a server.
 */
final class SampleCluster implements AutoCloseable {
  static final String HOST = "127.0.0.1";
  /** No socket has these addresses: the nodes use the transport within one process. */
  static final String NEW_MEMBER = "n3@" + HOST + ":3";

  private final Path directory;
  private final Deque<Runnable> closers = new ArrayDeque<>();
  private int adminPort;
  private int redisPort;

  SampleCluster(Path directory) {
    this.directory = directory;
  }

  void start() throws Exception {
    ServerMetrics metrics = new ServerMetrics();
    closers.push(metrics::close);
    NodeConfig first = ConfigurationLoader.required(file(1), Map.of());
    Node node = Synod.node().configuration(first).stateMachine(new KeyValueMachine())
        .observer(metrics.observer()).observer(metrics.dashboard()).start();
    closers.push(node::close);
    for (int other = 2; other <= 3; other++) {
      closers.push(Synod.node().configuration(file(other)).stateMachine(new KeyValueMachine())
          .start()::close);
    }
    AdminServer admin = new AdminServer(node, metrics, first.settings());
    closers.push(admin::close);
    adminPort = admin.start(new PeerAddress(HOST, 0));
    RespServer redis = new RespServer(node, first.settings());
    closers.push(redis::close);
    redisPort = redis.start(new PeerAddress(HOST, 0));
    // These meters exist only after their first measurement.
    metrics.observer().roundTrip(NodeId.of("n2"), 1);
    metrics.observer().passiveAcceptorUsed(NodeId.of("disk"), true);
    metrics.observer().passiveAcceptorUsed(NodeId.of("disk"), false);
  }

  /** The configuration file of a node. */
  Path file(int node) throws IOException {
    return Files.writeString(directory.resolve("n" + node + ".properties"), """
        synod.node = n%1$d
        synod.cluster = surface
        synod.transport = local
        synod.listen = %2$s:%1$d
        synod.members = n1@%2$s:1,n2@%2$s:2
        synod.data = %3$s
        synod.election.timeout = 2s
        """.formatted(node, HOST, data(node)));
  }

  Path data(int node) {
    return directory.resolve("n" + node);
  }

  String admin() {
    return HOST + ":" + adminPort;
  }

  int redisPort() {
    return redisPort;
  }

  @Override
  public void close() {
    while (!closers.isEmpty()) {
      closers.pop().run();
    }
  }
}
