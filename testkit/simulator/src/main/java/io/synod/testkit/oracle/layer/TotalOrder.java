package io.synod.testkit.oracle.layer;

import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import java.util.Map;
import java.util.TreeMap;

/**
 * Strong total order: each run of a process delivers consecutive instances, starting immediately
 * after the snapshot that it restored or installed, or at the first instance.
 */
public final class TotalOrder extends Oracle {
  private final Map<NodeId, Position> last = new TreeMap<>();

  /** Reports to {@code reporter}. */
  public TotalOrder(ViolationReporter reporter) {
    super(reporter);
  }

  @Override
  public void started(NodeRun run) {
    last.put(run.node(), new Position());
  }

  @Override
  public void restored(NodeRun run, InstanceId upTo) {
    Position position = last.get(run.node());
    position.reached = upTo.number();
    position.how = "restored the snapshot as of ";
  }

  @Override
  public void installed(NodeRun run, InstanceId upTo) {
    Position position = last.get(run.node());
    if (upTo.number() < position.delivered) {
      violated(
          run + " delivered instance " + position.delivered,
          "it then installed a snapshot as of " + upTo);
    }
    position.reached = upTo.number();
    position.delivered = upTo.number();
    position.how = "installed the snapshot as of ";
  }

  @Override
  public void delivered(NodeRun run, InstanceId instance, Value value) {
    Position position = last.get(run.node());
    if (instance.number() != position.reached + 1) {
      violated(run + " " + position.how + position.reached, "then delivered " + instance);
    }
    position.reached = instance.number();
    position.delivered = instance.number();
    position.how = "delivered ";
  }

  private static final class Position {
    private long reached;
    private long delivered;
    private String how = "started empty, at ";
  }
}
