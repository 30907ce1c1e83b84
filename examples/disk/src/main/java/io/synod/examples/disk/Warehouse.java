package io.synod.examples.disk;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.examples.disk.Inventory.Restock;
import io.synod.examples.disk.Inventory.Stock;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.Synod;
import io.synod.typed.RequestFailedException;
import io.synod.typed.StateClient;
import io.synod.typed.Table;
import io.synod.typed.rocksdb.RocksStateMachine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/**
 * One node of an inventory on disk. The arguments are its configuration file, a local HTTP port,
 * and optionally a backup to begin with. The port has no protection: it is for trying things.
 */
public final class Warehouse {
  private static final int NAME_BYTES = 750;
  private static final int AT_ONCE = 1_000;

  private Warehouse() {}

  /** The state machine of a node. */
  public static RocksStateMachine<Inventory> machine() {
    return new RocksStateMachine<>(Inventory.TYPES, new Inventory(Table.empty(), Table.empty()));
  }

  /** Runs until the node stops. */
  public static void main(String[] args) throws Exception {
    NodeBuilder builder = Synod.node().configuration(Path.of(args[0]));
    if (args.length > 2) {
      try (InputStream backup = Files.newInputStream(Path.of(args[2]))) {
        builder.stateMachine(machine()).restore(backup);
      }
    }
    HttpServer http = HttpServer.create(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(args[1])), 0);
    try (Node node = builder.stateMachine(machine()).start()) {
      http.createContext("/", exchange -> serve(node, exchange));
      http.start();
      System.out.println("the warehouse is open");
      node.stopped().toCompletableFuture().join();
    } finally {
      http.stop(0);
    }
  }

  private static void serve(Node node, HttpExchange exchange) throws IOException {
    InputStream answer;
    try {
      answer = answer(node, exchange.getRequestURI().getPath().substring(1).split("/"));
      exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, 0);
    } catch (RuntimeException e) {
      answer = line(e);
      exchange.sendResponseHeaders(HttpURLConnection.HTTP_BAD_REQUEST, 0);
    }
    try (InputStream body = answer) {
      body.transferTo(exchange.getResponseBody());
    }
    exchange.close();
  }

  private static InputStream answer(Node node, String[] words) {
    var shop = StateClient.of(Inventory.TYPES, node);
    return switch (words[0]) {
      case "open" -> line("the warehouse is open");
      case "restock" -> line(shop.submit(new Restock(words[1], Integer.parseInt(words[2]))));
      case "stock" -> line(shop.query(new Stock(words[1])) + " free");
      case "fill" -> line(fill(shop, Integer.parseInt(words[1])));
      case "replace" -> change(node, new Change.Replace(NodeId.of(words[1]), Seat.parse(words[2])));
      case "add" -> change(node, new Change.Add(Seat.parse(words[1])));
      case "backup" -> node.backup().toCompletableFuture().join();
      default -> throw new IllegalArgumentException("there is no request " + words[0]);
    };
  }

  /** Adds items with random names of 1,000 characters. */
  private static String fill(StateClient<Inventory> shop, int megabytes) {
    Random random = new Random();
    for (int done = 0; done < megabytes; done++) {
      restock(shop, Stream.generate(() -> {
        byte[] name = new byte[NAME_BYTES];
        random.nextBytes(name);
        return new Restock(Base64.getEncoder().encodeToString(name), 1);
      }).limit(AT_ONCE).toList());
    }
    return "added " + megabytes + " MB";
  }

  /** Sends all at once. A node with little free heap rejects some, which then go one by one. */
  static void restock(StateClient<Inventory> shop, List<Restock> commands) {
    var answers = commands.stream().map(shop::submitAsync).toList();
    List<Restock> rejected = new ArrayList<>();
    for (int i = 0; i < commands.size(); i++) {
      try {
        answers.get(i).toCompletableFuture().join();
      } catch (CompletionException e) {
        if (!(e.getCause() instanceof RequestFailedException failed && failed.isRetryable())) {
          throw e;
        }
        rejected.add(commands.get(i));
      }
    }
    rejected.forEach(shop::submit);
  }

  private static InputStream change(Node node, Change change) {
    ChangeOutcome outcome =
        node.membership().change(change, System.out::println).toCompletableFuture().join();
    return line(outcome instanceof ChangeOutcome.Active active
        ? "the members are " + active.configuration().ids() : outcome);
  }

  private static InputStream line(Object text) {
    return new ByteArrayInputStream((text + "\n").getBytes(StandardCharsets.UTF_8));
  }
}
