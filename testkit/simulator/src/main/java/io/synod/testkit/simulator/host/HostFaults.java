package io.synod.testkit.simulator.host;

import io.synod.api.message.HostMessage;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.NodeProcess;
import io.synod.testkit.simulator.SimulationOptions;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.disk.DiskFaults;
import io.synod.testkit.simulator.fault.PartitionPattern;
import io.synod.testkit.simulator.network.LinkSet;
import io.synod.testkit.simulator.network.NetworkFaults;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The faults of a run of hosts. A directory is only lost while every group with a replica there
 * survives that, so each violation is a bug.
 */
final class HostFaults {
  private static final long SECOND = EventSimulator.SECOND;
  private static final long USUAL_GAP = 10 * SECOND;

  /** Longer than the master waits before it replaces a copy, with half of the seeds. */
  private static final long LONG_DOWN = 12 * SECOND;

  private final HostWorld world;
  private final SimulationOptions options;
  private final Set<FaultKind> on = EnumSet.noneOf(FaultKind.class);
  private final List<String> injected = new ArrayList<>();

  /** These set a rate once. */
  private final Map<FaultKind, Consumer<SeededRandom>> rates = new EnumMap<>(FaultKind.class);

  /** These happen from time to time, at a host that runs; false if they could not. */
  private final Map<FaultKind, BiPredicate<SimulatedHost, SeededRandom>> events =
      new EnumMap<>(FaultKind.class);

  private boolean healed;

  HostFaults(HostWorld world, SimulationOptions options) {
    this.world = world;
    this.options = options;
    addRates(world.links, world.disks);
    addCrashes();
    addLosses();
    add(FaultKind.PARTITION, (host, random) -> cut(PartitionPattern.values()[
        random.nextInt(PartitionPattern.values().length)].links(host.index(), size()), random));
    add(FaultKind.ONE_WAY, (host, random) -> cut(oneWay(host.index(), random), random));
    add(FaultKind.PAUSE, (host, random) -> pause(host.running().orElseThrow(), random));
    add(FaultKind.LONG_PAUSE, this::stick);
    options.faults().stream().filter(kind -> rates.containsKey(kind) || events.containsKey(kind))
        .filter(kind -> options.faults().size() == 1 || stream(kind, 0).nextBoolean())
        .forEach(on::add);
  }

  private void addRates(NetworkFaults links, DiskFaults disks) {
    rates.put(FaultKind.LOSS, r -> links.loss(0.3 * r.nextDouble() * r.nextDouble()));
    rates.put(FaultKind.DUPLICATION, r -> links.duplication(0.1 * r.nextDouble()));
    rates.put(FaultKind.REORDERING, r -> links.reordering(0.5 * r.nextDouble()));
    rates.put(FaultKind.HELD_COPIES, r -> links.held(0.01 + 0.05 * r.nextDouble()));
    rates.put(FaultKind.REPEATED_REQUESTS, this::repeatOrders);
    rates.put(FaultKind.SCATTERED_WRITES, r -> disks.scattered());
    rates.put(FaultKind.TORN_WRITES, r -> disks.torn());
    rates.put(FaultKind.SLOW_DISK, r -> disks.slow(0.05 * r.nextDouble(), SECOND / 5));
    rates.put(FaultKind.FAILING_DISK, r -> disks.failing(0.001 * r.nextDouble()));
  }

  private void addCrashes() {
    add(FaultKind.CRASH, (host, random) -> host.crash());
    add(FaultKind.CRASH_AT_EFFECT,
        (host, random) -> host.running().orElseThrow().crashAfter(random.nextInt(30)));
    add(FaultKind.CRASH_AT_SNAPSHOT,
        (host, random) -> host.running().orElseThrow().crashInHousekeeping(random.nextInt(12)));
    add(FaultKind.CRASH_AT_START, (host, random) -> host.running().orElseThrow()
        .crashAfterCreation(random.nextLong(SECOND / 5)));
    add(FaultKind.CRASH_ALL, (host, random) -> world.hosts.forEach(SimulatedHost::crash));
    add(FaultKind.STAYS_DOWN, (host, random) -> host.crash(LONG_DOWN));
    add(FaultKind.POWER_FAILURE, (host, random) -> {
      long down = random.exponential(3 * SECOND);
      world.hosts.stream().filter(other -> other.zone().equals(host.zone()))
          .forEach(other -> other.crash(down));
    });
    add(FaultKind.OUTAGE, (host, random) -> world.hosts.stream()
        .filter(other -> other == host || leadsMaster(other))
        .forEach(other -> other.crash(random.exponential(3 * SECOND))));
  }

  private static boolean leadsMaster(SimulatedHost host) {
    return host.running().stream().flatMap(run -> run.replicas().stream()).anyMatch(replica ->
        replica.machine().isEmpty() && replica.process().filter(NodeProcess::leading).isPresent());
  }

  private void addLosses() {
    events.put(FaultKind.WIPED_DISK, (host, random) -> lose(host, host::empty));
    events.put(FaultKind.SECTOR_ERROR, (host, random) -> host.disk().cold().durable() > 0
        && spoil(host, SimulatedHost.Content.SPOILED, host.disk().cold()::wipe));
    events.put(FaultKind.BIT_FLIP, (host, random) -> spoil(host, SimulatedHost.Content.SPOILED,
        (random.nextBoolean() ? host.disk().main() : host.disk().cold())::flipBit));
    events.put(FaultKind.OLD_COPY, this::copy);
  }

