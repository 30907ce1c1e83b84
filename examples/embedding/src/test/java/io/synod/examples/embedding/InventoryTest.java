package io.synod.examples.embedding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.node.Node;
import io.synod.examples.embedding.Inventory.Restock;
import io.synod.examples.embedding.Inventory.Sell;
import io.synod.examples.embedding.Inventory.Stock;
import io.synod.runtime.Synod;
import io.synod.typed.RequestFailedException;
import io.synod.typed.StateClient;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.blocks.LeaderTask;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InventoryTest {
  @TempDir Path directory;

  private Node start() throws Exception {
    return Synod.node().set("synod.node", "n1").set("synod.members", "n1@127.0.0.1:1")
        .set("synod.transport", "local").set("synod.data", directory.toString())
        .stateMachine(new TypedStateMachine<>(Inventory.TYPES, new Inventory(Map.of())))
        .start();
  }

  @Test
  void itemsThatAreNotInStockCannotBeSold() throws Exception {
    try (Node node = start()) {
      var shop = StateClient.of(Inventory.TYPES, node);

      assertThat(shop.submit(new Restock("bolt", 1))).isEqualTo(1);
      assertThat(shop.submit(new Sell("bolt"))).isZero();
      assertThatThrownBy(() -> shop.submit(new Sell("bolt")))
          .isInstanceOfSatisfying(RequestFailedException.class,
              e -> assertThat(e.kind()).isEqualTo(RequestFailedException.Kind.REFUSED));
      assertThat(shop.submit(new Restock("bolt", 3))).isEqualTo(3);
    }
  }

  @Test
  void theLeaderRestocksWhatIsSoldOut() throws Exception {
    try (Node node = start(); var customer = StateClient.of(Inventory.TYPES, node)) {
      var stock = new LinkedBlockingQueue<Long>();
      customer.watch(new Stock("bolt"), stock::add);
      assertThat(stock.poll(1, TimeUnit.MINUTES)).isZero();

      node.addListener(new LeaderTask("restock", token -> {
        try (var shop = StateClient.of(Inventory.TYPES, node.asLeader(token))) {
          if (shop.query(new Inventory.Stock("bolt")) == 0) {
            shop.submit(new Inventory.Restock("bolt", 10));
          }
        }
      }).restartingAfter(Duration.ofSeconds(1)));

      assertThat(stock.poll(1, TimeUnit.MINUTES)).isEqualTo(10);
    }
  }

  @Test
  void aRestartedNodeContinuesFromItsSnapshotAndLog() throws Exception {
    try (Node node = start()) {
      var shop = StateClient.of(Inventory.TYPES, node);
      shop.submit(new Restock("bolt", 10));
      node.snapshot().toCompletableFuture().get();
      shop.submit(new Sell("bolt"));
    }
    try (Node node = start()) {
      var shop = StateClient.of(Inventory.TYPES, node);
      assertThat(shop.query(new Stock("bolt"))).isEqualTo(9);
    }
  }
}
