package io.synod.testkit.cluster;

import io.synod.api.node.Node;
import io.synod.api.node.NodeStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * A cluster in this process: each node has its own sockets, files and threads. One thread at a time
 * may start or end a node; any thread may use the nodes.
 *
 * @param <N> a running node, with a log or with registers
 */
public class InProcessCluster<N> extends RealCluster {
  private final Map<Integer, N> running = new ConcurrentSkipListMap<>();
  private final Consumer<N> kill;
  private final Consumer<N> stop;

  /** Starts a node from its keys. */
  public interface Starter<N, E extends Exception> {
    N start(Map<String, String> keys) throws E;
  }

  /** Does not start any node yet. */
  public InProcessCluster(Path directory, List<NodeAddresses> addresses, int founders,
      Consumer<N> kill, Consumer<N> stop) {
    super(directory, addresses, founders);
    this.kill = kill;
    this.stop = stop;
  }

  /** Starts one node with the same id, address and files as before. */
  public <E extends Exception> void start(
      int index, Map<String, String> shared, Starter<N, E> starter) throws E {
    running.put(index, starter.start(keys(index, shared)));
  }

  /** A running node, or null. */
  public N node(int index) {
    return running.get(index);
  }

  /** The indexes of the running nodes, in ascending order. */
  public List<Integer> running() {
    return List.copyOf(running.keySet());
  }

  /** Stops one node like a crash. */
  public void kill(int index) {
    kill.accept(running.remove(index));
  }

  /** Stops one node in an orderly way. */
  public void stop(int index) {
    stop.accept(running.remove(index));
  }

  @Override
  public void close() {
    running().forEach(this::stop);
  }

  /** Empty if the node has stopped, or if its state machine does not return in time. */
  public static Optional<NodeStatus> status(Node node, Duration limit) {
    try {
      return Optional.of(
          node.status().toCompletableFuture().get(limit.toNanos(), TimeUnit.NANOSECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    } catch (ExecutionException | TimeoutException e) {
      return Optional.empty();
    }
  }
}
