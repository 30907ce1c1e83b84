package io.synod.testkit.simulator.run;

import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.simulator.network.NetworkFaults;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * After the faults, a node with slow links takes a snapshot of atomic registers that change several
 * times in each of its round trips. The snapshot must end, and all writers must go on.
 */
final class ConstantWritesPhase {
  private static final List<String> NAMES = List.of("busy0", "busy1");
  private static final long SLOW = 40 * EventSimulator.MILLI;
  private static final long MAX = 20 * EventSimulator.SECOND;

  private final EventSimulator simulator;
  private final ViolationReporter reporter;
  private int writing;
  private boolean taken;
  private long written;

  ConstantWritesPhase(EventSimulator simulator, ViolationReporter reporter) {
    this.simulator = simulator;
    this.reporter = reporter;
  }

  /** {@code writer} is the index of the only node that writes, or -1. */
  void run(List<SimulatedNode> nodes, NetworkFaults links, int writer) {
    SimulatedNode reader = nodes.get((writer + 1) % nodes.size());
    links.calm();
    for (SimulatedNode node : nodes) {
      links.slow(node.index(), reader.index(), SLOW);
      if (writer < 0 || writer == node.index()) {
        writing += NAMES.size();
        NAMES.forEach(name -> write(node, name));
      }
    }
    await(() -> written > writing, "hardly any write ends");
    reader.event(() -> reader.process().snapshot(NAMES, values -> taken = true));
    await(() -> taken, "a snapshot at " + reader.id() + " does not end");
    await(() -> writing == 0, "a write still waits after the snapshot has ended");
  }

  @SuppressWarnings("deprecation") // registers() is deprecated only for users
  private void write(SimulatedNode node, String name) {
    node.event(() -> node.process().registers().write(name, new byte[1], () -> {
      written++;
      if (taken) {
        writing--;
      } else {
        simulator.after(EventSimulator.MILLI, () -> write(node, name));
      }
    }));
  }

  private void await(BooleanSupplier done, String otherwise) {
    long deadline = simulator.now() + MAX;
    while (simulator.violations().isEmpty() && !done.getAsBoolean()) {
      if (simulator.now() >= deadline) {
        reporter.violated("Liveness", "registers are written constantly, and "
            + MAX / EventSimulator.SECOND + " s have passed without faults", otherwise);
        return;
      }
      simulator.runUntil(simulator.now() + SLOW);
    }
  }
}
