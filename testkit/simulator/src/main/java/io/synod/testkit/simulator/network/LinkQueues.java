package io.synod.testkit.simulator.network;

import io.synod.testkit.simulator.world.EventSimulator;
import java.util.Arrays;

/** The time that messages need to leave through links with a limited bandwidth. */
final class LinkQueues {
  /** How often a transport reports the parts of a message. */
  private static final long PART_NANOS = 20 * EventSimulator.MILLI;

  private final EventSimulator simulator;
  private final NetworkFaults faults;
  private final SimulatedNetwork.Receiver receiver;
  private final long[][] freeAt;

  LinkQueues(EventSimulator simulator, NetworkFaults faults, SimulatedNetwork.Receiver receiver) {
    this.simulator = simulator;
    this.faults = faults;
    this.receiver = receiver;
    this.freeAt = new long[faults.nodes()][faults.nodes()];
  }

  /** Queues a message; returns the nanoseconds until its last byte has left. */
  long add(int from, int to, int bytes) {
    long rate = faults.bandwidth(from, to);
    if (rate == 0) {
      return 0;
    }
    long start = Math.max(simulator.now(), freeAt[from][to]);
    freeAt[from][to] = start + bytes * EventSimulator.SECOND / rate;
    reportParts(from, to, start + PART_NANOS, freeAt[from][to]);
    return freeAt[from][to] - simulator.now();
  }

  private void reportParts(int from, int to, long next, long end) {
    if (next < end) {
      simulator.after(next - simulator.now(), () -> {
        if (faults.bandwidth(from, to) > 0 && !faults.cut(from, to)) {
          receiver.partArrived(from, to);
          reportParts(from, to, next + PART_NANOS, end);
        }
      });
    }
  }

  /** New messages do not wait for earlier ones. */
  void clear() {
    for (long[] row : freeAt) {
      Arrays.fill(row, 0);
    }
  }
}
