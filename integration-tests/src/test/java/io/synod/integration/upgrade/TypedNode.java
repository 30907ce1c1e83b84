package io.synod.integration.upgrade;

import com.sun.net.httpserver.HttpServer;
import io.synod.api.node.Node;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.Synod;
import io.synod.typed.Context;
import io.synod.typed.Keyed;
import io.synod.typed.Query;
import io.synod.typed.TypedClient;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import io.synod.typed.commit.Part;
import io.synod.typed.commit.Transactions;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * An application with a typed state, which the test operates over HTTP. It runs with the classes of
 * earlier releases, too, so it uses nothing of the tests. Only {@code /finalize} is newer.
 */
public final class TypedNode {
  static final String CLUSTER = "typed";
  static final Types<Numbers> TYPES = Types.of(1, Numbers.class).add(2, Add.class)
      .add(3, FirstMissing.class).addAll(100, Transactions.TYPES);

  record Numbers(Set<Integer> all, Transactions transactions) implements Transactions.In {}

  record Add(int number) implements Part<Numbers, Integer> {
    @Override
    public List<String> keys() {
      return List.of("number-" + number);
    }

    @Override
    public Integer prepare(Numbers state, Context context) {
      return number;
    }

    @Override
    public void commit(Numbers state, Context context) {
      state.all().add(number);
    }
  }

  /** It waits for no lock, because a backup may have caught a transaction that nobody ends. */
  record FirstMissing() implements Query<Numbers, Integer>, Keyed {
    @Override
    public List<String> keys() {
      return List.of("unlocked");
    }

    @Override
    public Integer answer(Numbers state, Context context) {
      return (int) IntStream.iterate(0, state.all()::contains, number -> number + 1).count();
    }
  }

  private TypedNode() {}

  /** The arguments are the HTTP port, the backup file, whether to restore it, and keys. */
  public static void main(String[] args) throws Exception {
    Path backup = Path.of(args[1]);
    List<String> keys = List.of(args).subList(3, args.length);
    if (Boolean.parseBoolean(args[2])) {
      try (InputStream in = Files.newInputStream(backup)) {
        builder(keys).restore(in);
      }
    }
    Node node = builder(keys).start();
    Runtime.getRuntime().addShutdownHook(new Thread(node::close));
    TypedClient<Numbers> own = new TypedClient<>(TYPES, node::submit, node::read);
    HttpServer http = HttpServer.create(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(args[0])), 0);
    serve(http, "/problem", () -> result(node.status()).problem().orElse(""));
    serve(http, "/level", () -> result(node.status()).logFormat());
    serve(http, "/first-missing", () -> own.query(new FirstMissing()));
    serve(http, "/snapshot", () -> result(node.snapshot()));
    serve(http, "/verify", () -> result(node.verify()).verdict());
    serve(http, "/finalize", () -> result(node.finalizeUpgrade()).level());
    serve(http, "/backup", () -> {
      try (InputStream in = result(node.backup())) {
        return Files.copy(in, backup, StandardCopyOption.REPLACE_EXISTING);
      }
    });
    http.start();
    try {
      result(node.stopped());
    } finally {
      http.stop(0);
    }
  }

  private static NodeBuilder builder(List<String> keys) {
    NodeBuilder builder = Synod.node().set("synod.cluster", CLUSTER).stateMachine(
        new TypedStateMachine<>(TYPES, new Numbers(new TreeSet<>(), new Transactions())));
    keys.stream().map(key -> key.split("=", 2)).forEach(key -> builder.set(key[0], key[1]));
    return builder;
  }

  private static <T> T result(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private static void serve(HttpServer http, String path, Callable<Object> action) {
    http.createContext(path, exchange -> {
      Object answer;
      try {
        answer = action.call();
      } catch (Exception e) {
        answer = e;
      }
      try (exchange) {
        exchange.sendResponseHeaders(answer instanceof Exception ? 500 : 200, 0);
        exchange.getResponseBody().write(answer.toString().getBytes(StandardCharsets.UTF_8));
      }
    });
  }
}
