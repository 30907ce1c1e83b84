package io.synod.testkit.simulator.fault;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.network.DelayShape;
import io.synod.testkit.simulator.network.NetworkFaults;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;

/** Injects faults of single messages: loss, duplicates, reordering, delays. */
final class MessageFaults implements FaultInjector {
  private static final DelayShape[] SHAPES =
      {DelayShape.CONSTANT, DelayShape.UNIFORM, DelayShape.HEAVY_TAIL};

  private final FaultContext context;
  private final NetworkFaults network;
  private final SeededRandom random;

  MessageFaults(FaultContext context, NetworkFaults network) {
    this.context = context;
    this.network = network;
    this.random = context.random();
  }

  @Override
  public void start(FaultKind kind) {
    switch (kind) {
      case LOSS -> network.loss(0.3 * random.nextDouble() * random.nextDouble());
      case DUPLICATION -> network.duplication(0.3 * random.nextDouble());
      case REORDERING -> network.reordering(0.5 * random.nextDouble());
      case STALE_ANSWERS -> {
        network.stale(0.05 + 0.2 * random.nextDouble());
        context.insist(this::changeBallot);
      }
      case HELD_COPIES -> {
        network.held(0.01 + 0.05 * random.nextDouble());
        context.insist(() -> context.crashIfSurvived(context.any()));
      }
      case DELAYS -> context.every(3 * EventSimulator.SECOND, this::reshape);
      case BURSTS -> context.every(3 * EventSimulator.SECOND, this::burst);
      default -> { }
    }
  }

  private void reshape() {
    context.count(FaultKind.DELAYS);
    network.shape(SHAPES[random.nextInt(SHAPES.length)]);
  }

  private void burst() {
    context.count(FaultKind.BURSTS);
    network.burst(5 + random.nextInt(50));
    context.later(random.exponential(300 * EventSimulator.MILLI), () -> network.burst(1));
  }

  private void changeBallot() {
    context.nodes().get(context.leaderIndex()).pause(context.spaced(EventSimulator.SECOND));
  }
}
