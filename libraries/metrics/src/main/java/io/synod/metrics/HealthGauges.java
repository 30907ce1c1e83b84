package io.synod.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.synod.api.node.Health;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** The gauges that nodes and hosts have alike. The suppliers are asked at each scrape. */
public final class HealthGauges {
  private HealthGauges() {}

  public static void register(MeterRegistry registry, Supplier<Health> health,
      Supplier<Number> freeDiskBytes, Supplier<Optional<Instant>> certificateEnd) {
    Gauge.builder("synod.problem", () -> health.get().isReady() ? 0 : 1)
        .description("1 if /ready reports a problem").register(registry);
    Gauge.builder("synod.warning", () -> health.get().warning().isEmpty() ? 0 : 1)
        .description("1 if /status has a warning").register(registry);
    Gauge.builder("synod.disk.free", freeDiskBytes).baseUnit(BaseUnits.BYTES)
        .description("free space of the data directory's disk").register(registry);
    Gauge.builder("synod.certificate.remaining", () -> secondsUntil(certificateEnd.get()))
        .baseUnit("seconds").description("time until the certificate ends").register(registry);
  }

  private static double secondsUntil(Optional<Instant> end) {
    return end.map(at -> (double) Duration.between(Instant.now(), at).toSeconds())
        .orElse(Double.NaN);
  }
}
