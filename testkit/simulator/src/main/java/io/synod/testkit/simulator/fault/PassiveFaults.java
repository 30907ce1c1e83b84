package io.synod.testkit.simulator.fault;

import io.synod.api.model.NodeId;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.passive.SimulatedPassiveAcceptors;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.List;
import java.util.function.Consumer;

/** Injects faults of passive acceptors and of the connections to them. */
public final class PassiveFaults implements FaultInjector {
  private static final long ABSENT = EventSimulator.SECOND;

  private final FaultContext context;
  private final SimulatedPassiveAcceptors passives;
  private final SeededRandom random;

  public PassiveFaults(FaultContext context, SimulatedPassiveAcceptors passives) {
    this.context = context;
    this.passives = passives;
    this.random = context.random();
  }

  @Override
  public void start(FaultKind kind) {
    switch (kind) {
      case PASSIVE_FAILING -> passives.failing(0.1 * random.nextDouble());
      case PASSIVE_TORN -> passives.torn(0.1 * random.nextDouble());
      case PASSIVE_SLOW -> passives.slow(0.3 * random.nextDouble());
      case PASSIVE_HANGING -> passives.hanging(0.001 * random.nextDouble());
      case PASSIVE_AWAY -> context.every(3 * EventSimulator.SECOND, () -> any(this::leave));
      case PASSIVE_CUT_OFF -> context.every(3 * EventSimulator.SECOND, () -> any(this::cutOff));
      default -> { }
    }
  }

  private void any(Consumer<NodeId> fault) {
    List<NodeId> known = passives.known();
    if (!known.isEmpty()) {
      fault.accept(known.get(random.nextInt(known.size())));
    }
  }

  private void leave(NodeId id) {
    context.count(FaultKind.PASSIVE_AWAY);
    passives.away(id, true);
    context.later(random.exponential(ABSENT), () -> passives.away(id, false));
  }

  private void cutOff(NodeId id) {
    NodeId process = context.any().id();
    context.count(FaultKind.PASSIVE_CUT_OFF);
    passives.cut(id, process);
    context.later(random.exponential(ABSENT), () -> passives.join(id, process));
  }
}
