package io.synod.integration;

import static io.synod.integration.harness.Waiting.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.admin.AdminRoute;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.api.host.HostChange;
import io.synod.api.log.Position;
import io.synod.api.membership.Change;
import io.synod.api.membership.MemberGoal;
import io.synod.api.membership.Membership;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeListener;
import io.synod.api.node.OpenWork;
import io.synod.api.replication.ForwardingStateMachine;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.StateMachine;
import io.synod.examples.embedding.Counter;
import io.synod.integration.harness.QuickFounding;
import io.synod.runtime.HostBuilder;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.Synod;
import io.synod.testkit.cluster.FreePorts;
import io.synod.tools.load.CountingMachine;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Calls every route and every method while {@code apply} hangs. No request times out within the
 * test, so a report that waits for the state machine never answers. New routes and methods count as
 * reports unless they are listed here.
 */
@Tag("slow")
class HangingMachineTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final NodeId SELF = NodeId.of("n1");
  private static final String GROUP = "orders";
  /** These use the state, or change something. They may wait or fail, but block no caller. */
  private static final Set<String> WORK = Set.of("submit", "submitAll", "read", "readLog",
      "changeLimits", "finalizeUpgrade", "snapshot", "backup", "forceBackup", "rebuildFrom",
      "verify", "acceptDifferences", "change", "want", "transferLeadership", "create", "restore",
      "importState", "backupAll", "restoreAll");
  /** The test ends with one of these. */
  private static final Set<String> STOPPING = Set.of("close", "kill");
  /** These answer with a refusal, because the node is not ready and the only one. */
  private static final Set<AdminRoute> REFUSING = Set.of(AdminRoute.READY, AdminRoute.MAY_STOP);

  @TempDir private Path directory;
  private final CompletableFuture<Void> hanging = new CompletableFuture<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private final HttpClient http = HttpClient.newHttpClient();
  private final String admin = "127.0.0.1:" + FreePorts.one();
  private final Map<String, String> keys = QuickFounding.with(Map.of("synod.node", SELF.name(),
      "synod.members", "n1@127.0.0.1:" + FreePorts.one(), "synod.admin.listen", admin,
      "synod.replication.request-timeout", "10m"));
  private final List<CompletableFuture<?>> work = new ArrayList<>();

  @AfterEach
  void release() {
    released.complete(null);
  }

  /** As a decorator, it has all optional methods. */
  private StateMachine machine() {
    StateMachine inner = new CountingMachine(() -> {
      hanging.complete(null);
      released.join();
    });
    return new ForwardingStateMachine() {
      @Override
      protected StateMachine inner() {
        return inner;
      }
    };
  }

  @Test
  void nothingThatANodeReportsWaitsForItsStateMachine() throws Exception {
    NodeBuilder builder = Synod.node().set("synod.data", directory.resolve("data").toString());
    keys.forEach(builder::set);
    try (Node node = builder.stateMachine(machine()).start()) {
      hang(node);
      callEverything(List.of(Map.entry(Node.class, node),
          Map.entry(Membership.class, node.membership())), AdminRoute.Scope.HOSTS, "");
    }
  }

  @Test
  void nothingThatAHostReportsWaitsForAStateMachine() throws Exception {
    HostBuilder builder = Synod.host().set("synod.data", directory.resolve("data").toString());
    keys.forEach(builder::set);
    try (Host host = builder.machines(group -> machine()).start()) {
      eventually(() -> result(host.create(GroupSpec.named(GROUP).copies(1))));
      eventually(() -> assertThat(result(host.replica(GROUP))).isPresent());
      Node replica = result(host.replica(GROUP)).orElseThrow();
      hang(replica);
      callEverything(List.of(Map.entry(Host.class, host), Map.entry(Node.class, replica)),
          AdminRoute.Scope.NODE, "?group=" + GROUP);
    }
  }

  private static <T> T result(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
  }

  private void hang(Node node) {
    eventually(() -> assertThat(result(node.openWork())).isEqualTo(OpenWork.NONE));
    work.add(node.submit(new byte[1]).toCompletableFuture());
    result(hanging);
    eventually(() -> assertThat(result(node.status()).problem()).get().asString()
        .contains("state machine"));
  }

  /** The reports come last, so that work which waits cannot hold them up unnoticed. */
  private void callEverything(List<Map.Entry<Class<?>, Object>> objects, AdminRoute.Scope lacking,
      String group) throws Exception {
    List<AdminRoute> routes =
        Stream.of(AdminRoute.values()).filter(route -> route.scope() != lacking).toList();
    for (boolean reports : List.of(false, true)) {
      for (Map.Entry<Class<?>, Object> object : objects) {
        for (Method method : methodsOf(object.getKey())) {
          if (WORK.contains(method.getName()) != reports) {
            call(object.getValue(), method, reports);
          }
        }
      }
      routes.stream().filter(route -> isReport(route) == reports)
          .forEach(route -> request(route, group));
    }
    assertThat(lagInMetrics()).isGreaterThan(1);

    released.complete(null);
    work.forEach(each -> result(each.handle((done, refused) -> done)));
  }

  private static List<Method> methodsOf(Class<?> type) {
    return Stream.of(type.getMethods()).filter(method -> !STOPPING.contains(method.getName()))
        .sorted(Comparator.comparing(Method::toString)).toList();
  }

  private void call(Object target, Method method, boolean isReport) throws Exception {
    if (method.getName().equals("group") && target instanceof Node node
        && node.groupName().isEmpty()) {
      return; // only a replica of a host has other groups
    }
    Object answer =
        method.invoke(target, Stream.of(method.getParameterTypes()).map(this::argument).toArray());
    if (!(answer instanceof CompletionStage<?> stage) || method.getName().equals("stopped")) {
      return;
    }
    if (isReport) {
      // A replica refers some questions to its host.
      assertThat(stage.handle((done, failure) -> Optional.ofNullable(failure)
              .filter(refusal -> !String.valueOf(refusal.getMessage()).contains("ask the host"))))
          .as(method.toString()).succeedsWithin(PATIENCE).isEqualTo(Optional.empty());
    } else {
      work.add(stage.toCompletableFuture());
    }
  }

  private Object argument(Class<?> type) {
    return Stream.of(new byte[1], List.of(new byte[1]), 1, 1L, GROUP, SELF, Era.ZERO,
            InstanceId.NONE, ReadMode.LINEARIZABLE, Position.START, MemberGoal.NONE,
            new Change.Quorum("all"), GroupSpec.named("other").copies(1),
            HostChange.Configure.of(List.of(GROUP)),
            InputStream.nullInputStream(), directory.resolve("backup"), UnaryOperator.identity(),
            (Consumer<String>) line -> {}, new NodeListener() {},
            (Callable<Counter>) Counter::new)
        .filter(MethodType.methodType(type).wrap().returnType()::isInstance).findFirst()
        .orElseThrow(() -> new AssertionError("add an argument of " + type));
  }

  private static boolean isReport(AdminRoute route) {
    return route.method().equals("GET") || route.path().endsWith("/plan");
  }

  private void request(AdminRoute route, String group) {
    String query = route.scope() == AdminRoute.Scope.REPLICA || route == AdminRoute.GROUP
        ? group : "";
    String body = switch (route) {
      case PLAN_CHANGE, CHANGE_MEMBERS -> "{\"kind\":\"quorum\",\"spec\":\"all\"}";
      case PLAN, CHANGE -> "{\"kind\":\"resume\",\"host\":\"n1\"}";
      case SET_GOAL -> "{\"candidates\":[]}";
      case CHANGE_LIMITS -> "{\"maxResult\":100000}";
      default -> "";
    };
    CompletableFuture<Integer> status = http.sendAsync(
        HttpRequest.newBuilder(URI.create("http://" + admin + route.path() + query))
            .header("Content-Type", "application/json")
            .method(route.method(), HttpRequest.BodyPublishers.ofString(body)).build(),
        HttpResponse.BodyHandlers.ofInputStream()).thenApply(HangingMachineTest::statusOf);
    if (!isReport(route)) {
      work.add(status);
    } else if (REFUSING.contains(route)) {
      assertThat(result(status)).as(route.path()).isIn(200, 409, 503);
    } else {
      assertThat(result(status)).as(route.path()).isEqualTo(200);
    }
  }

  /** Does not read the body, because that of the events has no end. */
  private static int statusOf(HttpResponse<InputStream> response) {
    try {
      response.body().close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return response.statusCode();
  }

  private double lagInMetrics() {
    return result(http.sendAsync(
        HttpRequest.newBuilder(URI.create("http://" + admin + "/metrics")).build(),
        HttpResponse.BodyHandlers.ofString())).body().lines()
        .filter(line -> line.startsWith("synod_machine_lag_seconds"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ')))).sum();
  }
}
