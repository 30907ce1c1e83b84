package io.synod.testkit.simulator.fault;

import io.synod.api.model.NodeId;
import io.synod.api.storage.DurableRecord;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.SimulatedClock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A node that may lead alone trusts its own wall clock after a restart, so this clock must not be
 * set while the node is down ({@code docs/time.md}). The same holds for the moments before a crash,
 * until the node has stored that its clock was set. So each node starts with the error that its
 * clock had when it wrote its last {@link DurableRecord.ClockOffset}.
 */
public final class ClocksSetWhileRunning implements Observer {
  private final List<SimulatedNode> nodes;
  private final Map<Stored, Long> errors = new HashMap<>();

  private record Stored(NodeId node, DurableRecord offset) {}

  public ClocksSetWhileRunning(List<SimulatedNode> nodes) {
    this.nodes = nodes;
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
    return nodes.stream().filter(node -> node.id().equals(run.node())).findFirst().orElseThrow()
        .clock();
  }
}
