package io.synod.server.admin;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.synod.api.host.GroupStatus;
import io.synod.api.host.HostInfo;
import io.synod.api.node.NodeResources;
import io.synod.metrics.HealthGauges;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** The overview of a host. No series names a group or another host, so their number is fixed. */
final class OverviewGauges {
  private final MeterRegistry registry;
  /** Set before each scrape. */
  private volatile HostView shown;

  OverviewGauges(MeterRegistry registry, Supplier<NodeResources> resources) {
    this.registry = registry;
    for (GroupStatus.Health health : GroupStatus.Health.values()) {
      gauge("synod.groups", "groups of the cluster",
          view -> view.groups(group -> group.health() == health), "health", HostView.label(health));
    }
    gauge("synod.groups.moving", "groups whose copies are being moved",
        view -> view.groups(group -> group.info().moving()));
    gauge("synod.groups.resting", "groups without work", view -> view.groups(GroupStatus::resting));
    gauge("synod.hosts", "hosts of the cluster", view -> view.hosts(HostInfo::live), "state", "up");
    gauge("synod.hosts", "hosts of the cluster", view -> view.hosts(host -> !host.live()),
        "state", "down");
    gauge("synod.hosts.draining", "hosts that are drained", view -> view.hosts(HostInfo::draining));
    gauge("synod.host.copies", "replicas at this host", HostView::ownCopies);
    gauge("synod.host.leading", "groups that this host leads", HostView::ownLeaders);
    gauge("synod.leading", "1 if this host leads a group", view -> Math.min(1, view.ownLeaders()));
    gauge("synod.leader.known", "0 if this host knows a working leader of no group",
        view -> view.all().anyMatch(group -> group.leader().isPresent()
            && group.health() != GroupStatus.Health.UNAVAILABLE) ? 1 : 0);
    gauge("synod.master.available", "1 if enough copies of the master run",
        view -> view.hasMaster() ? 1 : 0);
    HealthGauges.register(registry, () -> shown.health(), () -> Optional.of(resources.get()));
  }

  private void gauge(
      String name, String meaning, ToDoubleFunction<HostView> value, String... labels) {
    Gauge.builder(name, () -> value.applyAsDouble(shown)).description(meaning).tags(labels)
        .register(registry);
  }

  void show(HostView view) {
    shown = view;
  }
}
