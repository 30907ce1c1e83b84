package io.synod.testkit.contracts;

import static io.synod.testkit.contracts.LayerTestCluster.N1;
import static io.synod.testkit.contracts.LayerTestCluster.N2;
import static io.synod.testkit.contracts.LayerTestCluster.N3;
import static io.synod.testkit.contracts.RegisterContract.committed;
import static io.synod.testkit.contracts.RegisterContract.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.api.event.RegisterEvent.Chosen;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.plugin.Plugins;
import io.synod.register.StableRegisterPlugin;
import io.synod.register.VolatileRegisterPlugin;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** A register and Synod's own in one cluster, as during a rolling restart. */
final class RegisterSwap {
  private static final int SEEDS = 30;

  private final Plugins.Register tested;
  private final Plugins.Register shipped;
  private final Supplier<LayerTestCluster<RegisterNode>> worlds;

  /** Skips the test unless both have the same kind of acceptor. */
  RegisterSwap(Plugins.Register tested, Supplier<LayerTestCluster<RegisterNode>> worlds) {
    this.tested = tested;
    this.shipped = tested.stable() ? new StableRegisterPlugin() : new VolatileRegisterPlugin();
    this.worlds = worlds;
    assumeTrue(tested.acceptorKind().equals(shipped.acceptorKind()),
        "does not apply: the register has its own kind of acceptor");
  }

  /** The leadership goes back and forth while the last leader is cut off. */
  void takeTurns() {
    LayerTestCluster<RegisterNode> world = mixed(N2);
    List<Value> log = new ArrayList<>();
    for (int round = 0; round < 2; round++) {
      lead(world, N1, N2, log);
      lead(world, N2, N1, log);
    }
    if (tested.stable()) {
      for (Plugins.Register next : List.of(shipped, tested)) {
        world.all().forEach(node -> node.restartWith(next));
        lead(world, N3, N2, log);
      }
    }
  }

  /** Both compete, in random histories. */
  void compete() {
    SeedReporter.checkSeeds(SEEDS, SEEDS, seed -> {
      RegisterRun run = new RegisterRun(mixed(N2, N3), tested.stable(), seed);
      return run.readCommit() + run.writeCommit() + run.readWriteCommit();
    });
  }

  private LayerTestCluster<RegisterNode> mixed(NodeId... withShipped) {
    LayerTestCluster<RegisterNode> world = worlds.get();
    List.of(withShipped).forEach(id -> world.node(id).restartWith(shipped));
    return world;
  }

  private static void lead(
      LayerTestCluster<RegisterNode> world, NodeId id, NodeId away, List<Value> log) {
    RegisterNode leader = world.node(id);
    int next = log.size() + 1;
    int before = leader.reads().size();
    world.lose(sent -> sent.touches(away));
    leader.read(leader.ballot(next));
    world.pass(20_000);
    assertThat(leader.reads()).as("the reads of %s", id).hasSize(before + 1);
    assertThat(committed(leader.reads().get(before)).votes().stream().map(Vote::value).toList())
        .as("what %s finds of the choices of the other register", id).isEqualTo(log);
    leader.startBallot(leader.ballot(next), log.toArray(Value[]::new));
    log.add(value(next));
    leader.write(next, value(next));
    world.pass(20_000);
    assertThat(leader.told()).contains(new Chosen(leader.ballot(next), InstanceId.of(next)));
  }
}
