package io.synod.tools.bench.peers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.synod.tools.report.Row;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drawing the charts takes some seconds. */
@Tag("slow")
class ComparisonReportTest {
  private static final Load THREADS = new Load(Load.Kind.threads, 200, 128);
  private static final Load RATE = new Load(Load.Kind.arrivals, 1_000, 128);

  private ComparisonReport results;

  @BeforeEach
  void create(@TempDir Path directory) {
    results = new ComparisonReport(true, directory.resolve("a.png"), directory.resolve("b.png"));
  }

  private static Row round(double throughput, double p50, double p99, double cpu) {
    return new Row().put("throughput", throughput).put("p50", p50).put("p99", p99).put("p999", p99)
        .put("cpu", cpu).put("stolen", 0).put("failed", 0).put("warmUp", 7).put("level", true)
        .put("overloaded", false);
  }

  private String written(boolean json) throws IOException {
    StringWriter out = new StringWriter();
    results.report().write(new PrintWriter(out), json);
    return out.toString();
  }

  @Test
  void eachRatioIsAgainstTheOtherSystemThatIsBestInIt() throws IOException {
    results.add("a", THREADS, round(300, 50, 40, 90));
    results.add("synod", THREADS, round(900, 10, 10, 10));
    results.add("b", THREADS, round(100, 20, 80, 5));

    JsonNode ratios = new ObjectMapper().readTree(written(true)).at("/ratioToBestOther/0");
    assertThat(Stream.of("throughput", "p50", "p99", "cpu").map(n -> ratios.get(n).asDouble()))
        .containsExactly(3.0, 0.5, 0.25, 2.0);
  }

  @Test
  void eachLimitStandsBesideTheSameFigureOfSynod() throws IOException {
    Load single = Load.window(1, 128);
    results.add("synod", THREADS, round(900, 10, 10, 10));
    results.add("synod", single, round(2_000, 300, 900, 10));
    results.addLimit(THREADS, 1_800);
    results.addLimit(single, 200);

    assertThat(new ObjectMapper().readTree(written(true)).at("/ratioToLimit").findValues("ratio"))
        .extracting(JsonNode::asDouble).containsExactly(0.5, 1.5);
  }

  @Test
  void anOverloadIsShownAndGivesNoRatio() throws IOException {
    results.add("synod", RATE, round(1_000, 10, 10, 10));
    results.add("slow", RATE, round(500, 1e6, 1e6, 10).put("overloaded", true));
    results.add("silent", RATE, round(0, 0, 0, 10).put("overloaded", true));

    assertThat(written(false)).containsPattern("slow .* overloaded").doesNotContain("multiple");
  }

  @Test
  void aStallAtALowerRateIsNotTheLimitInTheChart() {
    List<Load> rates =
        Stream.of(1, 2, 3, 4).map(rate -> new Load(Load.Kind.arrivals, rate, 128)).toList();
    rates.forEach(rate ->
        results.add("other", rate, round(1, 1, 1, 1).put("overloaded", rate.number() != 2)));

    assertThat(results.legend("other", rates)).isEqualTo("other, overloaded at 3");
  }

  @Test
  void aLoadThatOverloadsOnlySynodIsAmongTheRatios() throws IOException {
    results.add("synod", RATE, round(500, 1e6, 1e6, 10).put("overloaded", true));
    results.add("other", RATE, round(1_000, 10, 10, 10));
    assertThat(written(false)).containsPattern("(?s)best other system:.* overloaded +- +- +- ");
    JsonNode ratios = new ObjectMapper().readTree(written(true)).at("/ratioToBestOther/0");
    assertThat(ratios.get("overloaded").asBoolean()).isTrue();
    assertThat(ratios.hasNonNull("throughput")).isFalse();
  }

  @Test
  void aSystemThatWasNotLevelInOneRoundIsNamed() throws IOException {
    results.add("synod", THREADS, round(1, 1, 1, 1));
    results.add("cold", THREADS, round(1, 1, 1, 1));
    results.add("cold", THREADS, round(1, 1, 1, 1).put("level", false));

    assertThat(written(false)).doesNotContain("synod did not")
        .contains("cold did not become stable within the limit (200 threads × 128 B)");
  }

  @Test
  void aFailedSystemFailsTheCommandAndCostsNoOtherResult() throws IOException {
    results.add("other", THREADS, round(4_321, 1, 1, 1));
    results.fail("synod did not end");

    assertThat(written(false)).contains("4,321", "synod did not end");
    assertThat(results.report().passed()).isFalse();
  }
}
