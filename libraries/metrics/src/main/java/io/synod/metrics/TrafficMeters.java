package io.synod.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.synod.api.node.ProcessCounts;
import io.synod.api.node.Traffic;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The meters for requests. All exist from the start, so that a rate shows the first error. */
final class TrafficMeters {
  private static final String VIA = "via";

  private TrafficMeters() {}

  static void register(MeterRegistry registry, ProcessCounts counts) {
    for (ProcessCounts.Via way : ProcessCounts.Via.values()) {
      Traffic traffic = counts.via(way);
      counter("synod.requests", traffic, any -> true).tag(VIA, label(way))
          .description("requests that have ended, in any way").register(registry);
      counter("synod.redirections", traffic, Traffic.Answer.REDIRECTED::equals).tag(VIA, label(way))
          .description("requests that were referred to another process").register(registry);
      Stream.of(Traffic.Answer.values()).filter(Traffic.Answer::isError).forEach(kind ->
          counter("synod.request.errors", traffic, kind::equals)
              .tags(VIA, label(way), "kind", label(kind))
              .description("requests that have ended with an error").register(registry));
      if (way != ProcessCounts.Via.LOCAL) {
        Gauge.builder("synod.connections", traffic::connections).tag(VIA, label(way))
            .description("open connections of clients").register(registry);
      }
    }
  }

  private static FunctionCounter.Builder<Traffic> counter(
      String name, Traffic traffic, Predicate<Traffic.Answer> which) {
    return FunctionCounter.builder(name, traffic, counted -> (double) counted.total(which));
  }

  private static String label(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
