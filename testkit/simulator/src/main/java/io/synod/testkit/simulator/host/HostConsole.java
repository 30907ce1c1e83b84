package io.synod.testkit.simulator.host;

import io.synod.api.host.GroupStatus;
import io.synod.api.host.Overview;
import io.synod.testkit.simulator.run.operator.Patience;
import io.synod.testkit.simulator.workload.Workload;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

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
    return overview(host).stream().flatMap(view -> view.groups().stream())
        .anyMatch(status -> status.info().id().equals(group.id())
            && status.health() == GroupStatus.Health.HEALTHY);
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
      IntStream.range(0, group.entry().orElseThrow().founding().roles().size())
          .forEach(clients::submitThrough);
      return time.await(ANSWERED, () -> clients.acknowledged() > before) || !still.getAsBoolean();
    }, () -> "the group " + group.id() + " applies no command; it runs " + group.variant().name());
  }
}