  private void add(FaultKind kind, BiConsumer<SimulatedHost, SeededRandom> fault) {
    events.put(kind, (host, random) -> {
      fault.accept(host, random);
      return true;
    });
  }

  private SeededRandom stream(FaultKind kind, int number) {
    return world.simulator.stream("fault " + kind.label() + "." + number);
  }

  private int size() {
    return world.hosts.size();
  }

  void start() {
    for (FaultKind kind : on) {
      if (rates.containsKey(kind)) {
        rates.get(kind).accept(stream(kind, 1));
      } else {
        plan(kind, 1);
      }
    }
  }

  /** Each fault has its own random numbers, so that leaving one out does not move the others. */
  private void plan(FaultKind kind, int number) {
    SeededRandom random = stream(kind, number);
    boolean rare = kind == FaultKind.CRASH_ALL || kind == FaultKind.STAYS_DOWN
        || kind == FaultKind.POWER_FAILURE || kind == FaultKind.OUTAGE;
    boolean atOnce = kind == FaultKind.CRASH_AT_START && number == 1; // hits the first groups
    later(atOnce ? 0 : random.exponential(rare ? 3 * USUAL_GAP : USUAL_GAP), () -> {
      String name = kind.label() + "." + number;
      SimulatedHost host = world.hosts.get(random.nextInt(size()));
      if (options.injects(name) && host.running().isPresent()) {
        injected.add(name);
        world.log(() -> "fault " + name + " at " + host.name());
        if (events.get(kind).test(host, random)) {
          world.counts.add(kind);
        }
      }
      plan(kind, number + 1);
    });
  }

  private void later(long delay, Runnable fault) {
    world.simulator.after(delay, () -> {
      if (!healed) {
        fault.run();
      }
    });
  }

  /** Orders for the master arrive again, perhaps after a deletion or another move. */
  private void repeatOrders(SeededRandom random) {
    world.tap((from, to, message) -> {
      if (message instanceof HostMessage.Call call && call.kind() == HostMessage.Call.Kind.COMMAND
          && !healed && random.chance(0.5)) {
        later(random.exponential(8 * SECOND), () -> to.running().ifPresent(host -> {
          world.counts.add(FaultKind.REPEATED_REQUESTS);
          host.arrived(from.name(), message);
        }));
      }
    });
  }

  private LinkSet oneWay(int host, SeededRandom random) {
    LinkSet links = new LinkSet();
    boolean deaf = random.nextBoolean();
    IntStream.range(0, size()).filter(other -> random.chance(0.7))
        .forEach(other -> links.add(deaf ? other : host, deaf ? host : other));
    return links;
  }

  private void cut(LinkSet links, SeededRandom random) {
    world.links.cut(links);
    later(random.exponential(2 * SECOND), () -> world.links.join(links));
  }

  private static void pause(RunningHost host, SeededRandom random) {
    long nanos = random.nextLong(3 * SECOND);
    host.loop().pause(nanos);
    host.replicas().forEach(replica -> replica.pause(nanos, true));
  }

  /** One replica is stuck, or gets no thread. Sometimes a host restarts meanwhile. */
  private void stick(SimulatedHost host, SeededRandom random) {
    random.shuffled(host.running().orElseThrow().replicas()).stream().findFirst()
        .ifPresent(replica ->
            replica.pause(random.nextLong(2 * SECOND, 8 * SECOND), random.nextBoolean()));
    if (random.nextInt(3) == 0) {
      world.hosts.get(random.nextInt(size())).crash(0);
    }
  }

  private static boolean lose(SimulatedHost host, Runnable loss) {
    boolean may = !host.isSpoiled() && host.mayLose();
    if (may) {
      host.crash();
      loss.run();
    }
    return may;
  }

  private static boolean spoil(SimulatedHost host, SimulatedHost.Content now, Runnable change) {
    return lose(host, () -> {
      host.spoil(now);
      change.run();
    });
  }

  /** Takes a copy now, and puts it back later; half of the time after another start. */
  private boolean copy(SimulatedHost host, SeededRandom random) {
    HostDisk.Image image = host.disk().copy();
    long store = host.disk().store();
    int starts = world.master.startsOf(store);
    boolean joined = host.running().orElseThrow().replicas().stream()
        .anyMatch(replica -> VariantTraits.of(replica.group().variant()).hasMaster());
    boolean sound = !host.isSpoiled();
    if (random.nextBoolean()) {
      later(random.exponential(SECOND), host::crash);
    }
    later(random.exponential(5 * SECOND), () -> {
      SimulatedHost.Content content = joined && world.master.startsOf(store) > starts
          ? SimulatedHost.Content.OUTDATED : SimulatedHost.Content.SPOILED;
      if (sound && host.disk().store() == store
          && spoil(host, content, () -> host.disk().restore(image))) {
        world.log(() -> host.name() + " gets an old copy of its directory");
        world.counts.add(FaultKind.OLD_COPY);
      }
    });
    return false;
  }

  /** Ends all faults, and starts the hosts that are down. */
  void heal() {
    healed = true;
    world.links.heal();
    world.network.heal();
    world.links.calm();
    world.disks.heal();
    for (SimulatedHost host : world.hosts) {
      host.disk().heal();
      host.running().ifPresent(RunningHost::heal);
      host.start();
    }
  }

  Set<FaultKind> on() {
    return Collections.unmodifiableSet(on);
  }

  List<String> injected() {
    return injected;
  }
}
