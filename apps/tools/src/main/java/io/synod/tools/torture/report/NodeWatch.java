package io.synod.tools.torture.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.cluster.Usage;
import io.synod.tools.workload.LoadMeter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Asks every node for its status regularly, and adds each second of the run to the timeline. */
public final class NodeWatch implements AutoCloseable {
  private static final long ASK_MILLIS = 500;

  private final TortureCluster cluster;
  private final Timeline timeline;
  private final LoadMeter meter;
  private final ScheduledExecutorService threads;
  private final AtomicReferenceArray<JsonNode> latest;
  private String members = "";

  public NodeWatch(TortureCluster cluster, Timeline timeline, LoadMeter meter) {
    this.cluster = cluster;
    this.timeline = timeline;
    this.meter = meter;
    this.latest = new AtomicReferenceArray<>(cluster.size());
    this.threads = Executors.newScheduledThreadPool(cluster.size() + 1, task -> {
      Thread thread = new Thread(task, "torture-watch");
      thread.setDaemon(true);
      return thread;
    });
    for (int i = 0; i < cluster.size(); i++) {
      int node = i;
      threads.scheduleWithFixedDelay(
          () -> latest.set(node, cluster.status(node).orElse(null)),
          0, ASK_MILLIS, TimeUnit.MILLISECONDS);
    }
    threads.scheduleAtFixedRate(this::second, 1, 1, TimeUnit.SECONDS);
  }

  private List<JsonNode> statuses() {
    List<JsonNode> statuses = new ArrayList<>();
    for (int i = 0; i < latest.length(); i++) {
      if (latest.get(i) != null) {
        statuses.add(latest.get(i));
      }
    }
    return statuses;
  }

  private void second() {
    statuses().stream().max((a, b) -> Long.compare(a.path("era").asLong(), b.path("era").asLong()))
        .ifPresent(status -> members = TortureCluster.members(status).stream().sorted()
            .map(TortureCluster::id).collect(Collectors.joining(" ")));
    timeline.second(new Timeline.Second(timeline.now(), meter.next(),
        leader().map(TortureCluster::id).orElse(null), members, usage()));
  }

  private Map<String, Usage> usage() {
    Map<String, Usage> all = new TreeMap<>();
    for (int i = 0; i < latest.length(); i++) {
      String id = TortureCluster.id(i);
      cluster.usage(i).ifPresent(usage -> all.put(id, usage));
    }
    return all;
  }

  /** The node that says that it leads, in the newest era if there are several. */
  public Optional<Integer> leader() {
    return IntStream.range(0, latest.length()).boxed()
        .filter(i -> latest.get(i) != null && latest.get(i).path("leading").asBoolean())
        .max((a, b) -> Long.compare(latest.get(a).path("era").asLong(),
            latest.get(b).path("era").asLong()));
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
