package io.synod.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/**
 * Each benchmark once, as short as possible. ProcessBenchTest has those that start processes, and
 * ComparisonTest the other systems.
 */
@Tag("slow")
@Tag("benchmarks")
class BenchCommandTest {
  @TempDir
  private Path directory;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int bench(String... options) {
    return new CommandLine(new BenchCommand()).setOut(new PrintWriter(out))
        .setErr(new PrintWriter(err)).execute(options);
  }

  private JsonNode json() throws IOException {
    List<String> lines = out.toString().lines().toList();
    return new ObjectMapper().readTree(lines.get(lines.size() - 1));
  }

  @Test
  void measuresDurableClustersWithTheFieldsOfTheContract() throws IOException {
    assertThat(bench("--seconds", "0.1", "--outstanding", "1,64", "--recovery", "--json",
        "--directory", directory.toString())).as(err.toString()).isZero();
    JsonNode results = json().get("results");
    assertThat(results).hasSize(2);
    for (JsonNode result : results) {
      for (String field : List.of("system", "durable", "outstanding", "payload", "throughput",
          "p50Micros", "p99Micros", "p999Micros", "cpuMicrosPerCommand")) {
        assertThat(result.has(field)).as(field).isTrue();
      }
      assertThat(result.get("throughput").asLong()).isPositive();
    }
    assertThat(json().get("forceMicros").asDouble()).isPositive();
    assertThat(json().get("roundTripMicros").asDouble()).isPositive();
    assertThat(json().get("recovery").get("commands").asLong()).isPositive();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void measuresEachSiteBesideItsPrediction() throws IOException {
    assertThat(bench("--sites", "eu=2,us=1,ap=1", "--round-trips", "eu:us=4ms,10ms", "--variant",
        "sites:write=2/1", "--outstanding", "1", "--seconds", "0.2", "--json"))
        .as(err.toString()).isZero();

    assertThat(json().findValuesAsText("site")).containsExactly("ap", "eu", "us");
    assertThat(json().findValues("predictedMillis")).extracting(JsonNode::asDouble)
        .containsExactly(14.0, 4.0, 8.0);
  }

  @Test
  void comparesTypedCommandsWithBytes() throws IOException {
    assertThat(bench("--typed", "1000", "--seconds", "0.1", "--json")).as(err.toString()).isZero();

    assertThat(json().findValuesAsText("commands")).containsExactly("bytes", "typed");
    assertThat(json().findValuesAsText("failed")).containsOnly("0");
    assertThat(json().at("/ratioToBytes/0/throughput").asDouble()).isPositive();
  }

  @Test
  void measuresThroughTheClientAndInMemory() throws IOException {
    assertThat(bench("--seconds", "0.1", "--outstanding", "32", "--via", "client", "--durable",
        "false", "--json")).as(err.toString()).isZero();
    assertThat(json().get("results").get(0).get("durable").asBoolean()).isFalse();
    assertThat(json().get("ratioToForceAndRoundTrip").isNull()).isTrue();
  }

  @Test
  void aDelayBetweenMembersAddsToEachCommandOfAClientWithTls() throws IOException {
    assertThat(bench("--seconds", "0.1", "--outstanding", "4", "--via", "client", "--tls",
        "--delay", "20", "--think", "5", "--baseline", "--json")).as(err.toString()).isZero();
    assertThat(json().get("results").get(0).get("p50Micros").asDouble()).isGreaterThan(20_000);
    assertThat(json().findValuesAsText("system"))
        .containsExactly("synod-multi-paxos-client-tls", "synod-multi-paxos");
    assertThat(json().get("ratioToBaseline").get("4").asDouble()).isPositive();
  }

  /** 8 Mbit/s carry 244 copies of 4 KiB in a second, and a leader without a chain needs four. */
  @Test
  void aChainSavesTheLimitedBandwidthOfTheLeader() throws IOException {
    assertThat(bench("--seconds", "1", "--nodes", "5", "--outstanding", "8", "--payload", "4096",
        "--bandwidth", "8", "--chain", "--baseline", "--durable", "false", "--json"))
        .as(err.toString()).isZero();
    assertThat(json().findValuesAsText("system")).contains("synod-multi-paxos-chain");
    assertThat(json().get("ratioToBaseline").get("8").asDouble()).isGreaterThan(1.3);
  }

  @Test
  void showsThePartsOfTheLatency() throws IOException {
    Path chart = directory.resolve("parts.png");
    assertThat(bench("--seconds", "0.1", "--outstanding", "1,64", "--parts", chart.toString()))
        .as(err.toString()).isZero();
    assertThat(out.toString()).containsPattern("disk µs(?s:.*)\\n *64 +[\\d.]+ +[\\d.]+ +[1-9]");
    assertThat(ImageIO.read(chart.toFile()).getWidth()).isPositive();
  }

  @Test
  void comparesAWitnessWithThreeMembers() {
    assertThat(bench("witness", "--seconds", "0.1", "--rounds", "1")).as(err.toString()).isZero();
    assertThat(out.toString()).containsPattern("two and a bucket(?s:.*)outstanding +[1-9]");
  }

  @Test
  void drawsHowTheSpeedDependsOnTheSizeOfCommandsAndClusters() throws IOException {
    Path chart = directory.resolve("scaling.png");
    assertThat(bench("scaling", "--only", "sizes,nodes", "--seconds", "0.1",
        "--plot", chart.toString())).as(err.toString()).isZero();
    assertThat(out.toString()).containsPattern("1048576 +(0\\.0*)?[1-9]")
        .contains("Number of nodes");
    assertThat(ImageIO.read(chart.toFile()).getWidth()).isPositive();
  }

  @Test
  void comparesReadsOverTlsWithTheBaseline() {
    assertThat(bench("--reads", "--tls", "--baseline", "--outstanding", "8", "--seconds", "0.1"))
        .as(err.toString()).isZero();
    assertThat(out.toString()).contains("times the throughput of the baseline");
  }

  @ParameterizedTest
  @CsvSource({"leases, write with 10 holders", "leases --tcp, write with 10 holders",
      "commit, transaction"})
  void measuresLeasesAndTransactions(String benchmark, String result) {
    assertThat(bench((benchmark + " --seconds 0.1").split(" "))).as(err.toString()).isZero();
    assertThat(out.toString()).contains(result);
  }

  @Test
  void theOptionsOnThePageFitTogether() throws IOException {
    assertThat(Files.readAllLines(Path.of("../../docs/performance.md")))
        .filteredOn(line -> line.startsWith("./synod bench -")).isNotEmpty()
        .allSatisfy(line -> assertThat(CommandLine.populateCommand(new BenchCommand(),
            line.replaceAll("^./synod bench | +#.*", "").split(" +")).checkedLoads()).isNotEmpty());
  }

  @Test
  void namesTheWrongOption() {
    assertThat(bench("--peers", "etcd")).isNotZero();
    assertThat(err.toString()).contains("--peers etcd");
    assertThat(bench("--move", "--peers", "zab")).isNotZero();
    assertThat(err.toString()).contains("--peers zab");
    assertThat(bench("--move", "--recovery")).isNotZero();
    assertThat(err.toString()).contains("--move");
    assertThat(bench("--failover", "--tls")).isNotZero();
    assertThat(err.toString()).contains("--tls");
    assertThat(bench("--rate", "0")).isNotZero();
    assertThat(bench("--threads", "2", "--move")).isNotZero();
    assertThat(bench("groups", "--peers-only", "aeron")).isNotZero();
    assertThat(err.toString()).contains("--rate 0", "--threads cannot", "--peers-only aeron");
    assertThat(bench("--delay", "-1")).isNotZero();
    assertThat(err.toString()).contains("--delay");
    assertThat(bench("--outstanding", "0")).isNotZero();
    assertThat(err.toString()).contains("--outstanding 0");
  }
}
