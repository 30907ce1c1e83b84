package io.synod.integration.mistakes;

import com.sun.net.httpserver.HttpServer;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.node.Health;
import io.synod.api.node.Node;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.StateComparison;
import io.synod.integration.harness.QuickFounding;
import io.synod.runtime.Synod;
import io.synod.testkit.cluster.FreePorts;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Runs a host and a plain node, and answers {@code GET /MISTAKE/verb} with its own replica. */
record ShopProcess(Host host, Node plain) {
  static final String FAILED = "failed: ";

  /** Arguments: its name, the members of the hosts, those of the nodes, and the port for HTTP. */
  public static void main(String[] args) throws Exception {
    Host host = Synod.host().set("synod.node", args[0]).set("synod.members", args[1])
        .set("synod.data", "host-" + args[0]).set(QuickFounding.KEY, QuickFounding.VALUE)
        .machines(group -> Shop.machine(Stream.of(Mistake.values())
            .filter(one -> one.group().equals(group.name())).findFirst().orElseThrow()))
        .start();
    Node plain = Synod.node().set("synod.node", args[0]).set("synod.members", args[2])
        .set("synod.data", "node-" + args[0]).set(QuickFounding.KEY, QuickFounding.VALUE)
        .stateMachine(Shop.machine(Mistake.LOCALE)).start();
    ShopProcess process = new ShopProcess(host, plain);
    HttpServer server =
        HttpServer.create(new InetSocketAddress(FreePorts.HOST, Integer.parseInt(args[3])), 0);
    server.createContext("/", exchange -> {
      try (exchange) {
        String[] words = exchange.getRequestURI().getPath().split("/");
        String answer = process.answer(Mistake.valueOf(words[1]), words[2]);
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
      }
    });
    server.start();
  }

  private String answer(Mistake mistake, String verb) {
    try {
      return String.valueOf(begin(mistake, verb).toCompletableFuture().join());
    } catch (RuntimeException e) {
      return FAILED + e;
    }
  }

  private CompletionStage<?> begin(Mistake mistake, String verb) {
    if (verb.equals("create")) {
      return mistake.isOnPlainNodes() || host.group(mistake.group()).isPresent()
          ? CompletableFuture.completedStage("exists")
          : host.create(GroupSpec.named(mistake.group()));
    }
    Node node = mistake.isOnPlainNodes()
        ? plain : host.replica(mistake.group()).toCompletableFuture().join().orElseThrow();
    return switch (verb) {
      case "ready" -> Health.of(node).thenApply(Health::isReady);
      case "make" -> node.submit(Shop.TYPES.encode(new Shop.Make(mistake)));
      case "look" -> node.read(
          ReadMode.LINEARIZABLE, InstanceId.NONE, Shop.TYPES.encode(new Shop.Look(mistake)));
      case "verify" -> node.verify().thenApply(StateComparison::verdict);
      case "rebuild" -> node.rebuildFrom(new NodeId("n1"));
      default -> Health.of(node).thenApply(health -> health.warning().orElse(""));
    };
  }
}
