package io.synod.testkit.simulator.fault;

import io.synod.api.model.NodeId;
import io.synod.api.storage.DurableRecord;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.world.SimulatedClock;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * A node that may lead alone trusts its own wall clock after a restart, so this clock must not be
 * set while the node is down ({@code docs/time.md}). The same holds for the moments before a crash,
 * until the node has stored that its clock was set. So each node starts with the error that its
 * clock had when it wrote its last {@link DurableRecord.ClockOffset}.
 */
public final class ClocksSetWhileRunning implements Observer {
  private final Function<NodeId, SimulatedClock> clocks;
  private final Map<Stored, Long> errors = new HashMap<>();

  private record Stored(NodeId node, DurableRecord offset) {}

  public ClocksSetWhileRunning(Function<NodeId, SimulatedClock> clocks) {
    this.clocks = clocks;
  }

  @Override
  public void persisted(NodeRun run, DurableRecord record) {
    if (record instanceof DurableRecord.ClockOffset) {
      errors.putIfAbsent(new Stored(run.node(), record), clock(run).wallError());
    }
  }

  @Override
  public void started(NodeRun run) {
    set(clock(run), 0);
  }

  @Override
  public void recovered(NodeRun run, DurableRecord record) {
    if (record instanceof DurableRecord.ClockOffset) {
      set(clock(run), errors.get(new Stored(run.node(), record)));
    }
  }

  private static void set(SimulatedClock clock, long error) {
    clock.jumpWall(error - clock.wallError());
  }

  private SimulatedClock clock(NodeRun run) {
    return clocks.apply(run.node());
  }
}
