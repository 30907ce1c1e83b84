package io.synod.server.admin;

import io.micrometer.core.instrument.Gauge;
import io.synod.api.host.GroupStatus;
import io.synod.api.host.HostInfo;
import io.synod.server.http.AdminResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletionStage;
import java.util.function.ToDoubleFunction;

/** The metrics of a host. No series names a group or another host, so their number is fixed. */
final class HostMetrics implements AutoCloseable {
  private final PrometheusPage page = new PrometheusPage();
  private final RecentOverview recent;
  /** Set before each scrape. */
  private volatile HostView shown;

  HostMetrics(RecentOverview recent) {
    this.recent = recent;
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
    gauge("synod.master.available", "1 if enough copies of the master run",
        view -> view.hasMaster() ? 1 : 0);
    gauge("synod.problem", "1 if /status has a problem", view -> view.problem().stream().count());
    gauge("synod.warning", "1 if /status has a warning", view -> view.warning().stream().count());
    gauge("synod.disk.free.bytes", "free space of the host's disk", HostView::diskFree);
    gauge("synod.certificate.remaining.seconds", "time until the host's certificate ends",
        view -> view.certificateEnd()
            .map(end -> (double) Duration.between(Instant.now(), end).toSeconds())
            .orElse(Double.NaN));
  }

  private void gauge(
      String name, String meaning, ToDoubleFunction<HostView> value, String... labels) {
    Gauge.builder(name, () -> value.applyAsDouble(shown)).description(meaning).tags(labels)
        .register(page.registry());
  }

  CompletionStage<AdminResponse> page() {
    page.measureProcess();
    return recent.get().thenApply(view -> {
      shown = view;
      return page.scrape();
    });
  }

  @Override
  public void close() {
    page.close();
  }
}
