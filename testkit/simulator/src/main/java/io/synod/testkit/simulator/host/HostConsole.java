package io.synod.testkit.simulator.host;

import io.synod.api.host.GroupStatus;
import io.synod.api.host.Overview;
import io.synod.testkit.simulator.run.operator.Patience;
import io.synod.testkit.simulator.workload.LocalSubmitter;
import io.synod.testkit.simulator.workload.Workload;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** How an operator sees hosts: by the overview, from which {@code /ready} is answered. */
record HostConsole(HostWorld world, Patience time) {
  private static final long ANSWERED = 200 * EventSimulator.MILLI;
  private static final long OVERVIEW = 10 * EventSimulator.SECOND;

  /** Empty if that host is down, or does not answer. */
  Optional<Overview> overview(SimulatedHost host) {
    List<Overview> answer = new ArrayList<>();
    host.running().ifPresent(running -> running.ask(core -> core.overview(answer::add)));
    time.await(OVERVIEW, () -> !answer.isEmpty() || !host.up());
    return answer.stream().findFirst();
  }

  boolean isReady(SimulatedHost host) {
    return overview(host).filter(view -> view.health().isReady()).isPresent();
  }

  void awaitReady(SimulatedHost host, String after) {
    time.require("ManualWorks", after, () -> isReady(host),
        () -> host.id() + " reports " + overview(host).map(Overview::problems).orElse(List.of()));
  }

  boolean mayStop(SimulatedHost asked, SimulatedHost host) {
    return overview(asked)
        .filter(view -> view.hosts().stream().anyMatch(known -> known.name().equals(host.id())))
        .filter(view -> view.needing(host.id()).isEmpty()).isPresent();
  }

  boolean showsHealthy(SimulatedHost host, SimulatedGroup group) {
    return status(host, group).filter(now -> now.health() == GroupStatus.Health.HEALTHY)
        .isPresent();
  }

  /** Whether that host says that the group serves, perhaps with fewer replicas than it should. */
  private boolean showsAvailable(SimulatedHost host, SimulatedGroup group) {
    return status(host, group).filter(now -> now.health() != GroupStatus.Health.UNAVAILABLE)
        .isPresent();
  }

  Optional<GroupStatus> status(SimulatedHost host, SimulatedGroup group) {
    return overview(host).stream().flatMap(view -> view.groups().stream())
        .filter(status -> status.info().id().equals(group.id())).findFirst();
  }

  /** While faults are steady, a group serves if and only if that host says so. */
  void requireTrueStatus(SimulatedHost asked, SimulatedGroup group) {
    requireService(group, "ReadyServes", asked.id() + " shows a group as available",
        () -> showsAvailable(asked, group));
    time.require("ServingHasQuorum", "the group " + group.id() + " applies commands",
        () -> status(asked, group).filter(now -> now.health() == GroupStatus.Health.UNAVAILABLE
            || now.tolerates().orElse(0) < 0).isEmpty() || !applies(group, EventSimulator.SECOND),
        () -> asked.id() + " still shows " + status(asked, group));
  }

  private boolean applies(SimulatedGroup group, long nanos) {
    Workload clients = group.workload().orElseThrow();
    long before = clients.acknowledged();
    submit(group);
    return time.await(nanos, () -> clients.acknowledged() > before);
  }

  private static void submit(SimulatedGroup group) {
    group.submitters().forEach(LocalSubmitter::submitNow);
  }

  /** The groups with clients. */
  List<SimulatedGroup> groups() {
    return world.groups.values().stream()
        .filter(group -> group.workload().isPresent() && group.entry().isPresent()).toList();
  }

  /** Requires that the group applies a command, unless the status takes its word back. */
  void requireService(SimulatedGroup group, String property, String fact, BooleanSupplier still) {
    Workload clients = group.workload().orElseThrow();
    long before = clients.acknowledged();
    time.require(property, fact, () -> {
      submit(group);
      return time.await(ANSWERED, () -> clients.acknowledged() > before) || !still.getAsBoolean();
    }, () -> "the group " + group.id() + " applies no command; it runs " + group.variant().name());
  }
}
