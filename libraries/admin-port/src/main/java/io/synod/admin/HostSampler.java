package io.synod.admin;

import io.synod.admin.http.EventStream;
import io.synod.api.host.Host;
import io.synod.api.host.HostInfo;
import io.synod.api.node.ProcessCounts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * What the dashboard remembers of a host. An overview costs every host time for every group, so
 * while all is well, this uses the last one that a page, a probe or Prometheus has asked for.
 */
record HostSampler(
    Host host, ProcessCounts counts, RecentOverview overviews, RecentMeasurements recent) {
  void start(EventStream events) {
    new Dashboard(() -> CompletableFuture.completedFuture(moment()), events, recent, counts)
        .start();
  }

  private Dashboard.Moment moment() {
    List<HostInfo> hosts = host.hosts();
    Map<String, Object> sample = new LinkedHashMap<>();
    sample.put("commands", counts.sum(ProcessCounts.Sum.COMMANDS));
    sample.put("waiting", counts.sum(ProcessCounts.Sum.WAITING));
    sample.put("machinesBehind", counts.sum(ProcessCounts.Sum.MACHINES_BEHIND));
    sample.put("leaderChanges", recent.leaderChanges());
    sample.put("members", hosts.stream().map(each -> each.name().name()).toList());
    sample.put("troubles", hosts.stream().filter(each -> !each.isReady())
        .collect(Collectors.toMap(
            each -> each.name().name(), each -> each.live() ? "unready" : "silent")));
    overviews.ifRecent().ifPresent(view -> {
      sample.put("problem", view.health().problem().orElse(null));
      sample.put("groups", view.groupsByHealth());
    });
    overviews.followTrouble(hosts.stream().anyMatch(each -> !each.isReady()));
    return new Dashboard.Moment(sample, Map.of());
  }
}
