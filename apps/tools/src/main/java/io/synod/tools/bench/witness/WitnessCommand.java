package io.synod.tools.bench.witness;

import io.synod.server.cli.ExitCodes;
import io.synod.server.cli.JsonLine;
import io.synod.server.cli.Progress;
import io.synod.server.cli.Table;
import io.synod.tools.cluster.Directories;
import io.synod.tools.cluster.NodeLogs;
import io.synod.tools.report.Numbers;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code synod bench witness}. Blocks the command line's thread until the measurements end. */
@Command(name = "witness", mixinStandardHelpOptions = true, sortOptions = false,
    description = {
      "Compares two nodes and a bucket with three ordinary members, in turn.",
      "Measures the throughput, and the time until new commands are applied after a node was"
          + " killed.",
      ""},
    footer = {"", "Example: synod bench witness --delay 50 --rounds 5"})
public final class WitnessCommand implements Callable<Integer> {
  @Option(names = "--delay", paramLabel = "MS", defaultValue = "50",
      description = "milliseconds that the bucket needs for each answer (default:"
          + " ${DEFAULT-VALUE})")
  private int delay;

  @Option(names = "--seconds", paramLabel = "S", defaultValue = "5",
      description = "seconds of each measurement of throughput (default: ${DEFAULT-VALUE})")
  private int seconds;

  @Option(names = "--rounds", paramLabel = "R", defaultValue = "3",
      description = "number of measurements; the result is the median (default: ${DEFAULT-VALUE})")
  private int rounds;

  @Option(names = "--json", description = "prints one JSON object as the last line")
  private boolean json;

  @Spec
  private CommandSpec spec;

  @Override
  public Integer call() throws Exception {
    NodeLogs.errorsOnly();
    Path directory = Directories.temporary("synod-witness-");
    Map<String, List<Long>> ordinary = new LinkedHashMap<>();
    Map<String, List<Long>> witness = new LinkedHashMap<>();
    try (Progress progress = Progress.onTerminal(false)) {
      for (int round = 1; round <= rounds; round++) {
        progress.show("round " + round + ": three ordinary members");
        new Measurement(directory, seconds, delay, false).run(ordinary);
        progress.show("round " + round + ": two nodes and a bucket");
        new Measurement(directory, seconds, delay, true).run(witness);
      }
    } finally {
      Directories.delete(directory);
    }
    print(medians(ordinary), medians(witness));
    return ExitCodes.DONE;
  }

  private void print(Map<String, Long> ordinary, Map<String, Long> witness) {
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      new JsonLine().put("delayMillis", delay).put("threeMembers", ordinary)
          .put("twoAndBucket", witness).print(out);
      return;
    }
    Table table = new Table(
        "median of " + rounds, "three members", "two and a bucket of " + delay + " ms");
    ordinary.forEach(
        (what, median) -> table.row(what, Numbers.whole(median), Numbers.whole(witness.get(what))));
    table.print(out);
    out.flush();
  }

  private static Map<String, Long> medians(Map<String, List<Long>> all) {
    Map<String, Long> medians = new LinkedHashMap<>();
    all.forEach((what, values) -> medians.put(what, Math.round(Numbers.median(values))));
    return medians;
  }
}
