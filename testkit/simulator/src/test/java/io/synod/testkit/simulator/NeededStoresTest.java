package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import java.net.URI;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The simulator destroys no store without which the cluster cannot go on. */
@Tag("simulation")
class NeededStoresTest {

  /** Each node is a member, so it does not matter which one the seed picks. */
  private static SimulationReport withAttemptToWipe(
      String variant, int nodes, int candidates, Consumer<Story> plot) {
    Simulation simulation = Simulation.of(new Variants().named(variant)).nodes(nodes)
        .candidates(candidates).seconds(15).load(0, 1000).faults(EnumSet.of(FaultKind.WIPED_DISK))
        .onlyFaults(Set.of("wiped-disk.3"));
    SimulationReport report = LongStream.range(1, 200)
        .mapToObj(seed -> simulation.seed(seed).script(new Story(plot), true).run())
        .filter(run -> !run.injected().isEmpty()).findFirst().orElseThrow();
    assertThat(report.violations()).as("%s", report).isEmpty();
    return report;
  }

  @ParameterizedTest
  @CsvSource({"multi-paxos, 1", "multi-paxos, 2", "shared-storage, 1", "disk-paxos, 1"})
  void aStoreThatEachQuorumOrTheOnlyLeaderNeedsStays(String variant, int nodes) {
    assertThat(withAttemptToWipe(variant, nodes, nodes, story -> {}).counts())
        .doesNotContainKey(FaultKind.WIPED_DISK);
  }

  @Test
  void oneOfSeveralProcessesAtASinglePassiveAcceptorMayLoseItsStore() {
    assertThat(withAttemptToWipe("shared-storage", 3, 3, story -> {}).counts())
        .containsKey(FaultKind.WIPED_DISK);
  }

  @Test
  void aStoreMayBeLostOnceTheClusterHasGrown() {
    Seat third = new Seat(NodeId.of("n3"), URI.create("node://n3:1"), Role.ACCEPTOR);

    assertThat(withAttemptToWipe(
        "multi-paxos", 2, 3, story -> story.change(0.5, 1, new Change.Add(third))).counts())
        .containsKey(FaultKind.WIPED_DISK);
  }
}
