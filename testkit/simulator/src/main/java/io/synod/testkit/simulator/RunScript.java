package io.synod.testkit.simulator;

import io.synod.testkit.oracle.ballot.OldCopyRejected;
import io.synod.testkit.simulator.network.NetworkFaults;
import io.synod.testkit.simulator.node.SimulatedMaster;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.passive.SimulatedPassiveAcceptors;
import io.synod.testkit.simulator.workload.Workload;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.List;

/** Fixed events of a run, instead of the changes that the seed would draw. */
public interface RunScript {
  /** Called before the nodes start; plans events in virtual time. */
  void begin(EventSimulator simulator, List<SimulatedNode> nodes);

  /** Called before {@code begin}, for a script that restores copies or disturbs a witness. */
  default void stores(OldCopyRejected copies, SimulatedPassiveAcceptors passives) {}

  /** Called before {@code begin}, for a script that cuts links. */
  default void network(NetworkFaults faults) {}

  /** Called before {@code begin}, for a script that submits commands. */
  default void clients(Workload workload) {}

  /** Like the other method, for variants with a configuration master. */
  default void begin(EventSimulator simulator, List<SimulatedNode> nodes, SimulatedMaster master) {
    begin(simulator, nodes);
  }
}
