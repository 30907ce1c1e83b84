package io.synod.testkit.simulator.run;

import io.synod.api.model.NodeId;
import io.synod.testkit.simulator.network.NetworkFaults;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.trace.TraceRecorder;
import java.util.List;

/** The information about a run that a trace needs. */
record SimulationTraceContext(EventSimulator simulator, List<SimulatedNode> members,
    NetworkFaults network)
    implements TraceRecorder.TraceContext {
  @Override
  public long now() {
    return simulator.now();
  }

  @Override
  public int nodes() {
    return members.size();
  }

  @Override
  public NodeId node(int index) {
    return members.get(index).id();
  }

  @Override
  public boolean cut(int from, int to) {
    return network.cut(from, to);
  }
}
