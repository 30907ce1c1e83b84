package io.synod.examples.embedding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.synod.api.node.Node;
import io.synod.examples.embedding.Inventory.Restock;
import io.synod.examples.embedding.Inventory.Stock;
import io.synod.junit.SynodCluster;
import io.synod.typed.StateClient;
import io.synod.typed.TypedStateMachine;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class InventoryClusterTest {
  @RegisterExtension
  static final SynodCluster CLUSTER = SynodCluster.of(() ->
      new TypedStateMachine<>(Inventory.TYPES, new Inventory(Map.of())));

  @Test
  void theStockSurvivesTheLeader() throws Exception {
    String leader = CLUSTER.leader();
    shop(leader).submit(new Restock("bolt", 10));

    CLUSTER.kill(leader);

    assertEquals(10, shop(CLUSTER.leader()).query(new Stock("bolt")));
  }

  private static StateClient<Inventory> shop(String name) {
    Node node = CLUSTER.node(name);
    return StateClient.of(Inventory.TYPES, node);
  }
}
