package io.synod.testkit.simulator.host;

import io.synod.api.message.HostMessage;
import io.synod.election.omega.LowestIdPlugin;
import io.synod.election.omega.RoundTripPlugin;
import io.synod.host.directory.GroupEntry;
import io.synod.register.readlease.LeaseSettings;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.fault.FaultContext;
import io.synod.testkit.simulator.fault.FaultInjector;
import io.synod.testkit.simulator.fault.FaultScheduler;
import io.synod.testkit.simulator.fault.PartitionPattern;
import io.synod.testkit.simulator.network.LinkSet;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Injects the faults that concern zones, the master, or single replicas of a host. */
final class HostFaults implements FaultInjector {
  private static final long SECOND = EventSimulator.SECOND;
  private static final long USUAL_GAP = 2 * SECOND;
  private static final long LONG_GAP = 8 * SECOND;
  /** Longer than the master waits before it replaces a copy, with half of the seeds. */
  private static final long LONG_DOWN = 12 * SECOND;

  private final FaultContext context;
  private final FaultScheduler faults;
  private final HostWorld world;
  private final SeededRandom random;

  HostFaults(FaultContext context, FaultScheduler faults, HostWorld world) {
    this.context = context;
    this.faults = faults;
    this.world = world;
    this.random = context.random();
  }

  @Override
  public Set<FaultKind> replaces() {
    return Set.of(FaultKind.LONG_PAUSE);
  }

  @Override
  public void start(FaultKind kind) {
    switch (kind) {
      case CRASH_AT_START -> // hits the first groups
          any().running().ifPresent(host -> host.crashAfterCreation(random.nextLong(SECOND / 5)));
      case REPEATED_REQUESTS -> repeatOrders(world.simulator.stream("repeated orders"));
      case LONG_PAUSE -> every(kind, USUAL_GAP, this::stick);
      case HANGING_DISK -> // long enough for the host to notice it
          every(kind, LONG_GAP, host -> host.hang(random.nextLong(6 * SECOND, LONG_DOWN)));
      case OTHER_SETTINGS -> every(kind, 2 * USUAL_GAP, host -> host.restartWith(otherFile()));
      case STAYS_DOWN -> every(kind, LONG_GAP, host -> keepDown(host, LONG_DOWN));
      case STAYS_CUT -> every(kind, LONG_GAP, this::cutOff);
      case BACK_EMPTY -> context.every(LONG_GAP, this::backEmpty);
      case POWER_FAILURE -> every(kind, LONG_GAP, this::failZone);
      case OUTAGE -> every(kind, LONG_GAP, host -> world.hosts.stream()
          .filter(other -> other == host || other.leads(GroupEntry.MASTER.name()))
          .forEach(other -> keepDown(other, random.exponential(3 * SECOND))));
      default -> { }
    }
  }

  private SimulatedHost any() {
    return world.hosts.get(context.anyIndex());
  }

  private void every(FaultKind kind, long gap, Consumer<SimulatedHost> fault) {
    context.every(gap, () -> {
      SimulatedHost host = any();
      if (host.up()) {
        context.count(kind);
        fault.accept(host);
      }
    });
  }

  private void keepDown(SimulatedHost host, long nanos) {
    if (host.up()) {
      faults.keepDown(host);
      context.later(nanos, () -> faults.release(host));
    }
  }

  private void failZone(SimulatedHost host) {
    long down = random.exponential(3 * SECOND);
    world.hosts.stream().filter(other -> other.zone().equals(host.zone()))
        .forEach(other -> keepDown(other, down));
  }

  private void cutOff(SimulatedHost host) {
    LinkSet links = (random.nextBoolean() ? PartitionPattern.ISOLATED : PartitionPattern.BRIDGE)
        .links(host.index(), world.hosts.size());
    world.links.cut(links);
    context.later(LONG_DOWN, () -> world.links.join(links));
  }

  private void backEmpty() {
    SimulatedHost host = any();
    if (faults.wipe(host)) {
      context.count(FaultKind.BACK_EMPTY);
      host.start();
    }
  }

  /** All groups of a host inherit these keys. */
  private UnaryOperator<Variant> otherFile() {
    return switch (random.nextInt(3)) {
      case 0 -> variant -> variant.with(new LowestIdPlugin());
      case 1 -> variant -> variant.with(new RoundTripPlugin());
      default -> variant -> variant.with(
          LeaseSettings.DURATION, variant.settings().get(LeaseSettings.DURATION).dividedBy(10));
    };
  }

  /** Orders for the master arrive again, perhaps after a deletion or another move. */
  private void repeatOrders(SeededRandom draws) {
    world.tap((from, to, message) -> {
      if (message instanceof HostMessage.Call call && call.kind() == HostMessage.Call.Kind.COMMAND
          && draws.nextBoolean()) {
        context.later(draws.exponential(8 * SECOND), () -> to.running().ifPresent(host -> {
          context.count(FaultKind.REPEATED_REQUESTS);
          host.arrived(from.id(), message);
        }));
      }
    });
  }

  /** The host or one replica is stuck, or gets no thread. Sometimes a host restarts meanwhile. */
  private void stick(SimulatedHost host) {
    long nanos = random.nextLong(2 * SECOND, 8 * SECOND);
    random.shuffled(host.replicas()).stream().findFirst().filter(any -> random.nextInt(4) > 0)
        .ifPresentOrElse(
            replica -> replica.pause(nanos, random.nextBoolean()), () -> host.pause(nanos));
    if (random.nextInt(3) == 0) {
      keepDown(any(), 0);
    }
  }
}
