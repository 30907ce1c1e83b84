package io.synod.server.admin;

import io.synod.api.node.Node;
import io.synod.api.node.NodeObserver;
import io.synod.metrics.NodeMetrics;
import io.synod.server.http.AdminResponse;
import java.util.concurrent.CompletionStage;

/** The metrics of a node, its process and its files, for Prometheus. Thread-safe. */
public final class ServerMetrics implements AutoCloseable {
  private final PrometheusPage page = new PrometheusPage();
  private final NodeMetrics node = new NodeMetrics(page.registry());
  private final RecentMeasurements recent = new RecentMeasurements();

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
    page.measureProcess();
    return node.update().thenApply(done -> page.scrape());
  }

  @Override
  public void close() {
    page.close();
  }
}
