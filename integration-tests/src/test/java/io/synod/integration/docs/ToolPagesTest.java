package io.synod.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.harness.RedisBenchmark;
import io.synod.integration.harness.ShellWords;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The pages about the demo and simulations. Long runs are made shorter. */
class ToolPagesTest extends PageTest {
  private static final String[] FEW_SEEDS =
      {"(--sim-seconds \\d+ )?--seeds 1-\\d+", "--seeds 1-1 --sim-seconds 2"};
  private static final String[] SHORT_RUN = {"--seed 42", "$0 --sim-seconds 1"};

  @Test
  void theDemoRunsAndItsHistoryIsLinearizable() {
    String demo = shell.run(
        Section.TRY_IT.commands("demo$", "$0 --seconds 3 --keep demo", "play$", "$0 &"));
    String numbersAndPadding = "[\\d, -]";
    assertThat(demo.replaceAll(numbersAndPadding, "")).contains(Section.TRY_IT.code("text").stream()
        .dropWhile(line -> !line.startsWith("check"))
        .map(row -> row.replaceAll(numbersAndPadding, "")).toList());
    shell.run("cp demo/history.jsonl .");
    assertThat(shell.run(Section.HISTORY.commands())).contains("linearizable");
  }

  @Test
  void simulationsFindOnlySabotage() {
    RedisBenchmark.assumeInstalled("jq");
    // SimCommandTest simulates all variants.
    shell.run(Section.SIMULATE.commands(FEW_SEEDS[0], FEW_SEEDS[1], "^.* --variant all .*\\n", "",
        "--sim-seconds 60", "--sim-seconds 1"));
    shell.run(Section.DIAGRAM.commands(SHORT_RUN));
    assertThat(directory.resolve("run.html")).isNotEmptyFile();
    assertThat(shell.run(Section.TRACE.commands(SHORT_RUN))).containsPattern("(?m)^[\\d.]+ n\\d ");
    // MutantTableTest runs --sabotage all.
    shell.run(Section.SABOTAGE.commands("votes-forgotten", "$0 --shrink-runs 0; test \\$? = 1",
        "\\n.* --sabotage all .*", ""));
  }

  @Test
  void simulationsOfHostsFindNothing() {
    // SimCommandTest runs --growth and --log.
    shell.run(Section.SIMULATE_HOSTS.commands("1-1000", "1-1", "\\n.* --(growth|log)$", ""));
  }

  @Tag("projects")
  @Test
  void aQuorumSystemInAJarIsSimulated() {
    shell.write("Half.java", Section.SIMULATE_OWN.code("java"));
    shell.run("mkdir -p apps/tools/target/quick/lib && cp " + ShellWords.root()
        + "/api/target/synod-api-*.jar apps/tools/target/quick/lib");
    shell.run(Section.SIMULATE_OWN.commands(FEW_SEEDS));
  }

  /** DemoTest runs their demo. */
  @Test
  void registersAreSimulatedAndExplained() {
    shell.run(Section.ABD.commands(FEW_SEEDS[0], FEW_SEEDS[1], "^.* demo .*\\n", ""));
  }
}
