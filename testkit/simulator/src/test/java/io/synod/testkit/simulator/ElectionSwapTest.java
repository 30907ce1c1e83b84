package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.election.fixed.FixedPlugin;
import io.synod.election.lease.LeaseElectionPlugin;
import io.synod.election.omega.LowestIdPlugin;
import io.synod.election.omega.OmegaPlugin;
import io.synod.election.omega.QuorumConnectedPlugin;
import io.synod.election.omega.RoundTripPlugin;
import io.synod.election.omega.UnstableProcessesPlugin;
import io.synod.testkit.simulator.node.OtherFile;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.node.SimulatedReplica;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A running cluster gets another election, node by node. */
@Tag("simulation")
class ElectionSwapTest {
  private static final long STEP = 2 * EventSimulator.SECOND;
  private static final long TICK = 10 * EventSimulator.MILLI;
  private static final long DOWN = 500 * EventSimulator.MILLI;
  private static final Map<String, Plugins.Election> ALL = Stream.of(new OmegaPlugin(),
          new QuorumConnectedPlugin(), new UnstableProcessesPlugin(), new LowestIdPlugin(),
          new RoundTripPlugin(), new LeaseElectionPlugin(), new FixedPlugin())
      .collect(Collectors.toMap(Plugin::name, plugin -> plugin, (a, b) -> a, TreeMap::new));

  static Stream<Arguments> pairs() {
    return ALL.keySet().stream().flatMap(from -> ALL.keySet().stream()
        .filter(to -> !to.equals(from)).map(to -> Arguments.of(from, to)));
  }

  @ParameterizedTest
  @MethodSource("pairs")
  void everyNodeIsReadyAfterEachStep(String from, String to) {
    swap(from, to);
  }

  private static Variant with(String election, String fixedLeader) {
    return new Variants().multiPaxos().with(ALL.get(election))
        .with(FixedPlugin.LEADER, fixedLeader);
  }

  /** The leader n1 is restarted last; a new fixed election names another node. */
  private static void swap(String from, String to) {
    Variant next = with(to, "n2");
    OtherFile file =
        new OtherFile(SimulatedReplica.factory(next), next.settings(), Optional.empty(), false);
    List<String> seen = new ArrayList<>();
    long[] pause = new long[2];
    SimulationReport report = Simulation.of(with(from, "n1")).nodes(3).candidates(3).seconds(8.1)
        .faults(EnumSet.noneOf(FaultKind.class)).load(1, 100)
        .script((simulator, nodes) -> {
          for (int step = 1; step <= 3; step++) {
            SimulatedNode node = nodes.get(3 - step);
            simulator.after(step * STEP, node::crash);
            simulator.after(step * STEP + DOWN, () -> node.start(file));
            simulator.after((step + 1) * STEP - 1, () -> seen.add(state(nodes)));
          }
          for (long at = STEP; at < 4 * STEP; at += TICK) {
            simulator.after(at, () -> {
              pause[0] = nodes.stream().anyMatch(SimulatedNode::leading) ? 0 : pause[0] + TICK;
              pause[1] = Math.max(pause[1], pause[0]);
            });
          }
        }, false).run();
    assertThat(report.firstViolation()).isEmpty();
    assertThat(seen).containsExactly("1 leaders, 3 ready, 3 warn", "1 leaders, 3 ready, 3 warn",
        "1 leaders, 3 ready, 0 warn");
    assertThat(pause[1]).as("no longer than a lease").isLessThan(1200 * EventSimulator.MILLI);
  }

  private static String state(List<SimulatedNode> nodes) {
    List<NodeProcess> all = nodes.stream().limit(3).map(SimulatedNode::process).toList();
    return all.stream().flatMap(node -> node.leader().stream()).distinct().count() + " leaders, "
        + all.stream().filter(node -> node.leader().isPresent() && node.problem().isEmpty()).count()
        + " ready, " + all.stream().flatMap(node -> node.warning().stream())
            .filter(text -> text.contains("synod.election is")).count() + " warn";
  }
}
