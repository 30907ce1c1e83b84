package io.synod.testkit.simulator.network;

import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;

/**
 * The hint of a transport that a peer is down. In half of the runs, a node that has crashed refuses
 * connections, and so does a link that is cut in both directions, although the peer runs. In the
 * others, both are only silent.
 */
final class Refusals {
  private final EventSimulator simulator;
  private final NetworkFaults faults;
  private final SimulatedNetwork.Receiver receiver;
  private final SeededRandom random;
  /** Whether the first node has heard the second one since its last refusal. */
  private final boolean[][] connected;

  Refusals(EventSimulator simulator, NetworkFaults faults, SimulatedNetwork.Receiver receiver) {
    this.simulator = simulator;
    this.faults = faults;
    this.receiver = receiver;
    this.random = simulator.stream("refusals");
    faults.refusing(random.nextBoolean());
    this.connected = new boolean[faults.nodes()][faults.nodes()];
  }

  void arrived(int from, int to) {
    connected[to][from] = true;
  }

  void sent(int from, int to) {
    if (faults.refusing() && connected[from][to] && refuses(from, to)) {
      connected[from][to] = false;
      simulator.after(random.nextLong(EventSimulator.MILLI), () -> {
        if (refuses(from, to)) {
          receiver.refused(to, from);
        }
      });
    }
  }

  private boolean refuses(int from, int to) {
    return !receiver.listens(to) || faults.cut(from, to) && faults.cut(to, from);
  }
}
