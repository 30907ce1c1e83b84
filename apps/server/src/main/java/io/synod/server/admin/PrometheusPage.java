package io.synod.server.admin;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.synod.server.http.AdminResponse;
import java.nio.charset.StandardCharsets;

/**
 * Metrics in the text format of Prometheus. Thread-safe. The process is measured from the first
 * request on, so that a server starts faster; {@link #close} stops this.
 */
final class PrometheusPage implements AutoCloseable {
  private static final String TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private JvmGcMetrics collections;

  MeterRegistry registry() {
    return registry;
  }

  /** Takes a moment at the first call, so it is not for the thread of callbacks. */
  synchronized void measureProcess() {
    if (collections == null) {
      collections = new JvmGcMetrics();
      collections.bindTo(registry);
      new JvmMemoryMetrics().bindTo(registry);
      new ProcessorMetrics().bindTo(registry);
      new UptimeMetrics().bindTo(registry);
    }
  }

  AdminResponse scrape() {
    return new AdminResponse(
        HttpResponseStatus.OK, TYPE, registry.scrape().getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public synchronized void close() {
    if (collections != null) {
      collections.close();
    }
    registry.close();
  }
}
