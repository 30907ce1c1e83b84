package io.synod.tools.bank;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.Variants;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The oracle of each typed feature finds its mutants, in runs that sound code passes. */
@Tag("simulation")
class BankMutantsTest {
  @ParameterizedTest
  @CsvSource({
      "aborted-part-writes, TRANSACTIONS, AbortLeavesNothing",
      "locks-ignored, TRANSACTIONS, PreparedCanCommit",
      "time-cached, CACHES, NoStaleCachedRead",
      "cache-lease-ends-early, CACHES, NoStaleCachedRead",
      "cache-pause-uncounted, CACHES, NoStaleCachedRead",
      "version-too-early, UPGRADE, VersionAwaitsMembers",
      "watch-frozen, WATCHES, Liveness"})
  void eachMutantIsFound(String name, BankProgram.Use use, String property) {
    Simulation nodes =
        Simulation.of(new Variants().multiPaxos()).nodes(3).faults(Set.of()).load(1, 100);
    Simulation broken =
        BankProgram.in(nodes, Set.of(use), (Flaw) BankMutants.named(name).alteration());

    OptionalLong seed = LongStream.rangeClosed(1, 50)
        .filter(each -> broken.seed(each).run().property().equals(property)).findFirst();

    assertThat(seed).isPresent();
    assertThat(BankProgram.in(nodes, Set.of(use), Flaw.NONE).seed(seed.getAsLong()).run()
        .violations()).isEmpty();
  }
}
