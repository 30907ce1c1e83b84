package io.synod.typed.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.oracle.Violation;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.Variants;
import io.synod.testkit.simulator.machine.Application;
import io.synod.testkit.simulator.machine.SnapshotBytes;
import io.synod.typed.blocks.Counters;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class CacheSimulationTest {
  private static final int SEEDS = Integer.getInteger("seeds", 3);
  /** With all faults, a cluster serves too seldom for caches to fill. */
  private static final Set<FaultKind> MILD = EnumSet.of(FaultKind.CRASH, FaultKind.CRASH_ALL,
      FaultKind.PAUSE, FaultKind.CLOCK_DRIFT, FaultKind.CLOCK_SET);

  private static Simulation run(String variant, long seed, CachingClients clients) {
    Application tally = new Application(
        () -> new NotesAsCommands(clients::noted), () -> new NotesAsCommands(note -> {}),
        random -> Tally.TYPES.encode(new Counters.Add("other", 1)), null, SnapshotBytes::of, null);
    return clients.in(Simulation.of(new Variants().named(variant)), tally)
        .seconds(CachingClients.SECONDS).load(1, 100).seed(seed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "paxos", "cheap-paxos", "vertical-paxos", "disk-paxos"})
  void noCachedReadIsStaleUnderFaultsAndChangesOfMembers(String variant) {
    int hits = 0;
    int writes = 0;
    for (int seed = 1; seed <= SEEDS; seed++) {
      CachingClients clients = new CachingClients(CachingClients.Mutant.NONE);
      assertThat(run(variant, seed, clients).reconfigure(seed % 3 == 0)
          .faults(seed % 3 == 1 ? EnumSet.allOf(FaultKind.class) : MILD).run().violations())
          .as("seed " + seed).isEmpty();
      hits += clients.hits();
      writes += clients.writes();
    }
    assertThat(hits).isGreaterThan(100);
    assertThat(writes).isGreaterThan(10);
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void aMutantIsCaught(CachingClients.Mutant mutant) {
    assertThat(LongStream.rangeClosed(1, 50)
        .mapToObj(seed -> run("multi-paxos", seed, new CachingClients(mutant)).faults(Set.of()))
        .flatMap(run -> run.run().violations().stream()).map(Violation::property).findFirst())
        .contains("NoStaleCachedRead");
  }
}
