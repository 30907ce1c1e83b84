package io.synod.tools.bench.commit;

import io.synod.server.cli.ExitCodes;
import io.synod.server.cli.JsonLine;
import io.synod.server.cli.Table;
import io.synod.tools.cluster.Directories;
import io.synod.tools.cluster.NodeLogs;
import io.synod.tools.report.Numbers;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code synod bench commit}. Blocks the command line's thread until the measurements end. */
@Command(name = "commit", mixinStandardHelpOptions = true, sortOptions = false,
    description = {
      "Compares a transaction over two groups with one command.",
      "Measures their latency, and the transactions a second, on three hosts in this process.",
      ""},
    footer = {"", "Example: synod bench commit --seconds 20"})
public final class CommitCommand implements Callable<Integer> {
  @Option(names = "--seconds", paramLabel = "S", defaultValue = "10",
      description = "seconds of the warm-up and of each measurement (default: ${DEFAULT-VALUE})")
  private int seconds;

  @Option(names = "--json", description = "prints one JSON object as the last line")
  private boolean json;

  @Spec
  private CommandSpec spec;

  @Override
  public Integer call() throws Exception {
    if (seconds < 1) {
      throw new ParameterException(spec.commandLine(), "--seconds is at least 1, not " + seconds);
    }
    NodeLogs.errorsOnly();
    Path directory = Directories.temporary("synod-commit-");
    try (Banks banks = new Banks()) {
      banks.start(directory);
      CommitRun run = new CommitRun(banks, seconds);
      run.throughput();
      double rate = run.throughput();
      print(run.latencies(), rate, run.failed());
    } finally {
      Directories.delete(directory);
    }
    return ExitCodes.DONE;
  }

  private void print(CommitRun.Latencies micros, double rate, long failed) {
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      new JsonLine().put("commandMicros", micros.command()).put("outcomeMicros", micros.outcome())
          .put("pairMicros", micros.pair())
          .put("followingMicros", micros.following()).put("unlockedMicros", micros.unlocked())
          .put("transactionsPerSecond", Math.round(rate)).put("notCommitted", failed).print(out);
      return;
    }
    Table table = new Table("median latency", "microseconds", "times one command");
    BiConsumer<String, Double> row = (what, value) ->
        table.row(what, Numbers.whole(value), Numbers.text(value / micros.command(), 2));
    row.accept("one command", micros.command());
    row.accept("one command in each group, not atomic", micros.pair());
    row.accept("transaction, until its outcome", micros.outcome());
    row.accept("the same, right after another one", micros.following());
    row.accept("transaction, until its locks end", micros.unlocked());
    table.print(out);
    out.println(Numbers.whole(rate) + " transactions a second with " + CommitRun.OUTSTANDING
        + " outstanding; " + failed + " not committed in the whole run");
    out.flush();
  }
}
