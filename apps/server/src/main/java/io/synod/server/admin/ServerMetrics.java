package io.synod.server.admin;

import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.synod.api.node.Node;
import io.synod.api.node.NodeObserver;
import io.synod.metrics.NodeMetrics;
import io.synod.server.http.AdminResponse;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionStage;

/**
 * The metrics of a node, its process and its files, for Prometheus. Thread-safe. The process is
 * measured from the first request on, so that a node starts faster; {@link #close} stops this.
 */
public final class ServerMetrics implements AutoCloseable {
  private static final String TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final NodeMetrics node = new NodeMetrics(registry);
  private final RecentMeasurements recent = new RecentMeasurements();
  private JvmGcMetrics collections;

  private synchronized void measureProcess() {
    if (collections == null) {
      collections = new JvmGcMetrics();
      collections.bindTo(registry);
      new JvmMemoryMetrics().bindTo(registry);
      new ProcessorMetrics().bindTo(registry);
      new UptimeMetrics().bindTo(registry);
    }
  }

  /** Receives the node's measurements for Prometheus. */
  public NodeObserver observer() {
    return node;
  }

  /** Receives the node's measurements for the dashboard. */
  public NodeObserver dashboard() {
    return recent;
  }

  /** What the dashboard shows of the measurements. */
  RecentMeasurements recent() {
    return recent;
  }

  /** Adds the state of the node, which has started. */
  void watch(Node started) {
    node.watch(started);
  }

  /** The current values, in the text format of Prometheus. */
  CompletionStage<AdminResponse> page() {
    measureProcess();
    return node.update().thenApply(done -> new AdminResponse(
        HttpResponseStatus.OK, TYPE, registry.scrape().getBytes(StandardCharsets.UTF_8)));
  }

  @Override
  public synchronized void close() {
    if (collections != null) {
      collections.close();
    }
    registry.close();
  }
}
