package io.synod.server.resp;

import io.synod.api.host.GroupInfo;
import io.synod.api.host.Host;
import io.synod.api.model.NodeId;
import io.synod.server.command.RunningServer;
import io.synod.server.shards.Shards;
import io.synod.testkit.cluster.FreePorts;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import redis.clients.jedis.util.JedisClusterCRC16;

/** Real hosts h0, h1, … in this process; the first three found the cluster. */
final class HostsFixture implements AutoCloseable {
  static final Shards SHARDS = new Shards(6);
  private static final int MAX_HOSTS = 5;

  private final Path directory;
  private final List<Integer> ports = FreePorts.find(2 * MAX_HOSTS);
  private final Map<Integer, RunningServer> running = new TreeMap<>();
  private final List<Socket> sockets = new ArrayList<>();

  HostsFixture(Path directory) {
    this.directory = directory;
  }

  RunningServer start(int host, Map<String, String> keys) throws Exception {
    Path file = Files.write(directory.resolve("h" + host + ".properties"), List.of(
        "synod.node = h" + host, "synod.listen = " + replication(host),
        "synod.members = h0@" + replication(0) + ",h1@" + replication(1) + ",h2@" + replication(2),
        "synod.data = " + directory.resolve("h" + host), "synod.storage.file.segment = 1M",
        "synod.kv.shards = " + SHARDS.count(), "synod.kv.shard-variant = vertical-paxos",
        "synod.host.timeout = 3s", "synod.resp.timeout = 15s",
        "synod.resp.listen = " + redis(host), "synod.admin.listen ="));
    running.put(host, RunningServer.startHost(file, keys));
    return running.get(host);
  }

  void stop(int host) {
    running.remove(host).close();
  }

  Host host(int host) {
    return running.get(host).host();
  }

  String replication(int host) {
    return FreePorts.HOST + ":" + ports.get(host);
  }

  int port(int host) {
    return ports.get(MAX_HOSTS + host);
  }

  String redis(int host) {
    return FreePorts.HOST + ":" + port(host);
  }

  RespFixture.Raw connect(int host) throws IOException {
    Socket socket = new Socket(FreePorts.HOST, port(host));
    socket.setSoTimeout(RespFixture.SOCKET_TIMEOUT);
    sockets.add(socket);
    return new RespFixture.Raw(socket);
  }

  /** A hash tag of a shard. */
  static String tag(int shard) {
    return IntStream.iterate(0, i -> i + 1).mapToObj(i -> "{" + i + "}")
        .filter(tag -> SHARDS.of(JedisClusterCRC16.getSlot(tag)) == shard).findFirst()
        .orElseThrow();
  }

  GroupInfo shard(int shard) {
    return host(0).group(Shards.name(shard)).orElseThrow();
  }

  static int index(NodeId host) {
    return Integer.parseInt(host.name().substring(1));
  }

  @Override
  public void close() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    running.values().forEach(RunningServer::close);
  }
}
