package io.synod.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.synod.integration.harness.RedisBenchmark;
import io.synod.tools.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each benchmark that starts processes, as short as possible. Their starts take most of the time,
 * so they use the jars of the launcher, whose classes are stored.
 */
@Tag("slow")
@Tag("benchmarks")
class ProcessBenchTest {
  @TempDir
  private Path directory;
  @TempDir
  private Path home;
  private String out;

  private void bench(String options) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(
        ServerProcess.command(ThisBuild.classPath(), ("bench " + options).split(" ")));
    command.addAll(List.of("--directory", directory.toString()));
    try (ServerProcess bench = ServerProcess.start(home, command, Map.of("JAVA_TOOL_OPTIONS",
        "-XX:TieredStopAtLevel=1" + ThisBuild.QUICK_START + ThisBuild.sharedClasses()))) {
      assertThat(bench.exitCode(TimeUnit.MINUTES.toMillis(15))).as("%s%s", bench.out(), bench.err())
          .hasValue(0);
      out = bench.out();
    }
  }

  private JsonNode json() throws IOException {
    return new ObjectMapper().readTree(out.lines().reduce((a, b) -> b).orElseThrow());
  }

  @Test
  void measuresBusyAndIdleGroupsAndTheRestartOfTheirHost() throws Exception {
    bench("groups --only idle,throughput --groups 3 --seconds 1 --warm-up 0 --json");
    assertThat(json().path("results").toString()).contains("commands/s", "NOT STABLE");
    for (String result : List.of("idle, messages/s", "idle, threads",
        "allocated bytes per command of synod", "restart, s until the host is ready",
        "restart, s until all its replicas answer")) {
      assertThat(json().path("results").path("3 groups: " + result).asDouble()).isPositive();
    }
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void measuresThePauseAfterEachKindOfFailure() throws Exception {
    bench("--failover --variant cheap-paxos --outstanding 1 --seconds 0.1 --json");
    assertThat(json().get("results").findValues("pauseMillis")).hasSize(4)
        .allMatch(pause -> pause.asDouble() > 0);
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void changesAcceptorsUnderLoad() throws Exception {
    bench("--move --outstanding 8 --seconds 0.1 --json");
    JsonNode result = json().get("results").get(0);
    JsonNode moves = result.get("moves");
    assertThat(moves).hasSize(2);
    assertThat(moves.get(0).get("from").asText()).isEqualTo("n1,n2,n3");
    assertThat(moves.get(1).get("to").asText()).isEqualTo("n1,n2,n3");
    for (JsonNode move : moves) {
      for (String field : List.of("gapBeforeMillis", "gapDuringMillis", "gapAfterMillis",
          "throughputBefore", "throughputDuring", "throughputAfter", "activeMillis")) {
        assertThat(move.get(field).asDouble()).as(field).isPositive();
      }
    }
    assertThat(result.get("gapRatioMedian").asDouble()).isPositive();
    assertThat(result.get("idleActiveMillisMedian").asDouble()).isPositive();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void measuresAllPartsOfAStateOnDisk() throws Exception {
    bench("disk --seconds 1 --megabytes 1 --shards 2");
    assertThat(out).contains("writes/s", "old entries/s", "restart with 1 MB",
        "until it is a member", "shards: restart of all hosts", "churn: trend of disk MB");
  }

  @Test
  void comparesTheRedisPortWithRedis() throws Exception {
    RedisBenchmark.assumeInstalled("redis-server");
    bench("--via redis --baseline --seconds 0.1");
    assertThat(out).contains("throughput of Redis");
  }
}
