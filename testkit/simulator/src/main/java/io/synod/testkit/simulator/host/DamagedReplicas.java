package io.synod.testkit.simulator.host;

import io.synod.api.host.GroupStatus;
import io.synod.api.host.Overview;
import io.synod.api.storage.StorageException;
import io.synod.host.HostContext;
import io.synod.host.ReplicaPlan;
import io.synod.host.replica.HostedReplica;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.fault.FaultScheduler;
import io.synod.testkit.simulator.run.Phase;
import io.synod.testkit.simulator.run.operator.Patience;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A host restarts, and cannot start its unloaded replicas any more, as with lost snapshots or a
 * faulty release. Nobody uses their groups. The operator goes on with a rolling restart if
 * {@code may-stop} agrees, and the groups of the next host must then serve. In the end the damage
 * is repaired.
 */
record DamagedReplicas(HostWorld world, FaultScheduler faults) {
  /** A replica that has refused to unload is asked again within this time. */
  private static final long UNLOADING = 45 * EventSimulator.SECOND;

  Phase phase() {
    return Patience.phase(FaultKind.DAMAGED_REPLICA, faults, () -> {
      // A restart would find damage of which no status can know.
      if (world.hosts.stream().noneMatch(SimulatedHost::isSpoiled)) {
        SeededRandom random = world.simulator.stream("damaged replicas");
        world.groups.values().forEach(SimulatedGroup::endInspection);
        time().await(UNLOADING, () -> world.hosts.stream().anyMatch(this::hasUnloaded));
        random.shuffled(world.hosts).stream().filter(this::hasUnloaded).findFirst()
            .ifPresent(host -> strike(host, random));
        world.groups.values().forEach(SimulatedGroup::inspect);
      }
    });
  }

  private boolean hasUnloaded(SimulatedHost host) {
    return host.up() && !unloadedAt(host).isEmpty();
  }

  private Map<Long, SimulatedGroup> unloadedAt(SimulatedHost host) {
    Map<Long, SimulatedGroup> found = new TreeMap<>();
    console().groups().forEach(group -> group.entry().orElseThrow().layout().all().stream()
        .filter(copy -> copy.host().equals(host.id()))
        .filter(copy -> group.unloaded().containsKey(copy.number()))
        .forEach(copy -> found.put(copy.number(), group)));
    return found;
  }

  private void strike(SimulatedHost host, SeededRandom random) {
    faults.happened(FaultKind.DAMAGED_REPLICA);
    time().pass(random.nextLong(2 * EventSimulator.SECOND)); // its records may reach the disk
    Map<Long, SimulatedGroup> hit = unloadedAt(host);
    String fact = host.id() + " has restarted, and cannot start the replicas " + hit.keySet();
    world.log(() -> fact);
    faults.keepDown(host);
    host.disk().damaged().addAll(hit.keySet());
    faults.release(host);
    time().await(random.nextLong(4 * EventSimulator.SECOND),
        () -> host.up() && console().isReady(host));
    List<SimulatedHost> others = random.shuffled(world.hosts).stream()
        .filter(other -> other != host).toList();
    others.stream().filter(next -> console().mayStop(host, next)).findFirst().ifPresent(next -> {
      faults.keepDown(next);
      // The damage alone may stop a group that has nothing to do with that host.
      console().groups().stream()
          .filter(group -> group.entry().orElseThrow().layout().hosts().contains(next.id()))
          .forEach(group -> console().requireService(group, "ToleratesWhatItSays",
              fact + "; it has said that " + next.id() + " may stop", () -> true));
      faults.release(next);
    });
    time().require("DamageIsFound", fact, () -> hit.values().stream().allMatch(group -> console()
        .status(host, group).filter(now -> now.health() != GroupStatus.Health.HEALTHY
            && !now.unchecked().contains(host.id())).isPresent()
        || group.entry().stream().flatMap(entry -> entry.layout().all().stream())
            .noneMatch(copy -> hit.containsKey(copy.number()))),
        () -> "it shows " + console().overview(host).map(Overview::groups));
    faults.keepDown(host);
    host.disk().damaged().clear();
    faults.release(host);
  }

  /** What a host gets when it starts a damaged replica. */
  static HostContext.Running failedStart(ReplicaPlan plan) {
    plan.link().ended(Optional.of(new StorageException("a snapshot is missing")));
    return new HostContext.Running() {
      @Override
      public boolean offer(Consumer<HostedReplica> task, long bytes) {
        return false;
      }

      @Override
      public void post(Consumer<HostedReplica> task) {
        // It has ended.
      }

      @Override
      public boolean isStuck() {
        return false;
      }

      @Override
      public void stop() {
        // It has ended.
      }
    };
  }

  private Patience time() {
    return new Patience(world.simulator, world.findings);
  }

  private HostConsole console() {
    return new HostConsole(world, time());
  }
}
