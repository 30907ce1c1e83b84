package io.synod.tools.bench.disk;

import io.synod.server.ServerSettings;
import io.synod.server.cli.CommandFailedException;
import io.synod.server.cli.ExitCodes;
import io.synod.server.cli.JsonLine;
import io.synod.server.cli.Progress;
import io.synod.server.cli.Table;
import io.synod.server.cli.Tool;
import io.synod.tools.cluster.Directories;
import io.synod.tools.cluster.NodeLogs;
import io.synod.tools.cluster.ServerCluster;
import io.synod.tools.load.StolenTime;
import io.synod.tools.report.Numbers;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code synod bench disk}. Blocks until the measurements end. */
@Command(name = "disk", mixinStandardHelpOptions = true, sortOptions = false,
    description = {"Measures three key-value servers with their state on disk.",
      "Each is a process with 256 MB of heap. The load is 1,024 outstanding writes of 128 bytes.",
      ""},
    footer = {"", "Example: synod bench disk --megabytes 500 --seconds 60 --peers"})
public final class DiskCommand implements Tool {
  private static final int MAX = 100_000;

  private enum Part { writes, consumer, state }

  @Option(names = "--only", paramLabel = "LIST", split = ",",
      description = "writes: throughput and pauses; consumer: following the log; state: restarts"
          + " and a new member (default: all)")
  private List<Part> parts = List.of(Part.values());

  @Option(names = "--seconds", paramLabel = "S", defaultValue = "600",
      description = "duration of the writes; the consumer gets a tenth (default: ${DEFAULT-VALUE})")
  private int seconds;

  @Option(names = "--megabytes", paramLabel = "MB", defaultValue = "5000",
      description = "size of the state; the disk needs six times as much"
          + " (default: ${DEFAULT-VALUE})")
  private int megabytes;

  @Option(names = "--peers",
      description = "also measures the writes with SOFAJRaft and the same state machine")
  private boolean peers;

  @Option(names = "--directory", paramLabel = "DIR",
      description = "where the nodes keep their files; they are deleted at the end (default: the"
          + " system's temporary directory)")
  private Path parent;

  @Option(names = "--json", description = "prints one JSON object as the last line")
  private boolean json;

  @Spec
  private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (Math.min(seconds, megabytes) < 1 || Math.max(seconds, megabytes) > MAX) {
      throw CommandFailedException.usage(
          "--seconds and --megabytes: expected a number from 1 to " + MAX);
    }
    NodeLogs.errorsOnly();
    Optional<JraftWrites> other = peers ? Optional.of(JraftWrites.built()) : Optional.empty();
    Map<String, Double> results = new LinkedHashMap<>();
    StolenTime start = StolenTime.now();
    for (Part part : parts) {
      Path directory = Directories.temporary("--directory", parent, "synod-bench-");
      try (Progress progress = Progress.onTerminal(false)) {
        measure(part, directory, progress, results);
        if (part == Part.writes && other.isPresent()) {
          progress.show("writing to SOFAJRaft for " + seconds + " s");
          results.put("writes/s of SOFAJRaft", other.get().measure(directory, seconds));
        }
      } finally {
        Directories.delete(directory);
      }
    }
    print(results, start);
    return ExitCodes.DONE;
  }

  private void measure(Part part, Path directory, Progress progress, Map<String, Double> results)
      throws IOException, InterruptedException {
    progress.show("starting the servers");
    try (SmallWrites writes = new SmallWrites();
        ServerCluster cluster = ServerCluster.start(3, part == Part.state ? 1 : 0, directory,
            Map.of(ServerSettings.KV_STATE.key(), "disk"), SmallWrites.HEAP_BYTES)) {
      DiskRun run = new DiskRun(cluster, writes, progress, results);
      switch (part) {
        case writes -> run.writes(seconds);
        case consumer -> new ConsumerRun(run).measure(seconds * 100L);
        default -> run.largeState(megabytes);
      }
    }
  }

  private void print(Map<String, Double> results, StolenTime start) {
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      new JsonLine().put("results", results).print(out);
      return;
    }
    Table table = new Table("measurement", "result");
    results.forEach((name, value) -> table.row(name, Numbers.text(value, value < 10 ? 2 : 0)));
    table.print(out);
    out.println(StolenTime.now().describeSince(start));
  }
}
