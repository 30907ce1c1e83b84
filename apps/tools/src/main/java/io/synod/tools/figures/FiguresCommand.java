package io.synod.tools.figures;

import io.synod.server.cli.CommandFailedException;
import io.synod.server.cli.ExitCodes;
import io.synod.server.cli.JsonLine;
import io.synod.server.cli.Progress;
import io.synod.server.cli.Tool;
import io.synod.tools.bench.PhysicalLimits;
import io.synod.tools.cluster.Directories;
import io.synod.tools.cluster.NodeLogs;
import io.synod.tools.cluster.SynodStarter;
import io.synod.tools.load.StolenTime;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code synod figures}. Runs on the command line's thread and blocks it until the measurements
 * end.
 */
@Command(name = "figures", mixinStandardHelpOptions = true, sortOptions = false,
    description = {
      "Repeats the measurements of \"Deconstructing Paxos\" (figures 23 to 27).",
      "The clusters run in this process, over loopback TCP, and force their files, except in the",
      "measurements without forced logs. Messages have 1 KiB. Writes a CSV file and a picture for",
      "each plot, and a README.md that compares the curves with those of the paper.",
      ""},
    footer = {
      "",
      "23: regular and fast Paxos, and who broadcasts; 24: concurrent and consecutive instances;",
      "25: best broadcast rate; 26: with and without forced logs; 27: recovery time.",
      "",
      "Example: synod figures --out figures",
      "         synod figures --out figures --figure 23,26 --processes 3,5 --seconds 5 --json"})
public final class FiguresCommand implements Tool {
  private static final int FEWEST_PROCESSES = 2;
  private static final int MAX_PROCESSES = 10;
  private static final double LEAST_SECONDS = 0.1;
  private static final double MAX_SECONDS = 3_600;
  private static final int MAX_RATE = 1_000_000;
  private static final int MAX_MESSAGES = 1_000_000;

  @Option(names = "--out", paramLabel = "DIR", required = true,
      description = "directory for the results; created if it does not exist")
  private Path out;

  @Option(names = "--figure", paramLabel = "LIST", split = ",",
      description = "figures to measure, from 23 to 27 (default: all)")
  private List<Integer> numbers;

  @Option(names = "--processes", paramLabel = "LIST", split = ",", defaultValue = "3,5,7,10",
      description = "numbers of processes, each 2 to 10 (default: ${DEFAULT-VALUE})")
  private List<Integer> processes;

  @Option(names = "--seconds", paramLabel = "S", defaultValue = "2",
      description = "seconds of load for each point; the load first runs for half of this time to"
          + " warm up (default: ${DEFAULT-VALUE})")
  private double seconds;

  @Option(names = "--rates", paramLabel = "LIST", split = ",",
      defaultValue = "125,250,500,1000,2000,4000,8000,16000",
      description = "broadcasts per second and process for figure 25 (default: ${DEFAULT-VALUE})")
  private List<Integer> rates;

  @Option(names = "--messages", paramLabel = "LIST", split = ",",
      defaultValue = "1000,5000,10000,20000,40000",
      description = "numbers of messages to retrieve for figure 27 (default: ${DEFAULT-VALUE})")
  private List<Integer> messages;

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
    List<Figure> figures = figures();
    check();
    NodeLogs.errorsOnly();
    prepare();
    Path directory = Directories.temporary("--directory", parent, "synod-figures-");
    FigurePlan plan = new FigurePlan(processes, seconds, rates, messages, directory);
    try (Progress progress = Progress.onTerminal(false)) {
      Report report = measure(plan, figures, progress);
      progress.close();
      print(report, report.write(out));
      return ExitCodes.DONE;
    } finally {
      Directories.delete(directory);
    }
  }

  private static Report measure(FigurePlan plan, List<Figure> figures, Progress progress)
      throws IOException, InterruptedException {
    StolenTime start = StolenTime.now();
    PhysicalLimits limits = new PhysicalLimits();
    List<Plot> plots = new ArrayList<>();
    try (ClusterRunner runner = new ClusterRunner(plan, new SynodStarter(), progress)) {
      runner.warmUp();
      for (Figure figure : figures) {
        limits.measure(plan.directory(), FigurePlan.PAYLOAD);
        plots.addAll(figure.measure(runner));
      }
    }
    return new Report(plan, plots, limits, start);
  }

  private List<Figure> figures() {
    if (numbers == null) {
      return Figure.all();
    }
    List<Integer> known = Figure.all().stream().map(Figure::number).toList();
    numbers.stream().filter(number -> !known.contains(number)).findFirst().ifPresent(number -> {
      throw CommandFailedException.usage("--figure " + number + ": available figures: "
          + known.stream().map(String::valueOf).collect(Collectors.joining(", ")));
    });
    return Figure.all().stream().filter(figure -> numbers.contains(figure.number())).toList();
  }

  private void check() {
    processes.forEach(n -> range("--processes", n, FEWEST_PROCESSES, MAX_PROCESSES));
    rates.forEach(n -> range("--rates", n, 1, MAX_RATE));
    messages.forEach(n -> range("--messages", n, 1, MAX_MESSAGES));
    if (!(seconds >= LEAST_SECONDS && seconds <= MAX_SECONDS)) {
      throw CommandFailedException.usage("--seconds " + seconds + ": expected a number from "
          + LEAST_SECONDS + " to " + Math.round(MAX_SECONDS));
    }
  }

  private static void range(String option, int value, int least, int most) {
    if (value < least || value > most) {
      throw CommandFailedException.usage(
          option + " " + value + ": expected a number from " + least + " to " + most);
    }
  }

  /** Checks the output directory before the measurements, so that a mistake does not waste them. */
  private void prepare() {
    Directories.create("--out", out);
    if (!Files.isWritable(out)) {
      throw CommandFailedException.usage("--out " + out + ": the directory is not writable");
    }
  }

  private void print(Report report, List<Path> files) {
    PrintWriter stdout = spec.commandLine().getOut();
    if (json) {
      new JsonLine().put("files", files.stream().map(Path::toString).toList())
          .put("shapes", report.shapes()).print(stdout);
      return;
    }
    report.print(stdout);
    stdout.println("wrote " + files.size() + " files to " + out);
    stdout.flush();
  }
}
