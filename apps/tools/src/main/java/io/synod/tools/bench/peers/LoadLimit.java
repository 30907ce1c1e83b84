package io.synod.tools.bench.peers;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.tools.bench.PhysicalLimits;
import io.synod.tools.load.BlockingThreads;
import io.synod.tools.load.Traffic;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** What this machine allows under a load, whichever system it runs. */
enum LoadLimit {
  WAKING("a thread that only completes the futures", "throughput", "commands/s") {
    @Override
    double measure(Load load, Path directory, long millis) throws InterruptedException {
      Outcome done = new Outcome.Applied(InstanceId.NONE, new byte[0]);
      ExecutorService answering = Executors.newSingleThreadExecutor();
      try (Traffic threads = new BlockingThreads(
          command -> CompletableFuture.supplyAsync(() -> done, answering), load.number(),
          load.payload(), Duration.ZERO).begin()) {
        threads.measure(millis); // warms up
        return threads.sample(millis).throughput();
      } finally {
        answering.shutdown();
      }
    }
  },

  REPLICATING("a bare loop that sends, fsyncs and answers", "p50", "p50 µs") {
    @Override
    double measure(Load load, Path directory, long millis) throws IOException {
      PhysicalLimits limits = new PhysicalLimits(Traffic.isTrial(millis));
      limits.measureReplication(directory, load.payload());
      return limits.replicationMicros();
    }
  };

  final String description;
  /** The name of the same figure in the results of a system. */
  final String figure;
  final String unit;

  LoadLimit(String description, String figure, String unit) {
    this.description = description;
    this.figure = figure;
    this.unit = unit;
  }

  /** Blocks for a few times that duration. */
  abstract double measure(Load load, Path directory, long millis)
      throws IOException, InterruptedException;

  static Optional<LoadLimit> of(Load load, boolean durable) {
    if (load.hasRate()) {
      return Optional.empty();
    }
    return load.number() == 1 ? Optional.of(REPLICATING).filter(any -> durable)
        : Optional.of(WAKING).filter(any -> load.kind() == Load.Kind.threads);
  }
}
