package io.synod.testkit.simulator.fault;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.SimulatedSites;
import io.synod.testkit.simulator.node.SimulatedMachine;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.FaultCounts;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What all fault injectors of a run share: the nodes, random generators, time and counters. After
 * {@link #heal}, planned faults do not happen any more.
 */
public final class FaultContext {
  private final EventSimulator simulator;
  private final SeededRandom random;
  private final List<? extends SimulatedMachine> nodes;
  private final FaultCounts counts;
  private final FaultBudget budget;
  private final FaultChoice choice;
  private final int spacing;
  private final List<String> injected = new ArrayList<>();
  private final int wrongClocks;
  private final int firstWrong;
  private FaultKind starting;
  private boolean healed;

  FaultContext(EventSimulator simulator, FaultChoice choice, FaultTargets targets) {
    this.simulator = simulator;
    this.choice = choice;
    this.random = choice.random();
    this.nodes = targets.machines();
    this.counts = targets.disks().counts();
    this.budget = targets.budget();
    this.spacing = targets.spacing();
    this.wrongClocks = targets.clocks().wrong();
    this.firstWrong = simulator.stream("wrong clocks").nextInt(nodes.size());
  }

  /** With sites, every second time: the nodes that fail with the site or region of that one. */
  Optional<List<Integer>> siteOf(int node) {
    SimulatedSites sites = SimulatedSites.of(choice.options().variant());
    return sites.isEmpty() || random.nextBoolean() ? Optional.empty()
        : Optional.of(sites.beside(node, random.nextBoolean(), size()));
  }

  public SeededRandom random() {
    return random;
  }

  FaultBudget budget() {
    return budget;
  }

  EventSimulator simulator() {
    return simulator;
  }

  List<? extends SimulatedMachine> nodes() {
    return nodes;
  }

  int size() {
    return nodes.size();
  }

  public int anyIndex() {
    return random.nextInt(nodes.size());
  }

  SimulatedMachine any() {
    return nodes.get(anyIndex());
  }

  /** For a kind that shows only after a crash. */
  void crashIfSurvived(SimulatedMachine machine) {
    if (budget.mayCrash(machine.id())) {
      machine.crash();
    }
  }

  /** The leader, or any node if there is none. */
  int leaderIndex() {
    for (SimulatedMachine node : nodes) {
      if (node.leading()) {
        return node.index();
      }
    }
    return anyIndex();
  }

  /** Changes the wall clock of that node, if it is one of those whose clocks may be wrong. */
  void setClock(SimulatedMachine node, long byMillis) {
    if ((node.index() - firstWrong + nodes.size()) % nodes.size() < wrongClocks) {
      node.clock().jumpWall(byMillis);
    }
  }

  /** One of the nodes whose clocks may be wrong, running or not. */
  Optional<SimulatedMachine> anyWithWrongClock() {
    return wrongClocks == 0 ? Optional.empty()
        : Optional.of(nodes.get((firstWrong + random.nextInt(wrongClocks)) % nodes.size()));
  }

  public void count(FaultKind kind) {
    counts.add(kind);
  }

  FaultCounts counts() {
    return counts;
  }

  /** Each kind has its own random stream, so that omitting one kind does not change the others. */
  void starting(FaultKind kind) {
    starting = kind;
    simulator.restart(random, "fault " + kind);
    if (FaultGroups.withRate().contains(kind)) {
      insist(() -> later(1, () -> counts.demand(kind)));
    }
  }

  /** If the user has asked for the kind that is starting, repeats this until it has happened. */
  void insist(Runnable attempt) {
    String name = starting.label() + ".0";
    if (choice.insistsOn(starting)) {
      if (!injected.contains(name)) {
        injected.add(name);
      }
      insist(starting, 1, attempt);
    }
  }

  private void insist(FaultKind kind, int number, Runnable attempt) {
    long third = (long) (choice.options().seconds() * EventSimulator.SECOND / 3);
    later(Math.min(spaced(EventSimulator.SECOND / 2), third + 1), () -> {
      if (counts.of(kind) == 0) {
        simulator.observer().fault(kind.label() + ".0");
        simulator.restart(random, kind.label() + ".0." + number);
        attempt.run();
        insist(kind, number + 1, attempt);
      }
    });
  }

  /**
   * The single faults that were injected, in order, each as its kind and its number within the
   * kind.
   */
  List<String> injected() {
    return injected;
  }

  /** Runs {@code fault} repeatedly, at a rate drawn around {@code mean}. */
  public void every(long mean, Runnable fault) {
    String kind = starting.label();
    SeededRandom times = simulator.stream("times of " + kind);
    again(kind, 1, times, new Recurring(spaced(mean / 2 + times.nextLong(2 * mean)), fault));
    insist(fault);
  }

  /** A time between faults, at the pace of the subject. */
  long spaced(long nanos) {
    return spacing * nanos;
  }

  private record Recurring(long mean, Runnable injection) {}

  private void again(String kind, int number, SeededRandom times, Recurring fault) {
    later(times.exponential(fault.mean), () -> {
      inject(kind + "." + number, fault.injection);
      again(kind, number + 1, times, fault);
    });
  }

  private void inject(String name, Runnable injection) {
    if (choice.options().injects(name)) {
      injected.add(name);
      simulator.observer().fault(name);
      simulator.restart(random, name);
      injection.run();
    }
  }

  /** Runs {@code step} after a delay, unless all faults have ended by then. */
  public void later(long delay, Runnable step) {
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
