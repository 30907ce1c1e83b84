package io.synod.examples.embedding;

import io.synod.api.host.GroupId;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.api.node.Node;
import io.synod.runtime.Synod;
import io.synod.typed.StateClient;
import io.synod.typed.TypedStateMachine;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;

/** One host of a hundred shops, each a group of its own; the argument is its configuration file. */
public final class Shops {
  private static final int SHOPS = 100;

  private Shops() {}

  /** Runs until the host stops. */
  public static void main(String[] args) throws Exception {
    try (Host host = Synod.host().configuration(Path.of(args[0]))
        .machines(group -> new TypedStateMachine<>(Inventory.TYPES, new Inventory(Map.of())))
        .onReplica(Shops::watch).start()) {
      IntStream.range(0, SHOPS).mapToObj(i -> host.create(GroupSpec.named("shop-" + i))).toList()
          .forEach(created -> created.toCompletableFuture().join());
      System.out.println(host.name() + " knows all " + SHOPS + " shops");
      restock(StateClient.of(Inventory.TYPES, host).group("shop-0"));
      host.stopped().toCompletableFuture().join();
    }
  }

  private static void watch(GroupId group, Node replica) {
    System.out.println(group.name() + " is here, as " + replica);
    replica.stopped().thenRun(() -> System.out.println(group.name() + " has left " + replica));
  }

  private static void restock(StateClient<Inventory> shop) {
    System.out.println("shop-0 has " + shop.submit(new Inventory.Restock("bolt", 10)) + " bolts");
  }
}
