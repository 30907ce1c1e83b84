package io.synod.admin;

import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.synod.admin.http.AdminResponse;
import io.synod.api.host.GroupId;
import io.synod.api.host.Host;
import io.synod.api.node.Health;
import io.synod.api.node.Node;
import io.synod.api.node.NodeObserver;
import io.synod.metrics.HostMetrics;
import io.synod.metrics.NodeMetrics;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The metrics of a node or a host, and of its process, for Prometheus. Thread-safe. */
public final class ServerMetrics implements AutoCloseable {
  private static final String TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final RecentMeasurements recent = new RecentMeasurements();
  /** Makes the gauges current. Set once, before the port listens. */
  private volatile Supplier<CompletionStage<?>> update;
  /** Only one of the two is made. */
  private NodeMetrics ofNode;
  private HostMetrics ofHost;
  private JvmGcMetrics collections;

  /** Receives the measurements of a single node. */
  public synchronized NodeMetrics observer() {
    if (ofNode == null) {
      ofNode = new NodeMetrics(registry);
    }
    return ofNode;
  }

  /** Receives the measurements of the replicas of a host. */
  public synchronized HostMetrics hostObserver() {
    if (ofHost == null) {
      ofHost = new HostMetrics(registry);
    }
    return ofHost;
  }

  /** Receives the node's measurements for the dashboard. */
  public NodeObserver dashboard() {
    return recent;
  }

  /** The same for the replica of that group at a host. */
  public NodeObserver dashboardOf(GroupId group) {
    return recent.of(group);
  }

  /** What the dashboard shows of the measurements. */
  RecentMeasurements recent() {
    return recent;
  }

  /** Adds the state of a node that has started. */
  void watch(Node started, Supplier<Health> ports) {
    observer().watch(started, ports);
    update = () -> Answers.soon(observer().update());
  }

  /** Adds the state of a host that has started. */
  void watch(Host started, RecentOverview views, Supplier<Health> surroundings) {
    hostObserver().watch(started, surroundings);
    update = () -> hostObserver().update(views.get().thenApply(HostView::overview));
  }

  /** The current values, in the text format of Prometheus. */
  CompletionStage<AdminResponse> page() {
    measureProcess();
    return update.get().thenApply(done -> new AdminResponse(
        HttpResponseStatus.OK, TYPE, registry.scrape().getBytes(StandardCharsets.UTF_8)));
  }

  /** From the first request on, so that a server starts faster. */
  private synchronized void measureProcess() {
    if (collections == null) {
      collections = new JvmGcMetrics();
      collections.bindTo(registry);
      new JvmMemoryMetrics().bindTo(registry);
      new ProcessorMetrics().bindTo(registry);
      new UptimeMetrics().bindTo(registry);
    }
  }

  @Override
  public synchronized void close() {
    if (collections != null) {
      collections.close();
    }
    registry.close();
  }
}
