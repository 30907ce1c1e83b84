package io.synod.benchmarks.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.synod.tools.cluster.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code synod bench --peers} with the adapters of this build, as short as possible. */
@Tag("slow")
@Tag("benchmarks")
class ComparisonTest {
  private static final List<String> SYSTEMS =
      List.of("aeron", "jgroups", "jgroups-1.1", "jraft", "ratis");

  @Test
  void eachSystemAnswersCommandsUnderEachKindOfLoad(@TempDir Path home) throws Exception {
    for (String system : SYSTEMS) {
      Path built = Path.of("..", system, "target").toAbsolutePath();
      assumeTrue(Files.exists(built.resolve("lib")), "'mvn test' creates no jars");
      Path target = Files.createDirectories(home.resolve("apps/benchmarks/" + system + "/target"));
      Files.createSymbolicLink(target.resolve("quick"), built);
    }
    List<String> command = ServerProcess.command(List.of(), "bench", "--peers",
        "--outstanding", "8", "--threads", "2", "--rate", "100", "--seconds", "0.1", "--json");
    try (ServerProcess bench = ServerProcess.start(
        home, command, Map.of("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"))) {
      assertThat(bench.exitCode(TimeUnit.MINUTES.toMillis(15))).as(bench.err()).hasValue(0);
      JsonNode results = new ObjectMapper().readTree(bench.out()).get("results");
      assertThat(results.findValuesAsText("system")).containsAll(SYSTEMS);
      assertThat(results).hasSize(3 * (SYSTEMS.size() + 1))
          .allMatch(result -> result.get("p50Micros").asDouble() > 0);
    }
    assertThat(home.resolve("bench-peers.png")).isNotEmptyFile();
    assertThat(home.resolve("bench-latency.png")).isNotEmptyFile();
  }
}
