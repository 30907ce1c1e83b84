package io.synod.tools.bench.peers;

import io.synod.commands.cli.CommandFailedException;
import io.synod.tools.bench.BenchPlan;
import io.synod.tools.load.StolenTime;
import io.synod.tools.report.Numbers;
import io.synod.tools.report.Picture;
import io.synod.tools.report.Report;
import io.synod.tools.report.Row;
import io.synod.tools.report.Series;
import io.synod.tools.scenario.Fork;
import io.synod.tools.scenario.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Measures several systems in turn, in several rounds, so that a change of the machine's speed
 * affects all of them. Each measurement has a new process and new files. For one thread; blocks.
 */
public final class Comparison {
  /** The directory in which {@code ./synod} keeps the other systems that it has built. */
  private static final String BUILT = "synod.benchmarks";
  private static final int TIMEOUT_SECONDS = 180;
  private static final Picture PICTURE = new Picture(Picture.Style.BARS, "× Synod", 1_000, 560);

  private final Map<String, String> classPaths = new LinkedHashMap<>();
  /** A row for each round, by load and system; this build comes first. */
  private final Map<Load, Map<String, List<Row>>> samples = new LinkedHashMap<>();
  private final Map<String, String> leftOut = new LinkedHashMap<>();
  private final BenchPlan plan;
  private final List<Load> loads;
  private final Path plot;

  /** Compares this build with the systems of these names, or with all that are built. */
  public Comparison(BenchPlan plan, List<String> names, List<Load> loads, Path plot)
      throws IOException {
    this.plan = plan;
    this.loads = loads;
    this.plot = plot;
    classPaths.put(SynodSystem.NAME, System.getProperty("java.class.path"));
    Map<String, String> built = built();
    for (String name : names.isEmpty() ? built.keySet() : names) {
      if (!built.containsKey(name)) {
        throw CommandFailedException.usage("--peers " + name + ": known: " + built.keySet()
            + "; ./synod builds them when 'bench --peers' is called");
      }
      classPaths.put(name, built.get(name));
    }
  }

  /** The class paths of the other systems that are built, by name. */
  public static Map<String, String> built() throws IOException {
    Map<String, String> found = new LinkedHashMap<>();
    String root = System.getProperty(BUILT, "apps/benchmarks");
    if (!Files.isDirectory(Path.of(root))) {
      return found;
    }
    try (Stream<Path> children = Files.list(Path.of(root))) {
      for (Path module : children.sorted().toList()) {
        Path target = module.toAbsolutePath().resolve("target").resolve("quick");
        if (Files.isDirectory(target.resolve("lib"))) {
          found.put(module.getFileName().toString(), target + "/*:" + target + "/lib/*");
        }
      }
    }
    return found;
  }

  /** Measures each system under each load, and reports the medians of all rounds. */
  public Report measure(Run run) throws IOException, InterruptedException {
    List<String> order = new ArrayList<>(classPaths.keySet());
    for (int round = 1; round <= plan.rounds(); round++) {
      for (String system : order) {
        run.show("round " + round + " of " + plan.rounds() + ": " + system);
        try (Run part = run.part()) {
          measureRound(part, system);
        }
      }
      Collections.reverse(order); // no system always follows the same one
    }
    return report();
  }

  private void measureRound(Run run, String system) throws IOException, InterruptedException {
    long measuring = loads.size() * (plan.seconds() + 1L) * OneSystem.ATTEMPTS;
    Fork fork = Fork.run(run, command(system, run.part().directory()),
        Duration.ofSeconds(measuring + TIMEOUT_SECONDS), row -> {});
    for (int i = 0; i < loads.size(); i++) {
      if (i == fork.rows().size()) {
        throw CommandFailedException.failed(system
            + (fork.exitCode().isPresent() ? " ended without a result" : " did not end")
            + " under " + loads.get(i) + ": " + fork.lastWords());
      } else if (fork.rows().get(i).fields().get(OneSystem.LEFT_OUT) instanceof String why) {
        leftOut.put(system, why);
        return;
      }
      samples.computeIfAbsent(loads.get(i), first -> new LinkedHashMap<>())
          .computeIfAbsent(system, first -> new ArrayList<>()).add(fork.rows().get(i));
    }
  }

