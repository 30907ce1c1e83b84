package io.synod.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.synod.api.node.Health;
import io.synod.api.node.NodeResources;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;

/** The gauges that nodes and hosts have alike. The suppliers are asked at each scrape. */
final class HealthGauges {
  private HealthGauges() {}

  static void register(MeterRegistry registry, Supplier<Health> health,
      Supplier<Optional<NodeResources>> resources) {
    Gauge.builder("synod.problem", () -> health.get().isReady() ? 0 : 1)
        .description("1 if /ready reports a problem").register(registry);
    Gauge.builder("synod.warning", () -> health.get().warning().isEmpty() ? 0 : 1)
        .description("1 if /status has a warning").register(registry);
    bytes("synod.data", resources, NodeResources::dataBytes)
        .description("size of the files in the data directory").register(registry);
    bytes("synod.disk.free", resources, NodeResources::freeDiskBytes)
        .description("free space of the data directory's disk").register(registry);
    bytes("synod.disk.reserve", resources, NodeResources::reservedDiskBytes)
        .description("free space below which writes are rejected").register(registry);
    Gauge.builder("synod.certificate.remaining",
        () -> secondsUntil(resources.get().flatMap(NodeResources::certificateEnd)))
        .baseUnit("seconds").description("time until the certificate expires").register(registry);
  }

  private static Gauge.Builder<?> bytes(String name, Supplier<Optional<NodeResources>> resources,
      Function<NodeResources, OptionalLong> value) {
    return Gauge.builder(name, () -> resources.get().map(value).filter(OptionalLong::isPresent)
        .map(known -> (double) known.getAsLong()).orElse(Double.NaN)).baseUnit(BaseUnits.BYTES);
  }

  private static double secondsUntil(Optional<Instant> end) {
    return end.map(at -> (double) Duration.between(Instant.now(), at).toSeconds())
        .orElse(Double.NaN);
  }
}
