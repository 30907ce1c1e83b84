package io.synod.integration.docs;

import static io.synod.integration.harness.ShellWords.quoted;
import static java.util.regex.Matcher.quoteReplacement;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.harness.PreviousRelease;
import io.synod.integration.harness.RedisBenchmark;
import io.synod.integration.harness.ShellWords;
import io.synod.integration.torture.TestedTickets;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The pages about demos, simulations and fault tests. Long runs are made shorter. */
class ToolPagesTest extends PageTest {
  private static final String[] FEW_SEEDS =
      {"(--sim-seconds \\d+ )?--seeds 1-\\d+", "--seeds 1-1 --sim-seconds 2"};
  private static final String ONE_FAULT = " --faults kill";

  @BeforeEach
  void allowAHeapForWholeClusters() {
    shell.run("export SYNOD_JAVA_OPTS='-Xmx2g -Djava.awt.headless=true'");
  }

  @Test
  void theDemosRunAndTheirHistoryIsLinearizable() {
    String demo = shell.run(
        Section.TRY_IT.commands("demo$", "$0 --seconds 3 --keep demo", "play$", "$0 &"));
    String numbersAndPadding = "[\\d, -]";
    assertThat(demo.replaceAll(numbersAndPadding, "")).contains(Section.TRY_IT.code("text").stream()
        .dropWhile(line -> !line.startsWith("check"))
        .map(row -> row.replaceAll(numbersAndPadding, "")).toList());
    shell.run(Section.WITNESS_DEMO.commands());
    shell.run(Section.ABD.commands(FEW_SEEDS));
    shell.run(Section.PLAYGROUND.commands("$", " &"));
    shell.run("cp demo/history.jsonl .");
    assertThat(shell.run(Section.HISTORY.commands())).contains("linearizable");
  }

  @Test
  void simulationsFindOnlySabotage() {
    RedisBenchmark.assumeInstalled("jq");
    shell.run(Section.SIMULATE.commands(FEW_SEEDS));
    shell.run(Section.DIAGRAM.commands());
    assertThat(directory.resolve("run.html")).isNotEmptyFile();
    assertThat(shell.run(Section.TRACE.commands())).containsPattern("(?m)^[\\d.]+ n\\d ");
    assertThat(shell.run(Section.SABOTAGE.commands("votes-forgotten", "$0; test \\$? = 1",
        "1-200", "1-1 --sim-seconds 1; test \\$? -le 1")))
        .containsPattern("vote-before-force.* multi-paxos .*DurableBeforeAnswer");
  }

  @Test
  void simulationsOfHostsFindNothing() {
    shell.run(Section.SIMULATE_HOSTS.commands("1-1000", "1-2", "--hosts 100", "--hosts 3"));
  }

  @Test
  void aQuorumSystemInAJarIsSimulated() {
    shell.write("Half.java", Section.SIMULATE_OWN.code("java"));
    shell.run("mkdir -p apps/tools/target/quick/lib && cp " + ShellWords.root()
        + "/api/target/synod-api-*.jar apps/tools/target/quick/lib");
    shell.run(Section.SIMULATE_OWN.commands(FEW_SEEDS));
  }

  @Test
  void faultTestsHaveNoFinding() {
    shell.run(Section.FAULTS.commands("torture$", "$0" + ONE_FAULT, "--minutes 5", "",
        "all --minutes 60", "cheap-paxos" + ONE_FAULT));
    shell.run(Section.FAULTS_IN_HOSTS.commands("multi-paxos,", "", " --minutes 20", ONE_FAULT));
    shell.run(Section.FAULTS_IN_OWN_MACHINE.commands(
        "com.example.TestedRaffle", TestedTickets.class.getName() + ONE_FAULT));
    shell.run(Section.FAULTS_IN_UPGRADE.commands(
        "'.*'", quoteReplacement(quoted(PreviousRelease.classPath())) + ONE_FAULT));
  }
}
