package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.SimulationReport;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The same build, seed and options give the same run: after other seeds, in another JVM with
 * other identity hashes, and on every release of Java that is installed beside this one.
 */
@Tag("simulation")
class DeterminismTest {
  @TempDir Path directory;

  private static final int OLDEST = 17;

  private static String hash(SimulationReport report) {
    return report.variant() + ": " + Long.toHexString(report.traceHash()) + " after "
        + report.events();
  }

  private static String hashes(SharedRuns runs) {
    return SharedRuns.variants().map(runs::report).map(DeterminismTest::hash)
        .collect(Collectors.joining("\n"));
  }

  @Test
  void earlierRunsDoNotChangeARun() {
    Simulation run = SharedRuns.IN_HEAP.simulation("multi-paxos");
    SimulationReport first = SharedRuns.IN_HEAP.report("multi-paxos");

    assertThat(hash(run.seed(first.seed() + 1).run())).isNotEqualTo(hash(first));
    SharedRuns.IN_HEAP.simulation("paxos").run();
    assertThat(hash(run.run())).isEqualTo(hash(first));
  }

  @Test
  void anotherJvmDoesNotChangeARun() throws IOException, InterruptedException {
    assertThat(hashesOf(Path.of(System.getProperty("java.home")), SharedRuns.ON_DISK))
        .isEqualTo(hashes(SharedRuns.ON_DISK));
  }

  @Test
  void anotherReleaseOfJavaDoesNotChangeARun() throws IOException, InterruptedException {
    Map<Integer, Path> others = otherReleases();
    assumeThat(others).as("another JDK from " + OLDEST + " on, beside the one that runs this")
        .isNotEmpty();
    String here = hashes(SharedRuns.IN_HEAP);
    for (Map.Entry<Integer, Path> other : others.entrySet()) {
      assertThat(hashesOf(other.getValue(), SharedRuns.IN_HEAP)).as("on Java " + other.getKey())
          .isEqualTo(here);
    }
  }

  /** By feature release: the directories beside this JDK's whose file {@code release} says so. */
  private static Map<Integer, Path> otherReleases() throws IOException {
    Map<Integer, Path> found = new TreeMap<>();
    Path beside = Path.of(System.getProperty("java.home")).toRealPath().getParent();
    try (DirectoryStream<Path> homes = Files.newDirectoryStream(beside)) {
      for (Path home : homes) {
        int feature = feature(home);
        if (feature >= OLDEST && feature != Runtime.version().feature()
            && Files.isExecutable(java(home))) {
          found.put(feature, home);
        }
      }
    }
    return found;
  }

  private static int feature(Path home) throws IOException {
    Path release = home.resolve("release");
    if (!Files.isReadable(release)) {
      return 0;
    }
    Properties properties = new Properties();
    try (var in = Files.newBufferedReader(release)) {
      properties.load(in);
    }
    String version = properties.getProperty("JAVA_VERSION", "").replace("\"", "");
    return version.matches("\\d+.*") ? Runtime.Version.parse(version).feature() : 0;
  }

  private static Path java(Path home) {
    return home.resolve("bin").resolve("java");
  }

  private String hashesOf(Path home, SharedRuns runs) throws IOException, InterruptedException {
    Path answer = Files.createTempFile(directory, "hashes", "");
    Process other = new ProcessBuilder(
        java(home).toString(), "-XX:+UnlockExperimentalVMOptions", "-XX:hashCode=2",
        "-XX:+UseSerialGC", "-Dseed=" + System.getProperty("seed", ""),
        "-XX:+IgnoreUnrecognizedVMOptions", "--sun-misc-unsafe-memory-access=allow",
        "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
        "-cp", System.getProperty("java.class.path"), DeterminismTest.class.getName(),
        answer.toString(), runs.name())
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    assertThat(other.waitFor()).as("exit code of Java in " + home).isZero();
    return Files.readString(answer);
  }

  /** Writes the hashes to a file, in the other JVM. */
  public static void main(String[] args) throws IOException {
    Files.writeString(Path.of(args[0]), hashes(SharedRuns.valueOf(args[1])));
  }
}
