package io.synod.testkit.simulator.fault;

import io.synod.api.model.NodeId;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.passive.SimulatedPassiveAcceptors;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Injects faults of passive acceptors and of the connections to them. */
public final class PassiveFaults implements FaultInjector {
  private static final long ABSENT = EventSimulator.SECOND;

  private final FaultContext context;
  private final SeededRandom random;
  private final List<Log> logs = new ArrayList<>();
  private final List<Consumer<SimulatedPassiveAcceptors>> rates = new ArrayList<>();

  private record Log(SimulatedPassiveAcceptors passives, Supplier<List<NodeId>> processes) {}

  public PassiveFaults(FaultContext context) {
    this.context = context;
    this.random = context.random();
  }

  /** Adds the passive acceptors of one log, and the processes that use them, at any time. */
  public PassiveFaults with(SimulatedPassiveAcceptors passives, Supplier<List<NodeId>> processes) {
    logs.add(new Log(passives, processes));
    rates.forEach(rate -> rate.accept(passives));
    return this;
  }

  @Override
  public void start(FaultKind kind) {
    switch (kind) {
      case PASSIVE_FAILING -> rate(SimulatedPassiveAcceptors::failing, 0.1);
      case PASSIVE_TORN -> rate(SimulatedPassiveAcceptors::torn, 0.1);
      case PASSIVE_SLOW -> rate(SimulatedPassiveAcceptors::slow, 0.3);
      case PASSIVE_HANGING -> rate(SimulatedPassiveAcceptors::hanging, 0.001);
      case PASSIVE_AWAY -> context.every(3 * EventSimulator.SECOND, () -> any(this::leave));
      case PASSIVE_CUT_OFF -> context.every(3 * EventSimulator.SECOND, () -> any(this::cutOff));
      default -> { }
    }
  }

  private void rate(BiConsumer<SimulatedPassiveAcceptors, Double> fault, double most) {
    double chance = most * random.nextDouble();
    rates.add(passives -> fault.accept(passives, chance));
    logs.forEach(log -> fault.accept(log.passives, chance));
  }

  private void any(BiConsumer<Log, NodeId> fault) {
    List<Runnable> choices = logs.stream().filter(log -> !log.processes.get().isEmpty())
        .flatMap(log -> log.passives.known().stream()
            .<Runnable>map(id -> () -> fault.accept(log, id))).toList();
    if (!choices.isEmpty()) {
      choices.get(random.nextInt(choices.size())).run();
    }
  }

  private void leave(Log log, NodeId id) {
    context.count(FaultKind.PASSIVE_AWAY);
    log.passives.away(id, true);
    context.later(random.exponential(ABSENT), () -> log.passives.away(id, false));
  }

  private void cutOff(Log log, NodeId id) {
    List<NodeId> processes = log.processes.get();
    NodeId process = processes.get(random.nextInt(processes.size()));
    context.count(FaultKind.PASSIVE_CUT_OFF);
    log.passives.cut(id, process);
    context.later(random.exponential(ABSENT), () -> log.passives.join(id, process));
  }
}
