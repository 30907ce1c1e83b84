package io.synod.tools.bench.groups;

import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.Tool;
import io.synod.tools.bench.peers.Comparison;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.report.Report;
import io.synod.tools.report.Row;
import io.synod.tools.scenario.DirectoryOption;
import io.synod.tools.scenario.Fork;
import io.synod.tools.scenario.NumberOption;
import io.synod.tools.scenario.Run;
import io.synod.tools.scenario.ScenarioRunner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code synod bench groups}. Blocks until the measurements end. */
@Command(name = "groups", mixinStandardHelpOptions = true, sortOptions = false,
    description = {"Measures hosts with many groups.",
      "The hosts are in one process, with loopback TCP, and fsync their journals. Commands have",
      "128 bytes. Each result is printed as soon as it is known.",
      ""},
    footer = {"", "Example: synod bench groups --only throughput --groups 100 --peers"})
public final class GroupsCommand implements Tool {
  private static final int MAX_GROUPS = 20_000;
  private static final List<String> PEERS = List.of("ratis", "jraft");

  @Option(names = "--only", paramLabel = "LIST", split = ",",
      description = "throughput: one outstanding command for each group; single: one group against"
          + " a single node; failure: waiting requests when a host fails; copies: two against"
          + " three; drain: emptying a host; idle: idle groups, and a restart (default: all)")
  private List<Part> parts = List.of(Part.values());

  @Option(names = "--groups", paramLabel = "LIST", split = ",",
      description = "numbers of groups (default: 100,1000 for throughput; 1000 for failure; 100 for"
          + " copies; 500 for drain; 100,1000,10000 for idle)")
  private List<Integer> groups = List.of();

  @Mixin
  private final NumberOption seconds =
      NumberOption.seconds(5, "duration of one measurement; warm-ups grow with it");

  @Option(names = "--warm-up", paramLabel = "S",
      description = "the throughput is measured when it is stable, or after so many seconds"
          + " (default: twice the square of --seconds, at most 60)")
  private Integer warmUp;

  @Option(names = "--peers",
      description = "also measures the throughput of Ratis and SOFAJRaft, with the smallest number"
          + " of groups")
  private boolean peers;

  @Option(names = "--peers-only", paramLabel = "LIST", split = ",",
      description = "like --peers, with only these other systems: ratis, jraft")
  private List<String> chosenPeers = List.of();

  @Mixin
  private final DirectoryOption directory = new DirectoryOption();

  @Mixin
  private final ScenarioRunner runner = new ScenarioRunner();

  private final Row results = new Row();
  private final List<String> failures = new ArrayList<>();

  @Override
  public Integer call() throws Exception {
    groups.forEach(number -> NumberOption.check("--groups", number, 1, MAX_GROUPS));
    if (warmUp != null) {
      NumberOption.check("--warm-up", warmUp, 0, NumberOption.MAX_SECONDS);
    }
    if (!PEERS.containsAll(chosenPeers)) {
      throw CommandFailedException.usage(
          "--peers-only " + String.join(",", chosenPeers) + ": known: " + PEERS);
    }
    return runner.run(directory, this::measure);
  }

  private Report measure(Run run) throws IOException, InterruptedException {
    Map<String, String> built = Comparison.built();
    List<String> others = peers && chosenPeers.isEmpty() ? PEERS : chosenPeers;
    if (!built.keySet().containsAll(others)) {
      throw CommandFailedException.usage("--peers: " + others + " are not built; ./synod does so");
    }
    for (Part part : parts) {
      List<Integer> sizes =
          groups.isEmpty() ? part.sizes() : groups.stream().sorted().distinct().toList();
      fork(run, part, PartProcess.SYNOD, System.getProperty("java.class.path"), sizes);
      for (String peer : part == Part.throughput ? others : List.<String>of()) {
        fork(run, part, peer, built.get(peer), sizes.subList(0, 1));
      }
    }
    return new Report().put("results", results).put("failures", failures)
        .require(failures.isEmpty());
  }

  /** A part that fails does not cost the results of the others. Its own waits are limited. */
  private void fork(Run run, Part part, String system, String classPath, List<Integer> sizes)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(Comparison.java(seconds.get()));
    command.addAll(List.of("-XX:+UseParallelGC", "-XX:+UseTransparentHugePages"));
    if (part == Part.idle) { // a smaller heap would grow by one full collection after the other
      command.add("-XX:InitialRAMPercentage=25");
    }
    try (Run own = run.part()) {
      command.addAll(List.of("-XX:+ExitOnOutOfMemoryError", "-cp", classPath,
          PartProcess.class.getName(), part.name(), system, "" + seconds.get(),
          own.directory().toAbsolutePath().toString(),
          "" + (warmUp == null ? ClosedLoop.warmUpFor(seconds.millis()) : warmUp * 1_000L)));
      sizes.forEach(size -> command.add("" + size));
      String what = part + " of " + system;
      run.show("measuring " + what);
      Fork fork = Fork.run(own, command, Fork.NO_LIMIT, row -> {
        for (String name : row.fields().keySet()) {
          results.put(name, row.number(name));
          run.say("%10s  %s".formatted(Row.text(row.number(name)), name));
        }
        run.show("measuring " + what);
      });
      if (!fork.succeeded()) {
        String failure = what + " has ended with code " + fork.exitCode().orElseThrow() + ": "
            + fork.lastWords();
        failures.add(failure);
        runner.err().println(failure);
      }
    }
  }
}
