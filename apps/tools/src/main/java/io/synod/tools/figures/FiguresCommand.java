package io.synod.tools.figures;

import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.Tool;
import io.synod.tools.bench.PhysicalLimits;
import io.synod.tools.cluster.Directories;
import io.synod.tools.load.StolenTime;
import io.synod.tools.report.Report;
import io.synod.tools.report.Row;
import io.synod.tools.scenario.DirectoryOption;
import io.synod.tools.scenario.NumberOption;
import io.synod.tools.scenario.Run;
import io.synod.tools.scenario.ScenarioRunner;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code synod figures}. Runs on the command line's thread and blocks it until the measurements
 * end.
 */
@Command(name = "figures", mixinStandardHelpOptions = true, sortOptions = false,
    description = {
      "Repeats the measurements of \"Deconstructing Paxos\" (figures 23 to 27).",
      "The clusters run in this process, over loopback TCP, and fsync their files, except in the",
      "measurements without forced logs, as the paper calls fsyncs. Messages have 1 KiB. Writes a",
      "CSV file and a picture for each plot, and a README.md that compares the curves with those",
      "of the paper.",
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

  @Mixin
  private final NumberOption seconds = NumberOption.seconds(2, "seconds of load for each point; the"
      + " load first runs for half of this time to warm up").fractionsFrom(LEAST_SECONDS);

  @Option(names = "--rates", paramLabel = "LIST", split = ",",
      defaultValue = "125,250,500,1000,2000,4000,8000,16000",
      description = "broadcasts per second and process for figure 25 (default: ${DEFAULT-VALUE})")
  private List<Integer> rates;

  @Option(names = "--messages", paramLabel = "LIST", split = ",",
      defaultValue = "1000,5000,10000,20000,40000",
      description = "numbers of messages to retrieve for figure 27 (default: ${DEFAULT-VALUE})")
  private List<Integer> messages;

  @Mixin
  private final DirectoryOption directory = new DirectoryOption();

  @Mixin
  private final ScenarioRunner runner = new ScenarioRunner();

  @Override
  public Integer call() throws Exception {
    List<Figure> figures = figures();
    check();
    prepare();
    return runner.run(directory, run -> measure(run, figures));
  }

  private Report measure(Run run, List<Figure> figures) throws IOException, InterruptedException {
    StolenTime start = StolenTime.now();
    PhysicalLimits limits = new PhysicalLimits(false);
    ClusterRunner clusters =
        new ClusterRunner(run, new FigurePlan(processes, seconds.withFraction(), rates, messages));
    clusters.warmUp();
    List<Plot> plots = new ArrayList<>();
    for (Figure figure : figures) {
      limits.measure(run.directory(), FigurePlan.PAYLOAD);
      plots.addAll(figure.measure(clusters));
    }
    Report report = new Report();
    List<Path> files = new ArrayList<>();
    Row shapes = new Row();
    for (Plot plot : plots) {
      files.addAll(plot.addTo(report, out));
      shapes.put(plot.id(), plot.shape());
    }
    files.add(writeIndex(plots, conditions(limits) + " " + StolenTime.now().describeSince(start)));
    return report.put("files", files.stream().map(Path::toString).toList()).put("shapes", shapes)
        .line(conditions(limits)).line("wrote " + files.size() + " files to " + out);
  }

  private Path writeIndex(List<Plot> plots, String conditions) throws IOException {
    Path file = out.resolve("README.md");
    try (PrintWriter index = new PrintWriter(Files.newBufferedWriter(file))) {
      index.printf("# Figures of \"Deconstructing Paxos\", measured again%n%n%s%n", conditions);
      plots.forEach(plot -> plot.printMarkdown(index));
    }
    return file;
  }

  private String conditions(PhysicalLimits limits) {
    return String.format(Locale.ROOT,
        "All processes, clients, sockets and files in one JVM, messages of %,d bytes, %.1f s for a"
            + " point; %d processors, one fsync %,.1f µs, one loopback round trip %,.1f µs,"
            + " Java %s.",
        FigurePlan.PAYLOAD, seconds.withFraction(), Runtime.getRuntime().availableProcessors(),
        limits.forceMicros(), limits.roundTripMicros(), Runtime.version().feature());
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
    processes.forEach(n -> NumberOption.check("--processes", n, FEWEST_PROCESSES, MAX_PROCESSES));
    rates.forEach(n -> NumberOption.check("--rates", n, 1, MAX_RATE));
    messages.forEach(n -> NumberOption.check("--messages", n, 1, MAX_MESSAGES));
  }

  /** Checks the output directory before the measurements, so that a mistake does not waste them. */
  private void prepare() {
    Directories.create("--out", out);
    if (!Files.isWritable(out)) {
      throw CommandFailedException.usage("--out " + out + ": the directory is not writable");
    }
  }
}
