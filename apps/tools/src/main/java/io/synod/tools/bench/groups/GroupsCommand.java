package io.synod.tools.bench.groups;

import io.synod.server.cli.CommandFailedException;
import io.synod.server.cli.ExitCodes;
import io.synod.server.cli.JsonLine;
import io.synod.server.cli.Progress;
import io.synod.server.cli.Tool;
import io.synod.tools.bench.peers.Comparison;
import io.synod.tools.cluster.Directories;
import io.synod.tools.cluster.ServerProcess;
import io.synod.tools.load.StolenTime;
import io.synod.tools.report.Numbers;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code synod bench groups}. Blocks until the measurements end. */
@Command(name = "groups", mixinStandardHelpOptions = true, sortOptions = false,
    description = {"Measures hosts with many groups.",
      "The hosts are in one process, with loopback TCP, and force their journals. Commands have",
      "128 bytes. Each result is printed as soon as it is known.",
      ""},
    footer = {"", "Example: synod bench groups --only throughput --groups 100 --peers"})
public final class GroupsCommand implements Tool {
  private static final int MAX_GROUPS = 20_000;
  private static final int MAX_SECONDS = 3_600;
  private static final List<String> PEERS = List.of("ratis", "jraft");
  private static final long POLL_MILLIS = 500;
  private static final int SHOWN_LINES = 12;

  @Option(names = "--only", paramLabel = "LIST", split = ",",
      description = "throughput: one outstanding command for each group; single: one group against"
          + " a single node; failure: waiting requests when a host fails; copies: two against"
          + " three; drain: emptying a host; idle: idle groups, and a restart (default: all)")
  private List<Part> parts = List.of(Part.values());

  @Option(names = "--groups", paramLabel = "LIST", split = ",",
      description = "numbers of groups (default: 100,1000 for throughput; 1000 for failure; 100 for"
          + " copies; 500 for drain; 100,1000,10000 for idle)")
  private List<Integer> groups = List.of();

  @Option(names = "--seconds", paramLabel = "S", defaultValue = "5",
      description = "duration of one measurement; warm-ups grow with it"
          + " (default: ${DEFAULT-VALUE})")
  private int seconds;

  @Option(names = "--peers",
      description = "also measures the throughput of Ratis and SOFAJRaft, with the smallest number"
          + " of groups")
  private boolean peers;

  @Option(names = "--directory", paramLabel = "DIR",
      description = "where the hosts keep their files; they are deleted at the end (default: the"
          + " system's temporary directory)")
  private Path parent;

  @Option(names = "--json", description = "prints one JSON object as the last line")
  private boolean json;

  @Spec
  private CommandSpec spec;

  private final Map<String, Double> results = new LinkedHashMap<>();
  private final List<String> failures = new ArrayList<>();

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (groups.stream().anyMatch(number -> number < 1 || number > MAX_GROUPS)) {
      throw CommandFailedException.usage("--groups: expected numbers from 1 to " + MAX_GROUPS);
    } else if (seconds < 1 || seconds > MAX_SECONDS) {
      throw CommandFailedException.usage("--seconds: expected a number from 1 to " + MAX_SECONDS);
    }
    Map<String, String> built = Comparison.built();
    if (peers && !built.keySet().containsAll(PEERS)) {
      throw CommandFailedException.usage("--peers: " + PEERS + " are not built; ./synod does so");
    }
    StolenTime start = StolenTime.now();
    for (Part part : parts) {
      List<Integer> sizes =
          groups.isEmpty() ? part.sizes() : groups.stream().sorted().distinct().toList();
      run(part, PartProcess.SYNOD, System.getProperty("java.class.path"), sizes);
      for (String peer : peers && part == Part.throughput ? PEERS : List.<String>of()) {
        run(part, peer, built.get(peer), sizes.subList(0, 1));
      }
    }
    PrintWriter out = spec.commandLine().getOut();
    out.println(StolenTime.now().describeSince(start));
    if (json) {
      new JsonLine().put("results", results).put("failures", failures).print(out);
    }
    return failures.isEmpty() ? ExitCodes.DONE : ExitCodes.FAILED;
  }

  /** A part that fails does not cost the results of the others. Its own waits are limited. */
  private void run(Part part, String system, String classPath, List<Integer> sizes)
      throws IOException, InterruptedException {
    Path directory = Directories.temporary("--directory", parent, "synod-bench-").toAbsolutePath();
    List<String> command = new ArrayList<>(Comparison.java());
    // Groups touch much memory, whichever system runs them, and new pages are expensive. But a heap
    // for ten thousand would grow by one full collection after the other.
    command.addAll(List.of("-XX:+UseParallelGC", "-XX:+UseTransparentHugePages",
        part == Part.idle ? "-XX:InitialRAMPercentage=25" : "-Xmn64m"));
    command.addAll(List.of("-XX:+ExitOnOutOfMemoryError", "-cp", classPath,
        PartProcess.class.getName(), part.name(), system, "" + seconds, directory.toString()));
    sizes.forEach(size -> command.add("" + size));
    try (ServerProcess process = ServerProcess.start(directory, command, Map.of())) {
      Optional<Integer> code = Optional.empty();
      while (code.isEmpty()) {
        try (Progress progress = Progress.onTerminal(false)) {
          progress.show("measuring " + part + " of " + system);
          code = process.exitCode(POLL_MILLIS);
        }
        Results.read(process.out()).forEach(this::print);
      }
      if (code.get() != ExitCodes.DONE) {
        List<String> said = process.err().lines().toList();
        failures.add(part + " of " + system + " has ended with code " + code.get() + ": " + String
            .join(" | ", said.subList(Math.max(0, said.size() - SHOWN_LINES), said.size())));
        spec.commandLine().getErr().println(failures.get(failures.size() - 1));
      }
    } finally {
      Directories.delete(directory);
    }
  }

  private void print(String name, double value) {
    if (results.put(name, value) == null) {
      spec.commandLine().getOut().println("%10s  %s".formatted(
          Numbers.text(value, value < 100 && value != Math.rint(value) ? 2 : 0), name));
    }
  }
}
