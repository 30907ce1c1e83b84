package io.synod.tools.cluster;

import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.node.VariantPlugins;
import io.synod.reconfig.master.MasterSettings;
import io.synod.server.kv.KeyValueMachine;
import io.synod.server.resp.RespServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A key-value cluster in this process that keeps the configurations of another cluster
 * ({@code synod.reconfig = master}). Not for use by several threads at once.
 */
public final class MasterGroup implements AutoCloseable {
  private static final int SIZE = 3;

  private final LocalCluster cluster;
  private final Map<Integer, RespServer> servers = new TreeMap<>();

  private MasterGroup(Path directory, NodeStarter starter) {
    this.cluster = new LocalCluster(
        "masters", SIZE, 0, directory, Map.of(), KeyValueMachine::new, starter);
  }

  /**
   * Starts a group if the variant in these keys needs one, and adds its addresses to the keys.
   */
  public static Optional<MasterGroup> startFor(
      Map<String, String> keys, Path directory, NodeStarter starter) throws InterruptedException {
    if (!VariantPlugins.of(LocalCluster.variantOf(keys)).hasMaster()) {
      return Optional.empty();
    }
    MasterGroup group = start(directory.resolve("master"), starter);
    keys.put(MasterSettings.SERVERS.key(), group.servers());
    return Optional.of(group);
  }

  /** Starts the group; blocks until it accepts commands. */
  public static MasterGroup start(Path directory, NodeStarter starter)
      throws InterruptedException {
    MasterGroup group = new MasterGroup(directory, starter);
    try {
      group.open();
      return group;
    } catch (InterruptedException | RuntimeException e) {
      group.close();
      throw e;
    }
  }

  private void open() throws InterruptedException {
    cluster.start();
    for (int i = 0; i < SIZE; i++) {
      open(i);
    }
    cluster.awaitLeader();
  }

  private void open(int index) {
    RespServer server = new RespServer(cluster.node(index), Settings.DEFAULTS);
    servers.put(index, server);
    PeerAddress address = cluster.addresses(index).redis();
    try {
      server.start(address);
    } catch (IOException e) {
      throw CommandFailedException.failed("the master cannot listen on " + address, e);
    }
  }

  /** How many nodes it has. */
  public int size() {
    return SIZE;
  }

  /** Stops one node like a crash. The others go on. */
  public void kill(int index) {
    cluster.kill(index);
    servers.remove(index).close();
  }

  /** Starts one node again with its files. */
  public void start(int index) {
    cluster.start(index);
    open(index);
  }

  /** The value for {@code synod.master.servers}. */
  public String servers() {
    return cluster.redisAddresses().stream().map(PeerAddress::toString)
        .collect(Collectors.joining(","));
  }

  @Override
  public void close() {
    servers.values().forEach(RespServer::close);
    cluster.close();
  }
}
