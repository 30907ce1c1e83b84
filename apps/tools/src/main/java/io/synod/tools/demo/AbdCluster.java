package io.synod.tools.demo;

import io.synod.api.abd.AbdNode;
import io.synod.api.abd.AbdStatistics;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.TransportException;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.Synod;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.server.cli.CommandFailedException;
import io.synod.tools.cluster.FreePorts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The nodes n1, n2, … with atomic registers in this process, each with its own sockets, files and
 * threads. Only one thread at a time may start and stop nodes; any thread may read their state.
 */
final class AbdCluster implements AutoCloseable {
  private final DemoPlan plan;
  private final List<Integer> ports;
  private final AtomicReferenceArray<AbdNode> nodes;
  private AbdStatistics ended = AbdStatistics.NONE;

  /** Does not start any node yet. */
  AbdCluster(DemoPlan plan) {
    this.plan = plan;
    this.ports = FreePorts.find(plan.nodes());
    this.nodes = new AtomicReferenceArray<>(plan.nodes());
  }

  int size() {
    return plan.nodes();
  }

  static String id(int index) {
    return "n" + (index + 1);
  }

  /** A running node, or null. */
  AbdNode node(int index) {
    return nodes.get(index);
  }

  /** Starts one node with the same files as before. */
  void start(int index) {
    Map<String, String> keys = new LinkedHashMap<>(plan.keys());
    keys.put("synod.node", id(index));
    keys.put("synod.cluster", DemoPlan.CLUSTER);
    keys.put("synod.members", IntStream.range(0, size())
        .mapToObj(i -> id(i) + "@127.0.0.1:" + ports.get(i)).collect(Collectors.joining(",")));
    keys.put("synod.data", plan.directory().resolve(id(index)).toString());
    NodeBuilder builder = Synod.node();
    keys.forEach(builder::set);
    try {
      nodes.set(index, builder.startRegisters());
    } catch (InvalidConfigurationException e) {
      throw CommandFailedException.usage(e.getMessage(), e);
    } catch (StorageException | TransportException e) {
      throw CommandFailedException.failed(e.getMessage(), e);
    }
  }

  void startAll() {
    IntStream.range(0, size()).forEach(this::start);
  }

  /** Stops one node like a crash. */
  void kill(int index) {
    AbdNode node = nodes.getAndSet(index, null);
    ended = ended.plus(node.counts().toCompletableFuture().join());
    node.kill();
  }

  /** The statistics of all nodes, including those from before their restarts. */
  AbdStatistics statistics() {
    AbdStatistics all = ended;
    for (int i = 0; i < size(); i++) {
      AbdNode node = nodes.get(i);
      all = node == null ? all : all.plus(node.counts().toCompletableFuture().join());
    }
    return all;
  }

  @Override
  public void close() {
    for (int i = 0; i < size(); i++) {
      AbdNode node = nodes.getAndSet(i, null);
      if (node != null) {
        node.close();
      }
    }
  }
}
