package io.synod.examples.embedding;

import io.synod.examples.embedding.Inventory.Restock;
import io.synod.examples.embedding.Inventory.Sell;
import io.synod.examples.embedding.Inventory.Stock;
import io.synod.testkit.simulator.SimulatedCluster;
import io.synod.typed.Command;
import io.synod.typed.TypedStateMachine;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SimulatedInventoryTest {
  @Test
  void survivesFaults() {
    SimulatedCluster.of(
        () -> new TypedStateMachine<>(Inventory.TYPES, new Inventory(Map.of())))
        .commands(random -> Inventory.TYPES.encode(command(random)))
        .queries(random -> Inventory.TYPES.encode(new Stock(item(random))))
        .seconds(2).seeds(1, 5).check();
  }

  private static Command<Inventory, Long> command(RandomGenerator random) {
    return random.nextBoolean()
        ? new Restock(item(random), random.nextInt(3)) : new Sell(item(random));
  }

  private static String item(RandomGenerator random) {
    return "item " + random.nextInt(5);
  }
}
