package io.synod.examples.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.node.Node;
import io.synod.runtime.Synod;
import io.synod.typed.StateClient;
import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WarehouseTest {
  @Test
  void commandsThatOverloadTheNodeTakeEffectOnce(@TempDir Path directory) throws Exception {
    String item = "x".repeat(10_000);
    try (Node node = Synod.node().set("synod.cluster", "warehouse").set("synod.node", "n1")
        .set("synod.members", "n1@127.0.0.1:1").set("synod.transport", "local")
        .set("synod.data", directory.toString()).set("synod.loop.queue-bytes", "64K")
        .set("synod.replication.max-waiting-bytes", "1M")
        .stateMachine(Warehouse.machine()).start()) {
      var shop = StateClient.of(Inventory.TYPES, node);
      Warehouse.restock(shop, Collections.nCopies(300, new Inventory.Restock(item, 1)));
      assertThat(shop.query(new Inventory.Stock(item))).isEqualTo(300);
    }
  }
}
