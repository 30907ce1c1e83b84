package io.synod.tools.load;

import io.synod.api.replication.StateMachine;
import io.synod.commands.cli.CommandFailedException;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.cluster.LocalCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Creates the state machines of a cluster whose nodes start in order, and waits for their states.
 * For one thread.
 */
public final class ClusterStateMachines implements Supplier<StateMachine> {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int TICK_MILLIS = 1;

  private final List<CountingMachine> machines = new ArrayList<>();
  private final MachineDelays delays;
  private CountingMachine newest;

  public ClusterStateMachines() {
    this(new MachineDelays(0, 0));
  }

  public ClusterStateMachines(MachineDelays delays) {
    this.delays = delays;
  }

  /** The state machine for the next node. */
  @Override
  public StateMachine get() {
    newest = new CountingMachine(delays.at(machines.size()));
    machines.add(newest);
    return newest;
  }

  /** The number of commands that a node has applied. */
  public long commands(int node) {
    return machines.get(node).commands();
  }

  /** Waits until a node has applied this number of commands. */
  public void await(int node, long commands) throws InterruptedException {
    if (!Wait.until(TIMEOUT, TICK_MILLIS, () -> commands(node) >= commands)) {
      throw CommandFailedException.failed(LocalCluster.id(node) + " did not apply " + commands
          + " commands within " + TIMEOUT.toSeconds() + " s");
    }
  }

  /**
   * Stops a node in an orderly way and starts it again.
   *
   * @return nanoseconds from its start until it has applied all its earlier commands again
   */
  public long restart(LocalCluster cluster, int node) throws InterruptedException {
    long had = commands(node);
    cluster.stop(node);
    long from = System.nanoTime();
    cluster.start(node);
    machines.remove(newest);
    machines.set(node, newest);
    await(node, had);
    return System.nanoTime() - from;
  }
}
