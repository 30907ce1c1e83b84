package io.synod.tools.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.server.Main;
import io.synod.testkit.mutation.Mutants;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code sim --sabotage all} with few mutants. SabotageTest finds each of the others. */
@Tag("simulation")
class MutantTableTest {
  private final StringWriter out = new StringWriter();

  @Test
  void aFoundMutantIsListedWithTheViolatedProperty() throws InterruptedException {
    MutantTable table = new MutantTable(
        Mutants.all().stream().filter(each -> each.name().equals("vote-before-force")).toList(),
        mutant -> seed -> SimCommand.runOf(
            List.of("--sabotage=" + mutant.name(), "--seed=" + seed, "--sim-seconds=1")),
        new SeedRange(1, 1), false);

    assertThat(table.hunt(new PrintWriter(out))).isZero();
    assertThat(out.toString())
        .containsPattern("vote-before-force.* multi-paxos .*DurableBeforeAnswer");
  }

  @Test
  void runsThatAreTooShortToFindAllMutantsFail() {
    assertThat(Main.commandLine().setOut(new PrintWriter(out))
        .execute("sim --mix --sabotage all --seed 1 --faults none --sim-seconds 0.001".split(" ")))
        .isOne();
    assertThat(out.toString()).contains("locks-ignored", "watch-frozen");
  }
}
