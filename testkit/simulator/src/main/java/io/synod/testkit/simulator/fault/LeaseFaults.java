package io.synod.testkit.simulator.fault;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.network.LinkSet;
import io.synod.testkit.simulator.network.NetworkFaults;
import io.synod.testkit.simulator.node.SimulatedMachine;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.function.IntConsumer;

/**
 * The worst case for a lease: its holder has the slowest clock and is cut off from all other nodes,
 * whose clocks are the fastest, while clients continue to send requests to it. Answers reach the
 * holder slowly, so that it learns late of leases that were granted early.
 */
public final class LeaseFaults implements FaultInjector {
  private static final long PACE = 3 * EventSimulator.SECOND;
  private static final long DELAY = 100 * EventSimulator.MILLI;
  private static final long READS = 8 * EventSimulator.MILLI;

  private final FaultContext context;
  private final SeededRandom random;
  private final SeededRandom reads;
  private final NetworkFaults network;
  private final double drift;
  private final IntConsumer leaseRead;

  /** Clocks are wrong by up to {@code percent}; {@code leaseRead} makes a client read at a node. */
  public LeaseFaults(
      FaultContext context, NetworkFaults network, int percent, IntConsumer leaseRead) {
    this.context = context;
    this.random = context.random();
    this.reads = context.simulator().stream("reads under leases");
    this.network = network;
    this.drift = percent / 100.0;
    this.leaseRead = leaseRead;
  }

  @Override
  public void start(FaultKind kind) {
    if (kind == FaultKind.LEASE_CUT) {
      context.every(PACE, () -> context.nodes().stream()
          .filter(SimulatedMachine::leading).findFirst().ifPresent(this::begin));
    }
  }

  /**
   * First clocks drift apart and answers become slow; then requests of the holder are lost; at last
   * answers, too.
   */
  private void begin(SimulatedMachine holder) {
    context.count(FaultKind.LEASE_CUT);
    context.setClock(holder, random.nextLong(-3_600_000, 3_600_000));
    long delay = random.exponential(DELAY);
    LinkSet out = new LinkSet();
    LinkSet back = new LinkSet();
    for (SimulatedMachine other : context.nodes()) {
      other.clock().rate(other == holder ? 1 - drift : 1 + drift);
      out.add(holder.index(), other.index());
      back.add(other.index(), holder.index());
    }
    slowed(back, delay);
    long cut = 500 * EventSimulator.MILLI + random.nextLong(EventSimulator.SECOND);
    long over = cut + EventSimulator.SECOND + random.nextLong(2 * EventSimulator.SECOND);
    context.later(cut, () -> network.cut(out));
    context.later(cut + random.nextLong(2 * delay + 1), () -> network.cut(back));
    context.later(over, () -> end(out, back));
    readUntil(context.simulator().now() + over, holder);
  }

  private void end(LinkSet out, LinkSet back) {
    network.join(out);
    network.join(back);
    slowed(back, 0);
    context.nodes().forEach(node -> node.clock().rate(1.0));
  }

  private void slowed(LinkSet links, long delay) {
    links.links().forEach(link -> network.slow(link.from(), link.to(), delay));
  }

  private void readUntil(long end, SimulatedMachine holder) {
    if (context.simulator().now() < end) {
      if (holder.leading()) {
        leaseRead.accept(holder.index());
      }
      context.later(reads.exponential(READS), () -> readUntil(end, holder));
    }
  }
}
