package io.synod.tools.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.tools.report.Report;
import io.synod.tools.report.Row;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The frame, with scenarios that measure nothing. */
class ScenarioRunnerTest {
  @TempDir
  private Path files;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private Scenario scenario = run -> Report.of(List.of(new Row()
      .put("throughput", "commands/s", 12_345L).put("rounds", List.of(1.5)).show("good", true)));

  @Command(name = "sample")
  private final class Sample implements Callable<Integer> {
    @Mixin
    private final NumberOption seconds = NumberOption.seconds(5, "how long");
    @Mixin
    private final DirectoryOption directory = new DirectoryOption();
    @Mixin
    private final ScenarioRunner runner = new ScenarioRunner();

    @Override
    public Integer call() throws Exception {
      return runner.run(directory, run -> scenario.measure(run).put("millis", seconds.millis()));
    }
  }

  private int execute(String... options) {
    return new CommandLine(new Sample()).setOut(new PrintWriter(out)).setErr(new PrintWriter(err))
        .execute(Stream.concat(Stream.of("--directory", files.toString()), Stream.of(options))
            .toArray(String[]::new));
  }

  @Test
  void jsonHasTheNamedValues() {
    assertThat(execute("--json")).isZero();
    assertThat(out.toString().lines())
        .containsExactly("{\"results\":[{\"throughput\":12345,\"rounds\":[1.5]}],\"millis\":5000}");
  }

  @Test
  void aTableHasTheValuesWithHeadings() {
    assertThat(execute()).isZero();
    assertThat(out.toString().lines())
        .startsWith("commands/s  good", "----------  ----", "    12,345  yes");
  }

  @Test
  void aNumberOutsideItsRangeIsWrongUsage() {
    assertThat(execute("--seconds", "3600")).isZero();
    assertThat(execute("--seconds", "3601")).isEqualTo(2);
    assertThat(execute("--seconds", "0")).isEqualTo(2);
    assertThat(err.toString()).contains("--seconds 0: expected a number from 1 to 3600");
  }

  @Test
  void aFailedCheckFailsTheCommandButKeepsItsResults() {
    scenario = run -> new Report().line("measured").require(false).require(true);
    assertThat(execute()).isOne();
    assertThat(out.toString()).startsWith("measured");
  }

  @Test
  void aFailedScenarioClosesEverythingNewestFirstAndLeavesNoFiles() {
    List<String> closed = new ArrayList<>();
    scenario = run -> {
      run.own(() -> closed.add("cluster"));
      run.part().own(() -> closed.add("client"));
      run.own(() -> Files.delete(files.resolve("missing")));
      throw new IllegalStateException("no leader");
    };
    assertThat(execute()).isOne();
    assertThat(closed).containsExactly("client", "cluster");
    assertThat(files).isEmptyDirectory();
  }

  @Test
  void onlyNewAndWholeRowsOfAnotherProcessAreRead() throws IOException {
    String output = "{\"row\":{\"a\":1}}\nnoise\n{\"row\":{\"a\":\"Infinity\"}}\n{\"row\":{\"a";
    assertThat(Row.column(Fork.read(output, 1), "a")).containsExactly(Double.POSITIVE_INFINITY);
  }
}
