package io.synod.testkit.simulator.node;

import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SimulatedClock;
import java.util.Collection;
import java.util.function.LongSupplier;

/**
 * A computer with all its restarts: what faults act on. A node, a node with atomic registers, or a
 * host runs on it. Its links are those of its index in the network.
 */
public abstract class SimulatedMachine {
  private final int index;
  private final NodeId id;
  private final SimulatedClock clock;
  private final MachineSpeed speed;
  private NodeWatcher watcher = new NodeWatcher() {};
  private String failedAt = "";
  private String skipped = "";
  private long mostLogMemory = Long.MAX_VALUE;

  protected SimulatedMachine(EventSimulator simulator, int index, NodeId id) {
    this.index = index;
    this.id = id;
    this.clock = new SimulatedClock(simulator, simulator.stream("clock " + id).nextLong(1L << 40));
    this.speed = new MachineSpeed(simulator, simulator.stream("speed " + id));
  }

  /** From now on, no log has more than so many bytes in memory. */
  public void limitLogMemory(long bytes) {
    mostLogMemory = bytes;
  }

  /** The memory for the log after that start of a replica. */
  public LongSupplier logMemory(Settings settings, int start) {
    long drawn = SeededSettings.logMemory(settings, start);
    return () -> Math.min(drawn, mostLogMemory);
  }

  public final MachineSpeed speed() {
    return speed;
  }

  public final int index() {
    return index;
  }

  public final NodeId id() {
    return id;
  }

  public final SimulatedClock clock() {
    return clock;
  }

  public final void watch(NodeWatcher newWatcher) {
    watcher = newWatcher;
  }

  /** Whether its process runs. */
  public abstract boolean up();

  /** Whether it is running and believes that it leads. Some faults aim at such a machine. */
  public abstract boolean leading();

  /** Opens and replays the store, then takes part in the protocol. */
  public abstract void start();

  /** Ends the process, which runs: memory is lost, and the disk loses what was not forced. */
  protected abstract void powerOff();

  /** Stops without warning. */
  public final void crash() {
    stop(StopReason.CRASHED);
  }

  /** Crashes at a point that a fault of that kind has chosen. */
  public final void crashAsPlanned(FaultKind kind) {
    watcher.crashedAsPlanned(kind);
    crash();
  }

  /** Does nothing if it is down. */
  public final void stop(StopReason why) {
    if (up()) {
      powerOff();
      watcher.stopped(this, why);
    }
  }

  /** Stops because of a command that cannot be applied, which is named as for {@link #skip}. */
  public final void stopAt(String command) {
    failedAt = command;
    stop(StopReason.CANNOT_APPLY);
  }

  /** The command at which it has stopped last. */
  public final String failedAt() {
    return failedAt;
  }

  /** Makes it skip these commands from the next start on. */
  public final void skip(Collection<String> commands) {
    skipped = String.join(",", commands);
  }

  /** The value of {@code synod.replication.skip} in its file. */
  public final String skipped() {
    return skipped;
  }

  /** The operator permits an empty store under this id, from the next start on. */
  public abstract void asNewIncarnation();

  /** Plans a crash so many effects from now. It must be running. */
  public abstract void crashAfter(int effects);

  /** Plans a crash within the first steps of the next start. */
  public abstract void crashInStart(int steps);

  /** Plans a crash immediately before (0) or after (1) a snapshot becomes the newest. */
  public abstract void crashAtSnapshot(int step);

  /** Pauses the process: it handles all events afterwards. */
  public abstract void pause(long nanos);

  /** Sets the longest duration of a turn. */
  public abstract void turnCost(long nanos);

  /** Submits a command that no replica can apply; false if it has no replica that could. */
  public abstract boolean submitBroken();

  /** Ends pauses, slowness and planned crashes, and a run with another configuration file. */
  public abstract void heal();
}
