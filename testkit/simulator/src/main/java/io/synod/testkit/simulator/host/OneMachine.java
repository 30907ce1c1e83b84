package io.synod.testkit.simulator.host;

import io.synod.host.ReplicaPlan;
import io.synod.testkit.simulator.machine.CheckedStateMachine;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks that a host never runs two state machines of one group, not even of a deleted one. */
final class OneMachine {
  private final HostWorld world;
  /** The replicas that ran on when their host made another machine, with their state then. */
  private final Map<RunningReplica, Long> replaced = new LinkedHashMap<>();

  OneMachine(HostWorld world) {
    this.world = world;
  }

  /** The host makes a machine for that plan, while these replicas run. */
  void starts(ReplicaPlan plan, List<RunningReplica> running) {
    running.stream().filter(old -> old.plan().group().id().name().equals(plan.group().id().name()))
        .forEach(old -> old.machine().ifPresent(its -> replaced.putIfAbsent(old, its.count())));
  }

  /** After each step of the host. */
  void check() {
    if (replaced.isEmpty()) {
      return; // tests measure what a command allocates
    }
    replaced.entrySet().removeIf(old -> {
      boolean hasRun = old.getKey().machine().map(CheckedStateMachine::count)
          .filter(old.getValue()::equals).isEmpty();
      if (hasRun) {
        world.findings.violated("OneMachinePerGroup", "a host has made a new state machine in the"
            + " place of that of " + old.getKey(), "the old one has changed since");
      }
      return hasRun || !old.getKey().loop().runs();
    });
  }
}
