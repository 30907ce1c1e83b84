package io.synod.testkit.simulator.host;

import io.synod.api.model.NodeId;
import io.synod.api.transport.PeerAddress;
import io.synod.host.ReplicaPlan;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import io.synod.testkit.simulator.world.SimulatedClock;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** One host with all its restarts, and the operator who starts it again, or empties it. */
final class SimulatedHost {
  private static final long USUAL_DOWN = 700 * EventSimulator.MILLI;
  private static final int ZONES = 3;

  private final HostWorld world;
  private final int index;
  private final NodeId name;
  private final HostDisk disk;
  private final SimulatedClock clock;
  private final SeededRandom random;
  /** Since its directory was last replaced. Only these groups can rely on an old copy. */
  private final Set<SimulatedGroup> votedIn = new LinkedHashSet<>();
  private SortedMap<NodeId, PeerAddress> founders;
  private Optional<RunningHost> running = Optional.empty();
  private Content content = Content.SOUND;
  private int starts;

  /** What has happened to the directory. */
  enum Content {
    SOUND,
    /** It is damaged, or is an old copy that may pass for the latest one. */
    SPOILED,
    /** It is an old copy, and the master has recorded a later start. */
    OUTDATED
  }

  SimulatedHost(HostWorld world, int index, SortedMap<NodeId, PeerAddress> founders) {
    this.world = world;
    this.index = index;
    this.name = HostWorld.name(index);
    this.founders = founders;
    this.disk = new HostDisk(world, name.name());
    this.random = world.simulator.stream("host " + name);
    this.clock = new SimulatedClock(world.simulator, random.nextLong(1L << 40));
  }

  /** Does nothing if it runs. */
  void start() {
    if (running.isEmpty()) {
      starts++;
      world.log(() -> name + " starts");
      world.network.restarted(index);
      running = Optional.of(new RunningHost(world, this));
      running.get().boot(world.simulator.stream("host " + name + " start " + starts));
    }
  }

  void crash() {
    crash(random.exponential(USUAL_DOWN));
  }

  /** Loses what is not forced, and starts again after that time. */
  void crash(long down) {
    running.ifPresent(run -> {
      world.log(() -> name + " is down");
      world.crashed();
      run.crash();
      running = Optional.empty();
      disk.crash();
      int last = starts;
      world.simulator.after(down, () -> {
        if (starts == last) {
          start();
        }
      });
    });
  }

  /** The host says that its directory must not be used, so the operator empties it. */
  void refusesToRun(String why) {
    world.log(() -> name + " stops: " + why);
    crash();
    if (!isSpoiled()) {
      world.findings.violated("StopsOnlyForCause",
          "the directory of " + name + " has all that was forced", "it stops: " + why);
    } else if (!votedIn.stream()
        .allMatch(group -> group.toleratesLossOf(disk.replicas().values()))) {
      world.log(() -> "the checks end: groups have come to rely on the old copy of " + name);
      world.findings.loseData();
    }
    empty();
  }

  /** Whether all groups survive the loss of what this host has now. */
  boolean mayLose() {
    return !disk.replicas().isEmpty() && disk.replicas().values().stream()
        .allMatch(stored -> stored.group().toleratesLossOf(disk.replicas().values()));
  }

  /** The host is down, and its directory is about to change. */
  void spoil(Content now) {
    disk.replicas().values().forEach(stored -> stored.group().lost(stored.id()));
    content = now;
    votedIn.clear();
  }

  /** The only founder would found a second cluster, so it is given the names of the others. */
  void empty() {
    world.log(() -> name + " is emptied");
    spoil(Content.SOUND);
    disk.wipe();
    if (founders.keySet().equals(Set.of(name))) {
      founders = new TreeMap<>();
      world.hosts.stream().filter(other -> other != this)
          .forEach(other -> founders.put(other.name, HostWorld.address(other.name)));
    }
  }

  /** Checks a replica that this host is about to start. */
  void starts(ReplicaPlan plan) {
    if (content == Content.OUTDATED && plan.group().shape().mastered()) {
      world.findings.violated("OldHostRefused",
          "the master has recorded a start of " + name + " that its directory lacks",
          "it starts its replica of " + plan.group().id());
    }
    world.master.starts(plan, disk.store());
  }

  void votesIn(SimulatedGroup group) {
    votedIn.add(group);
  }

  boolean isSpoiled() {
    return content != Content.SOUND;
  }

  Optional<RunningHost> running() {
    return running;
  }

  int index() {
    return index;
  }

  NodeId name() {
    return name;
  }

  String zone() {
    return "z" + index % ZONES;
  }

  SortedMap<NodeId, PeerAddress> founders() {
    return founders;
  }

  HostDisk disk() {
    return disk;
  }

  SimulatedClock clock() {
    return clock;
  }
}
