package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.NodeId;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * All nodes run on a machine with too few processors: each of them runs for a short while and then
 * waits for its turn, often for longer than a heartbeat takes.
 */
@Tag("simulation")
class BusyMachineTest {
  private static final int SEEDS = 30;
  private static final long FROM = 2 * EventSimulator.SECOND;
  private static final long UNTIL = 22 * EventSimulator.SECOND;
  private static final long LOOK = 10 * EventSimulator.MILLI;

  /** Three nodes with slow turns, and measurements of them. */
  private abstract static class Busy implements RunScript {
    private final long longestWait;
    EventSimulator simulator;
    List<SimulatedNode> nodes;

    Busy(int longestWaitMillis) {
      this.longestWait = longestWaitMillis * EventSimulator.MILLI;
    }

    @Override
    public final void begin(EventSimulator runs, List<SimulatedNode> all) {
      simulator = runs;
      nodes = all;
      nodes.forEach(node -> waitAgain(simulator.stream("waits of " + node.id()), node));
      simulator.after(FROM, () -> {
        happens();
        lookAgain();
      });
    }

    private void waitAgain(SeededRandom random, SimulatedNode node) {
      if (simulator.now() < UNTIL) {
        node.pause(random.nextLong(longestWait));
        simulator.after(longestWait / 2 + random.nextLong(longestWait),
            () -> waitAgain(random, node));
      }
    }

    private void lookAgain() {
      if (simulator.now() < UNTIL) {
        look();
        simulator.after(LOOK, this::lookAgain);
      }
    }

    abstract void happens();

    abstract void look();

    void run(String variant, long seed) {
      SimulationReport report = Simulation.of(new Variants().named(variant)).nodes(3).seed(seed)
          .seconds(UNTIL / EventSimulator.SECOND).candidates(3).load(1, 100)
          .faults(EnumSet.of(FaultKind.PAUSE)).onlyFaults(Set.of()).script(this, false).run();
      assertThat(report.violations()).as("%s", report).isEmpty();
    }
  }

  /** All are killed and started at once. */
  private static final class AllKilled extends Busy {
    private Optional<NodeId> leader = Optional.empty();
    private int leaders;
    private long without;

    AllKilled(int longestWaitMillis) {
      super(longestWaitMillis);
    }

    @Override
    void happens() {
      nodes.forEach(SimulatedNode::crash);
      nodes.forEach(SimulatedNode::start);
    }

    @Override
    void look() {
      Optional<NodeId> agreed = nodes.stream().map(SimulatedNode::id)
          .filter(id -> nodes.stream().allMatch(node -> node.trusts(id))).findFirst();
      without += agreed.isEmpty() ? LOOK : 0;
      if (agreed.isPresent() && !agreed.equals(leader)) {
        leaders++;
        leader = agreed;
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"fall, 100, 300", "fall, 200, 500", "fall, 400, 900", "spring, 200, 500"})
  void afterAKillOfAllOneStableLeaderIsElected(
      String variant, int longestWaitMillis, int withoutMillis) {
    long without = 0;
    int leaders = 0;
    for (long seed = 1; seed <= SEEDS; seed++) {
      AllKilled busy = new AllKilled(longestWaitMillis);
      busy.run(variant, seed);
      assertThat(busy.leaders).as("leaders in 20 s, seed %s", seed).isBetween(1, 3);
      leaders += busy.leaders;
      without += busy.without;
    }
    assertThat((double) leaders / SEEDS).as("leaders in a run, on average").isLessThan(1.7);
    assertThat(without / SEEDS / EventSimulator.MILLI)
        .as("ms of 20 s in which nodes disagree on the leader")
        .isLessThan(withoutMillis);
  }

  /** One restarts, and another one stops for good a moment later. */
  private static final class OneLeft extends Busy {
    private final int restarts;
    private long applied;
    private long appliedAt;
    private long longest;

    OneLeft(int longestWaitMillis, int restarts) {
      super(longestWaitMillis);
      this.restarts = restarts;
    }

    @Override
    void happens() {
      appliedAt = simulator.now();
      SimulatedNode one = nodes.get(restarts);
      one.crash();
      simulator.after(EventSimulator.SECOND / 2, one::start);
      simulator.after(2 * EventSimulator.SECOND, nodes.get((restarts + 1) % nodes.size())::crash);
    }

    @Override
    void look() {
      long now = nodes.stream().filter(SimulatedNode::up).mapToLong(SimulatedNode::applied).max()
          .orElse(0);
      if (now > applied) {
        applied = now;
        appliedAt = simulator.now();
      }
      longest = Math.max(longest, simulator.now() - appliedAt);
    }
  }

  @ParameterizedTest
  @CsvSource({"fall, 100", "fall, 400", "spring, 200"})
  void twoOfThreeServeAfterARestartAndAStop(String variant, int longestWaitMillis) {
    for (int seed = 1; seed <= 3; seed++) { // each node restarts once
      OneLeft busy = new OneLeft(longestWaitMillis, seed % 3);
      busy.run(variant, seed);
      assertThat(busy.longest / EventSimulator.MILLI).as("ms without a command, seed %s", seed)
          .isLessThan(3_000);
    }
  }
}
