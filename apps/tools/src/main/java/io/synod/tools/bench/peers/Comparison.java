package io.synod.tools.bench.peers;

import io.synod.commands.cli.CommandFailedException;
import io.synod.tools.bench.BenchPlan;
import io.synod.tools.bench.peers.OneSystem.News;
import io.synod.tools.load.Deployment;
import io.synod.tools.load.MachineDelays;
import io.synod.tools.load.Traffic;
import io.synod.tools.report.Numbers;
import io.synod.tools.report.Report;
import io.synod.tools.report.Row;
import io.synod.tools.scenario.Fork;
import io.synod.tools.scenario.Run;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Measures several systems in turn, in several rounds, so that a change of the machine's speed
 * affects all of them. Each measurement has a new process and new files. For one thread; blocks.
 */
public final class Comparison {
  /** The directory in which {@code ./synod} keeps the other systems that it has built. */
  private static final String BUILT = "synod.benchmarks";
  private static final int TIMEOUT_SECONDS = 180;

  private final Map<String, String> classPaths = new LinkedHashMap<>();
  private final BenchPlan plan;
  private final List<Load> loads;
  private final MachineDelays delays;
  private final long warmUpMillis;
  private final ComparisonReport results;
  private final PrintWriter progress;

  /**
   * Compares this build with the systems of these names, which may be none.
   *
   * @param progress gets a line for each result as soon as it is known
   */
  public Comparison(BenchPlan plan, Collection<String> names, List<Load> loads,
      MachineDelays delays, long warmUpMillis, ComparisonReport results, PrintWriter progress)
      throws IOException {
    this.plan = plan;
    this.loads = loads;
    this.delays = delays;
    this.warmUpMillis = Traffic.isTrial(plan.millis()) ? 0 : warmUpMillis;
    this.results = results;
    this.progress = progress;
    classPaths.put(SynodSystem.NAME, System.getProperty("java.class.path"));
    Map<String, String> built = built();
    built.putAll(classPaths);
    for (String name : names) {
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
      measureLimits(run);
      Collections.reverse(order); // no system always follows the same one
    }
    if (!delays.slowsEachCommand()) {
      return results.report();
    }
    run.show("the state machine alone");
    long alone = Math.round(delays.rateAlone(plan.millis()));
    return results.report().put("machineAlone", alone)
        .line("The state machine alone applies " + Numbers.whole(alone) + " commands/s");
  }

  /** They say nothing about a load that waits for something else. */
  private void measureLimits(Run run) throws IOException, InterruptedException {
    Deployment deployment = plan.deployment();
    if (delays.slowsEachCommand() || deployment.delayMillis() + deployment.thinkMillis() > 0) {
      return;
    }
    for (Load load : loads) {
      Optional<LoadLimit> limit = LoadLimit.of(load, plan.durable());
      if (limit.isPresent()) {
        run.show(load + ": " + limit.get().description);
        results.addLimit(load, limit.get().measure(load, run.directory(), plan.millis()));
      }
    }
  }

  private void measureRound(Run run, String system) throws IOException, InterruptedException {
    Duration limit = Duration.ofMillis(warmUpMillis + plan.millis() * OneSystem.ATTEMPTS)
        .multipliedBy(loads.size() + 1L).plusSeconds(TIMEOUT_SECONDS);
    Fork fork = Fork.run(
        run, command(system, run.part().directory()), limit, row -> receive(run, system, row));
    if (fork.rows().stream().map(Comparison::news)
        .noneMatch(news -> news == News.DONE || news == News.LEFT_OUT)) {
      String failure = system
          + (fork.exitCode().isPresent() ? " ended before its last result: " : " did not end: ")
          + fork.lastWords();
      run.say(progress, failure);
      results.fail(failure); // the other results may have taken an hour
    }
  }

  private void receive(Run run, String system, Row row) {
    switch (news(row)) {
      case LEFT_OUT -> results.leaveOut(system, (String) row.fields().get("why"));
      case SECOND -> run.show(speed(system, row));
      case WARM -> {
        results.addWarmUp(system, row);
        run.say(progress, system + ", first warm-up: " + warmUp(row));
      }
      case RESULT -> {
        results.add(system, load(row), row);
        run.say(progress, speed(system, row) + ", " + warmUp(row)
            + (row.is("overloaded") ? ", overloaded" : ""));
      }
      default -> run.show("stopping " + system);
    }
  }

  private static News news(Row row) {
    return News.valueOf((String) row.fields().get(OneSystem.NEWS));
  }

  private static Load load(Row row) {
    return Load.of((String) row.fields().get("load"));
  }

  private static String speed(String system, Row row) {
    return "%s, %s: %s commands/s"
        .formatted(system, load(row), Numbers.whole(row.number("throughput")));
  }

  private static String warmUp(Row row) {
    return "%s after %s s"
        .formatted(row.is("level") ? "stable" : "not stable", Numbers.whole(row.number("warmUp")));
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
        plan.deployment().text(), "" + warmUpMillis, delays.text()));
    loads.forEach(load -> command.add(load.text()));
    return command;
  }
}
