package io.synod.testkit.simulator.fault;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.FaultCounts;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What all fault injectors of a run share: the nodes, random generators, time and counters. After
 * {@link #heal}, planned faults do not happen any more.
 */
final class FaultContext {
  private final EventSimulator simulator;
  private final SeededRandom random;
  private final List<SimulatedNode> nodes;
  private final FaultCounts counts;
  private final FaultBudget budget;
  private final Predicate<String> injects;
  private final List<String> injected = new ArrayList<>();
  private final int wrongClocks;
  private final int firstWrong;
  private FaultKind starting;
  private boolean healed;

  /**
   * Single faults happen only if {@code injects} accepts their names.
   *
   * @param wrongClocks how many nodes may have a wrong wall clock; always the same nodes
   */
  FaultContext(
      EventSimulator simulator, List<SimulatedNode> nodes, FaultCounts counts, FaultBudget budget,
      Predicate<String> injects, int wrongClocks) {
    this.wrongClocks = wrongClocks;
    this.firstWrong = simulator.stream("wrong clocks").nextInt(nodes.size());
    this.injects = injects;
    this.simulator = simulator;
    this.random = simulator.stream("faults");
    this.nodes = nodes;
    this.counts = counts;
    this.budget = budget;
  }

  SeededRandom random() {
    return random;
  }

  FaultBudget budget() {
    return budget;
  }

  EventSimulator simulator() {
    return simulator;
  }

  List<SimulatedNode> nodes() {
    return nodes;
  }

  int size() {
    return nodes.size();
  }

  int anyIndex() {
    return random.nextInt(nodes.size());
  }

  SimulatedNode any() {
    return nodes.get(anyIndex());
  }

  /** The leader, or any node if there is none. */
  int leaderIndex() {
    for (SimulatedNode node : nodes) {
      if (node.leading()) {
        return node.index();
      }
    }
    return anyIndex();
  }

  /** Changes the wall clock of that node, if it is one of those whose clocks may be wrong. */
  void setClock(SimulatedNode node, long byMillis) {
    if ((node.index() - firstWrong + nodes.size()) % nodes.size() < wrongClocks) {
      node.clock().jumpWall(byMillis);
    }
  }

  /** One of the nodes whose clocks may be wrong, running or not. */
  Optional<SimulatedNode> anyWithWrongClock() {
    return wrongClocks == 0 ? Optional.empty()
        : Optional.of(nodes.get((firstWrong + random.nextInt(wrongClocks)) % nodes.size()));
  }

  void count(FaultKind kind) {
    counts.add(kind);
  }

  FaultCounts counts() {
    return counts;
  }

  /** Each kind has its own random stream, so that omitting one kind does not change the others. */
  void starting(FaultKind kind) {
    starting = kind;
    simulator.restart(random, "fault " + kind);
  }

  /**
   * The single faults that were injected, in order, each as its kind and its number within the
   * kind.
   */
  List<String> injected() {
    return injected;
  }

  /** Runs {@code fault} repeatedly, at a rate drawn around {@code mean}. */
  void every(long mean, Runnable fault) {
    String kind = starting.label();
    SeededRandom times = simulator.stream("times of " + kind);
    again(kind, 1, times, new Recurring(mean / 2 + times.nextLong(2 * mean), fault));
  }

  private record Recurring(long mean, Runnable injection) {}

  private void again(String kind, int number, SeededRandom times, Recurring fault) {
    later(times.exponential(fault.mean), () -> {
      inject(kind + "." + number, fault.injection);
      again(kind, number + 1, times, fault);
    });
  }

  private void inject(String name, Runnable injection) {
    if (injects.test(name)) {
      injected.add(name);
      simulator.observer().fault(name);
      simulator.restart(random, name);
      injection.run();
    }
  }

  /** Runs {@code step} after a delay, unless all faults have ended by then. */
  void later(long delay, Runnable step) {
    simulator.after(delay, () -> {
      if (!healed) {
        step.run();
      }
    });
  }

  void heal() {
    healed = true;
  }
}
