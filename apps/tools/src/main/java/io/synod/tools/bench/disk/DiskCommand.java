package io.synod.tools.bench.disk;

import io.synod.commands.cli.Tool;
import io.synod.server.ServerSettings;
import io.synod.server.shards.Shards;
import io.synod.tools.report.Report;
import io.synod.tools.report.Row;
import io.synod.tools.scenario.DirectoryOption;
import io.synod.tools.scenario.NumberOption;
import io.synod.tools.scenario.Run;
import io.synod.tools.scenario.ScenarioRunner;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code synod bench disk}. Blocks until the measurements end. */
@Command(name = "disk", mixinStandardHelpOptions = true, sortOptions = false,
    description = {"Measures three key-value servers with their state on disk.",
      "Each is a process with 256 MB of heap. The load is 1,024 outstanding writes of 128 bytes.",
      ""},
    footer = {"", "Example: synod bench disk --megabytes 500 --seconds 60 --peers"})
public final class DiskCommand implements Tool {
  private static final int MAX = 100_000;

  private enum Part { writes, consumer, state, shards, churn }

  @Option(names = "--only", paramLabel = "LIST", split = ",",
      description = "writes: throughput and pauses; consumer: the change feed; state: restarts"
          + " and a new member; shards: memory and restart of hosts with many shards; churn:"
          + " trends under inserts, deletions and expiry at a constant size (default: all)")
  private List<Part> parts = List.of(Part.values());

  @Mixin
  private final NumberOption seconds = NumberOption.seconds(
      600, "duration of the writes and the churn; the consumer gets a tenth").range(1, MAX);

  @Mixin
  private final NumberOption megabytes = new NumberOption("--megabytes", "MB", 5_000,
      "size of the state; the disk needs seven times as much").range(1, MAX);

  @Mixin
  private final NumberOption shards =
      new NumberOption("--shards", "N", 64, "number of shards of the hosts").range(1, Shards.MAX);

  @Option(names = "--peers",
      description = "also measures the writes with SOFAJRaft and the same state machine")
  private boolean peers;

  @Mixin
  private final DirectoryOption directory = new DirectoryOption();

  @Mixin
  private final ScenarioRunner runner = new ScenarioRunner();

  @Override
  public Integer call() throws Exception {
    return runner.run(directory, this::measure);
  }

  private Report measure(Run run) throws IOException, InterruptedException {
    Optional<JraftWrites> other = peers ? Optional.of(JraftWrites.built()) : Optional.empty();
    Row results = new Row();
    Report report = new Report();
    for (Part part : parts) {
      try (Run own = run.part()) {
        switch (part) {
          case writes -> nodes(own, 0, results).writes(seconds.get());
          case consumer -> new ConsumerRun(nodes(own, 0, results)).measure(seconds.millis() / 10);
          case shards -> new ShardsRun(own, results, new Shards(shards.get()))
              .measure(megabytes.get());
          case churn -> {
            List<Row> rows =
                new ChurnRun(own, own.servers(3, 0, ChurnRun.KEYS, SmallWrites.HEAP_BYTES))
                    .measure(seconds.millis(), results);
            report.put("churn", rows).table(rows).line("");
          }
          default -> nodes(own, 1, results).largeState(megabytes.get());
        }
      }
      if (part == Part.writes && other.isPresent()) {
        try (Run own = run.part()) {
          results.add("writes/s of SOFAJRaft", other.get().measure(own, seconds.get()));
        }
      }
    }
    return report.put("results", results).list(results, "measurement", "result");
  }

  private static DiskRun nodes(Run run, int spare, Row results)
      throws IOException, InterruptedException {
    return new DiskRun(run, run.servers(
        3, spare, Map.of(ServerSettings.KV_STATE.key(), "disk"), SmallWrites.HEAP_BYTES), results);
  }
}
