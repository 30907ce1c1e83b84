package io.synod.admin;

import io.netty.channel.EventLoop;
import io.synod.admin.http.EventStream;
import io.synod.api.node.ProcessCounts;
import io.synod.api.node.Traffic;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Looks at the cluster once a second, remembers the last minutes, and sends both to the open
 * dashboards as server-sent events. Everything happens on one event loop.
 */
final class Dashboard {
  private static final int REMEMBERED = 15 * 60;

  private final Supplier<CompletionStage<Moment>> views;
  private final EventStream events;
  private final RecentMeasurements recent;
  private final ProcessCounts counts;
  private final Deque<Map<String, Object>> samples = new ArrayDeque<>();

  /** The {@code sample} is remembered for charts and events; the {@code details} are only sent. */
  record Moment(Map<String, Object> sample, Map<String, Object> details) {}

  Dashboard(Supplier<CompletionStage<Moment>> views, EventStream events, RecentMeasurements recent,
      ProcessCounts counts) {
    this.counts = counts;
    this.views = views;
    this.events = events;
    this.recent = recent;
    events.history(() -> Map.of("samples", samples));
  }

  /** Begins to look at the cluster. */
  void start() {
    events.loop().execute(this::look);
  }

  /** A node that does not answer adds nothing; the page notices the silence. */
  private void look() {
    EventLoop loop = events.loop();
    views.get().whenComplete((view, failure) -> {
      if (!loop.isShuttingDown()) {
        loop.schedule(this::look, 1, TimeUnit.SECONDS);
        loop.execute(() -> Optional.ofNullable(view).ifPresent(this::show));
      }
    });
  }

  private void show(Moment view) {
    Map<String, Object> sample = new LinkedHashMap<>(view.sample());
    sample.put("at", System.currentTimeMillis());
    sample.put("latency", recent.takeLatency());
    sample.put("requests", counts.requests(any -> true));
    sample.put("failures", counts.requests(Traffic.Answer::isFailure));
    samples.add(sample);
    if (samples.size() > REMEMBERED) {
      samples.remove();
    }
    Map<String, Object> state = new LinkedHashMap<>(view.details());
    state.put("sample", sample);
    state.put("warnings", recent.warnings());
    events.send("state", state);
  }
}
