package io.synod.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.plugin.Settings;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After random faults there is one leader, who stays. */
class OmegaRandomTest {
  private static final int SOME_SEEDS = 40;
  private static final int ALL_SEEDS = 100;

  @Tag("simulation")
  @Test
  void afterTheFaultsEndThereIsOneLeader() {
    oneLeaderRemains(0, SOME_SEEDS);
  }

  @Test
  @Tag("simulation")
  void afterManyOtherFaultsThereIsOneLeader() {
    oneLeaderRemains(SOME_SEEDS, ALL_SEEDS);
  }

  private static void oneLeaderRemains(int from, int to) {
    for (int seed = from; seed < to; seed++) {
      Random random = new Random(seed);
      SimulatedElections world = Omega.of(2 + random.nextInt(4), seed, Settings.DEFAULTS);
      world.startAll();
      trouble(world, random);
      heal(world);
      assertThat(world.runUntil(10_000, SimulatedElections::agreed)).as("seed %d", seed)
          .isNotNegative();
      world.run(5_000);
      world.forgetHistory();
      world.run(60_000);
      assertThat(world.agreed()).as("seed %d", seed).isTrue();
      for (String id : world.ids()) {
        assertThat(world.history(id)).as("seed %d, %s", seed, id).isEmpty();
      }
    }
  }

  private static void trouble(SimulatedElections world, Random random) {
    for (int i = 0; i < 30; i++) {
      List<String> ids = world.ids();
      String one = ids.get(random.nextInt(ids.size()));
      String other = ids.get(random.nextInt(ids.size()));
      switch (random.nextInt(8)) {
        case 0 -> crash(world, one);
        case 1, 2 -> restart(world, one);
        case 3 -> world.cut(one, other);
        case 4 -> world.cutBoth(one, other);
        case 5 -> world.healLinks();
        case 6 -> world.lossy(random.nextDouble() * 0.6, 1 + random.nextInt(400));
        default -> world.stall(one, random.nextInt(1_500));
      }
      depose(world, random, other);
      world.run(random.nextInt(1_000));
    }
  }

  private static void crash(SimulatedElections world, String id) {
    if (world.isUp(id)) {
      world.crash(id);
    }
  }

  private static void restart(SimulatedElections world, String id) {
    crash(world, id);
    world.start(id);
  }

  private static void depose(SimulatedElections world, Random random, String id) {
    if (random.nextInt(5) == 0 && world.isUp(id)) {
      world.election(id).onDeposed();
    }
  }

  private static void heal(SimulatedElections world) {
    world.healLinks();
    world.lossy(0, 5);
    world.ids().stream().filter(id -> !world.isUp(id)).forEach(world::start);
  }
}
