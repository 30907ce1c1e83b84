package io.synod.tools.bench.peers;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.synod.server.cli.CommandFailedException;
import io.synod.server.cli.Progress;
import io.synod.tools.cluster.Directories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Measures several systems in turn, in several rounds, so that a change of the machine's speed
 * affects all of them. Each measurement has a new process and new files. For one thread; blocks.
 */
public final class Comparison {
  /** The directory in which {@code ./synod} keeps the other systems that it has built. */
  private static final String BUILT = "synod.benchmarks";
  private static final int TIMEOUT_SECONDS = 180;
  private static final String RESULT = "{\"sample\"";
  private static final int SHOWN = 15;

  private final Map<String, String> classPaths = new LinkedHashMap<>();
  private final Map<Load, Map<String, List<Sample>>> samples = new LinkedHashMap<>();
  private final Map<String, String> leftOut = new LinkedHashMap<>();
  private final Setup setup;
  private final Map<String, String> keys;
  private final int seconds;

  /**
   * Compares this build with the systems of these names, or with all that are built.
   *
   * @param keys the settings of this build that differ from the defaults
   */
  public Comparison(List<String> names, Setup setup, Map<String, String> keys, int seconds)
      throws IOException {
    this.setup = setup;
    this.keys = Map.copyOf(keys);
    this.seconds = seconds;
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

  /** Measures each system under each load, in this number of rounds. */
  public void run(List<Load> loads, int rounds, Progress progress)
      throws IOException, InterruptedException {
    List<String> order = new ArrayList<>(classPaths.keySet());
    for (int round = 1; round <= rounds; round++) {
      for (String system : order) {
        progress.show("round " + round + " of " + rounds + ": " + system);
        List<Sample> lines = measure(system, loads);
        for (int i = 0; i < lines.size(); i++) {
          samples.computeIfAbsent(loads.get(i), l -> new LinkedHashMap<>())
              .computeIfAbsent(system, s -> new ArrayList<>()).add(lines.get(i));
        }
      }
      Collections.reverse(order); // no system always follows the same one
    }
  }

  /** The results, one line for each load, in the same order; none if it is left out. */
  private List<Sample> measure(String system, List<Load> loads)
      throws IOException, InterruptedException {
    Path files = Files.createTempDirectory(setup.directory(), system);
    Path output = Files.createTempFile(setup.directory(), system, ".log");
    Process process = new ProcessBuilder(command(system, loads, files))
        .redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      long measuring = loads.size() * (seconds + 1L) * OneSystem.ATTEMPTS;
      boolean ended = process.waitFor(measuring + TIMEOUT_SECONDS, TimeUnit.SECONDS);
      List<String> lines = Files.readAllLines(output, StandardCharsets.UTF_8);
      List<Sample> results = new ArrayList<>();
      for (String line : lines) {
        if (line.startsWith(OneSystem.LEFT_OUT)) {
          leftOut.put(system, line.substring(OneSystem.LEFT_OUT.length()));
          return List.of();
        } else if (line.startsWith(RESULT)) {
          results.add(new ObjectMapper().readerFor(Sample.class).at("/sample").readValue(line));
        }
      }
      if (results.size() < loads.size()) {
        throw CommandFailedException.failed(
            system + (ended ? " ended without a result" : " did not end") + " under "
                + loads.get(results.size()) + ": " + String.join(" | ",
                    lines.subList(Math.max(0, lines.size() - SHOWN), lines.size())));
      }
      return results;
    } finally {
      process.destroyForcibly().waitFor();
      Directories.delete(files);
    }
  }

  /** All systems get the same flags; memory and garbage collector are the JVM's defaults. */
  public static List<String> java() {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
        "-XX:+IgnoreUnrecognizedVMOptions", "--sun-misc-unsafe-memory-access=allow",
        "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
        "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED");
  }

  private List<String> command(String system, List<Load> loads, Path files) {
    List<String> command = new ArrayList<>(java());
    keys.forEach((key, value) -> command.add("-D" + key + "=" + value));
    command.addAll(List.of("-cp", classPaths.get(system), OneSystem.class.getName(), system,
        "" + setup.nodes(), "" + seconds, files.toString(), "" + setup.durable(),
        setup.deployment().text()));
    loads.forEach(load -> command.add(load.text()));
    return command;
  }

  /** The systems that cannot be deployed as wanted, with the reason. */
  public Map<String, String> leftOut() {
    return Collections.unmodifiableMap(leftOut);
  }

  /** The medians of all rounds, by load and system; this build comes first. */
  public Map<Load, Map<String, Sample>> medians() {
    Map<Load, Map<String, Sample>> medians = new LinkedHashMap<>();
    samples.forEach((load, systems) -> {
      Map<String, Sample> row = new LinkedHashMap<>();
      systems.forEach((system, all) -> row.put(system, Sample.median(all)));
      medians.put(load, row);
    });
    return medians;
  }
}