  /**
   * All systems get the same flags. As in jvm-options.sh, the heap is touched beforehand, unless
   * the measurements take only one second and so merely try the command.
   */
  public static List<String> java(int seconds) {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
        "-XX:InitialRAMPercentage=12", "-XX:MaxHeapFreeRatio=100",
        seconds > 1 ? "-XX:+AlwaysPreTouch" : "-XX:-AlwaysPreTouch",
        "-XX:+IgnoreUnrecognizedVMOptions", "--sun-misc-unsafe-memory-access=allow",
        "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
        "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED");
  }

  private List<String> command(String system, Path files) {
    List<String> command = new ArrayList<>(java(plan.seconds()));
    plan.keys().forEach((key, value) -> command.add("-D" + key + "=" + value));
    command.addAll(List.of("-cp", classPaths.get(system), OneSystem.class.getName(), system,
        "" + plan.nodes(), "" + plan.millis(), files.toString(), "" + plan.durable(),
        plan.deployment().text()));
    loads.forEach(load -> command.add(load.text()));
    return command;
  }

  private Report report() {
    List<Row> results = new ArrayList<>();
    List<Row> againstBest = new ArrayList<>();
    List<Row> bars = new ArrayList<>();
    samples.forEach((load, systems) -> {
      List<Row> rows = new ArrayList<>();
      Row bar = new Row().show("commands outstanding × size", load);
      systems.forEach((system, rounds) -> {
        rows.add(medians(load, system, rounds));
        bar.show(system,
            median(rounds, "throughput") / median(systems.get(SynodSystem.NAME), "throughput"));
      });
      results.addAll(rows);
      bars.add(bar);
      if (rows.size() > 1) {
        againstBest.add(new Row().show("load", load)
            .show("throughput, × the best other", ratio(rows, "throughput", Math::max))
            .show("p99, × the best other", ratio(rows, "p99Micros", Math::min))
            .show("cpu, × the best other", ratio(rows, "cpuMicrosPerCommand", Math::min)));
      }
    });
    Report report = Report.of(results).put("leftOut", leftOut)
        .line("stolen: time that the host gave to other virtual machines; above "
            + StolenTime.MAX_PERCENT + " %, repeat the run later")
        .line("").table(againstBest).line("");
    leftOut.forEach((name, why) -> report.line(name + " is left out: " + why));
    Series series = new Series("Commands per second, as a multiple of Synod's", bars);
    return report.chart(plot, PICTURE, List.of(series), 1).line("chart: " + plot);
  }

  private Row medians(Load load, String system, List<Row> rounds) {
    return plan.row(system, load.outstanding(), load.payload())
        .put("throughput", "commands/s", Math.round(median(rounds, "throughput")))
        .put("p50Micros", "p50 µs", median(rounds, "p50"))
        .put("p99Micros", "p99 µs", median(rounds, "p99"))
        .put("p999Micros", median(rounds, "p999"))
        .put("cpuMicrosPerCommand", "cpu µs", median(rounds, "cpu"))
        .put("stolenPercent", "stolen %", median(rounds, "stolen"))
        .put("failed", "failed",
            Row.column(rounds, "failed").stream().mapToLong(Double::longValue).sum());
  }

  private static double median(List<Row> rounds, String name) {
    return Numbers.median(Row.column(rounds, name));
  }

  /** The value of the first system as a multiple of the best other one. */
  private static double ratio(List<Row> systems, String name, BinaryOperator<Double> better) {
    List<Double> values = Row.column(systems, name);
    return values.get(0) / values.stream().skip(1).reduce(better).orElseThrow();
  }
}
