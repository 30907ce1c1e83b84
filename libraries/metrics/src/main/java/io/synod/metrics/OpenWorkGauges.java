package io.synod.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.synod.api.node.OpenWork;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The gauges for transactions, leases and consumers. The supplier is asked at each scrape. */
record OpenWorkGauges(MeterRegistry registry, Supplier<Optional<OpenWork>> work) {
  void register() {
    gauge("synod.transactions.open", OpenWork::transactions)
        .description("transactions that hold locks").register(registry);
    gauge("synod.transactions.oldest", open -> open.oldestTransactionMillis() / 1e3)
        .baseUnit("seconds").description("age of the oldest lock").register(registry);
    gauge("synod.leases", OpenWork::leases)
        .description("leases that are held or asked for").register(registry);
    gauge("synod.consumers.waiting", OpenWork::consumers)
        .description("reads of the change feed that wait here").register(registry);
    gauge("synod.consumers.lag", OpenWork::consumerLag)
        .description("instances that the slowest consumer was behind in the last minute")
        .register(registry);
  }

  private Gauge.Builder<?> gauge(String name, Function<OpenWork, Number> value) {
    return Gauge.builder(name, () -> work.get().map(value).orElse(Double.NaN));
  }
}
