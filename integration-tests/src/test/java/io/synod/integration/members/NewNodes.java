package io.synod.integration.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.node.Node;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.StateMachine;
import io.synod.files.OsDisk;
import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.QuickFounding;
import io.synod.integration.harness.Waiting;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.Synod;
import io.synod.testkit.cluster.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Nodes in this JVM, on TCP, each with the keys that a test gives it. */
final class NewNodes implements AutoCloseable {
  private final Path directory;
  private final Map<String, String> addresses = new HashMap<>();
  private final Map<String, Node> running = new HashMap<>();

  NewNodes(Path directory) {
    this.directory = directory;
  }

  String address(String name) {
    return addresses.computeIfAbsent(name, any -> "127.0.0.1:" + FreePorts.one());
  }

  String seats(String... names) {
    return Stream.of(names).map(name -> name + "@" + address(name))
        .collect(Collectors.joining(","));
  }

  Path data(String name) {
    return directory.resolve(name);
  }

  /** Has no list of members yet. {@code keys} alternate with their values. */
  NodeBuilder builder(String name, StateMachine machine, String... keys) {
    NodeBuilder builder = Synod.node().stateMachine(machine).set("synod.node", name)
        .set("synod.listen", address(name)).set("synod.data", data(name).toString())
        .set(QuickFounding.KEY, QuickFounding.VALUE);
    for (int i = 0; i < keys.length; i += 2) {
      builder.set(keys[i], keys[i + 1]);
    }
    return builder;
  }

  Node start(String name, NodeBuilder builder) throws Exception {
    Node node = builder.start();
    running.put(name, node);
    return node;
  }

  /** Returns the first one, when it serves. */
  Node found(List<String> names, Function<String, NodeBuilder> builders) throws Exception {
    for (String name : names) {
      start(name, builders.apply(name).set("synod.members", seats(names.toArray(String[]::new))));
    }
    for (String name : names) {
      Waiting.eventually(() -> read(get(name)));
    }
    return get(names.get(0));
  }

  /** A node that knows nothing, and may not bootstrap. */
  Node startEmpty(String name, StateMachine machine, String... keys) throws Exception {
    return start(name, builder(name, machine, keys).set("synod.bootstrap", "false"));
  }

  Node get(String name) {
    return running.get(name);
  }

  void loseDisk(String name) throws IOException {
    get(name).close();
    new OsDisk().deleteTree(data(name));
  }

  static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(ChildProcess.TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        .join();
  }

  static byte[] read(Node node) {
    ReadOutcome outcome = join(node.read(new byte[0]));
    assertThat(outcome).isInstanceOf(ReadOutcome.Answer.class);
    return ((ReadOutcome.Answer) outcome).result();
  }

  static ChangeOutcome request(Node at, Change change) {
    return join(at.membership().change(change, step -> {}));
  }

  static void change(Node at, Change change) {
    assertThat(request(at, change)).isInstanceOf(ChangeOutcome.Active.class);
  }

  Change addition(String name) {
    return new Change.Add(Seat.parse(seats(name)));
  }

  @Override
  public void close() {
    running.values().forEach(Node::close);
  }
}
