package io.synod.integration.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.api.node.ClusterAccess;
import io.synod.api.node.Node;
import io.synod.api.replication.StateMachine;
import io.synod.api.transport.TransportException;
import io.synod.client.SynodClient;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.Synod;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.server.Main;
import io.synod.testkit.cluster.FreePorts;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.StateClient;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What only an application needs for its operation. {@code ProceduresTest} has the rest. */
@Tag("slow")
public class OperatedApplicationTest {
  private static final Types<Till> TYPES = Types.of(1, Till.class).add(2, Pay.class);
  private static final String MACHINE = Tills.class.getName();

  @TempDir
  private Path directory;
  private final List<Integer> ports = FreePorts.find(6);
  private final List<AutoCloseable> running = new ArrayList<>();

  record Till(Map<String, Long> sums) {}

  record Pay(long amount) implements Command<Till, Long> {
    @Override
    public Long apply(Till till, Context context) {
      return till.sums.merge("all", amount, Long::sum);
    }
  }

  /** For {@code --machine}. */
  public static final class Tills implements Supplier<StateMachine> {
    @Override
    public StateMachine get() {
      return new TypedStateMachine<>(TYPES, new Till(Map.of()));
    }
  }

  private String admin(int node) {
    return "127.0.0.1:" + ports.get(3 + node);
  }

  private Path file(String cluster, int node, int members) throws IOException {
    return Files.write(directory.resolve(cluster + node + ".properties"), List.of(
        "synod.cluster = " + cluster, "synod.node = n" + node,
        "synod.data = " + directory.resolve(cluster + node), "synod.admin.listen = " + admin(node),
        "synod.members = " + IntStream.range(0, members)
            .mapToObj(i -> "n" + i + "@127.0.0.1:" + ports.get(i))
            .collect(Collectors.joining(","))));
  }

  private static NodeBuilder builder(Path file) {
    return Synod.node().configuration(file).stateMachine(new Tills().get());
  }

  private <T extends AutoCloseable> T kept(T started) {
    running.add(0, started);
    return started;
  }

  private long pay(ClusterAccess cluster, long amount) {
    return kept(StateClient.of(TYPES, cluster)).submit(new Pay(amount));
  }

  private Host host(String cluster) throws Exception {
    return kept(Synod.host().configuration(file(cluster, 0, 1))
        .machines(group -> new Tills().get()).start());
  }

  @AfterEach
  void stopAll() throws Exception {
    while (!running.isEmpty()) {
      running.remove(0).close();
    }
  }

  private static String synod(int code, Object... words) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    assertThat(Main.commandLineFor(words[0].toString()).setOut(out).setErr(out)
        .execute(Stream.of(words).map(Object::toString).toArray(String[]::new)))
        .as("%s: %s", List.of(words), text).isEqualTo(code);
    return text.toString();
  }

  private String page(String path) throws Exception {
    return HttpClient.newHttpClient().send(
        HttpRequest.newBuilder(URI.create("http://" + admin(0) + path)).build(),
        HttpResponse.BodyHandlers.ofString()).body();
  }

  @Test
  void aNodeIsWatchedSavedAndRestored() throws Exception {
    pay(kept(builder(file("old", 0, 1)).start()), 43);
    Path backup = directory.resolve("monday.gz");

    assertThat(synod(0, "status", "--server", admin(0))).contains("n0");
    await().atMost(Duration.ofSeconds(30)).untilAsserted(
        () -> assertThat(page("/metrics")).contains("synod_leading 1.0", "jvm_memory_used_bytes"));
    assertThat(page("/")).contains("dashboard.js");
    synod(0, "backup", "--server", admin(0), backup);
    stopAll();

    Path next = file("new", 0, 1);
    assertThat(synod(1, "restore", "--config", next, backup)).contains("--machine");
    // The application could have certificates that its file does not name.
    synod(0, "restore", "--config", next, "--machine", MACHINE, backup, "-D",
        "synod.listen=0.0.0.0:" + ports.get(0));
    assertThat(pay(kept(builder(next).start()), 1)).isEqualTo(44);
  }

  private void awaitMetrics(String... patterns) {
    for (String pattern : patterns) {
      await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(page("/metrics").lines()
          .filter(line -> !line.contains("_seconds"))).anyMatch(line -> line.matches(pattern)));
    }
  }

  private SynodClient client() {
    return kept(SynodClient.builder("old").node("127.0.0.1:" + ports.get(0)).build());
  }

  @Test
  void aNodeTellsWhatIsWrongAndCountsFailures() throws Exception {
    final Node second = kept(builder(file("old", 1, 3)).start());
    final Node third = kept(builder(file("old", 2, 3)).start());
    Node node = kept(builder(file("old", 0, 3)).start());
    SynodClient client = client();
    pay(node, 1);
    pay(client, 1);
    awaitMetrics("synod_requests_total.*local.. [1-9].*", "synod_requests_total.*client.. [1-9].*",
        "synod_connections.*client.. 1.0");
    synod(0, "members", "may-stop", "n1", "--server", admin(0), "--wait", 30);
    assertThat(page("/may-stop?node=n9")).contains("no member is named n9");
    await().until(() -> synod(0, "status", "--server", admin(1)).startsWith("OK: "));

    third.kill();
    assertThat(synod(1, "members", "may-stop", "n1", "--server", admin(0))).contains("do not stop");
    await().until(() -> synod(0, "status", "--server", admin(0)).startsWith("WARNING: n2 does"));

    second.kill();
    node.submit(new byte[1]);
    client.submit(new byte[1]);
    awaitMetrics("synod_request_errors_total.kind=.un.*local.. [1-9].*",
        "synod_request_errors_total.kind=.un.*client.. [1-9].*", "synod_problem 1.0");
    assertThat(synod(0, "status", "--server", admin(0))).startsWith("PROBLEM: ");
  }

  @Test
  void aHostAnnouncesItsPortAndCountsRequests() throws Exception {
    Host host = host("old");
    host.create(GroupSpec.named("till").copies(1)).toCompletableFuture().join();
    pay(client().group("till"), 1);

    assertThat(host.hosts().get(0).labels()).containsEntry("admin", admin(0));
    awaitMetrics("synod_requests_total.*client.. [1-9].*", "synod_log_decided [1-9].*",
        "synod_connections.*client.. [1-9].0");
  }

  @Test
  void aPortThatCannotBeOpenedSafelyLeavesNoNode() throws Exception {
    Path file = file("old", 0, 1);
    String key = "synod.admin.listen";

    assertThatThrownBy(() -> builder(file).set(key, "0.0.0.0:" + ports.get(3)).start())
        .isInstanceOf(InvalidConfigurationException.class).hasMessageContaining("no certificates");
    assertThatThrownBy(() -> builder(file).set(key, "127.0.0.1:" + ports.get(0)).start())
        .isInstanceOf(TransportException.class).hasMessageContaining(key);

    assertThat(pay(kept(builder(file).set(key, "").start()), 1)).isOne();
    assertThatThrownBy(() -> page("/live")).isInstanceOf(ConnectException.class);
  }
}
