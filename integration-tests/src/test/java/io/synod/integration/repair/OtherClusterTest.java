package io.synod.integration.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.api.abd.AbdNode;
import io.synod.api.node.Node;
import io.synod.api.node.NodeStatus;
import io.synod.api.replication.Outcome;
import io.synod.examples.embedding.Counter;
import io.synod.integration.harness.ChildProcess;
import io.synod.replication.log.LogDigests;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.Synod;
import io.synod.testkit.cluster.NodeAddresses;
import io.synod.tools.cluster.Directories;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real nodes get the directory, or a passive acceptor, of an earlier cluster with their name. */
@Tag("slow")
class OtherClusterTest {
  private static final byte[] NOTHING = {};

  @TempDir
  private Path directory;
  private final List<NodeAddresses> addresses = NodeAddresses.free(3);
  private final Map<String, String> keys =
      new TreeMap<>(Map.of("synod.storage.file.segment", "256K"));
  private final Map<Integer, AutoCloseable> running = new TreeMap<>();
  private String role = "";
  private String moreMembers = "";

  @AfterEach
  void stopAll() throws Exception {
    for (AutoCloseable node : running.values()) {
      node.close();
    }
    running.clear();
  }

  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(1, TimeUnit.MINUTES).join();
  }

  private NodeBuilder builder(int node, String cluster) throws Exception {
    if (running.containsKey(node)) {
      running.remove(node).close();
    }
    NodeBuilder builder = Synod.node().set("synod.node", "n" + node)
        .set("synod.data", directory.resolve(cluster + node).toString())
        .set("synod.members", IntStream.range(0, 3)
            .mapToObj(i -> "n" + i + "@" + addresses.get(i).listen() + role)
            .collect(Collectors.joining(",", "", moreMembers)));
    keys.forEach(builder::set);
    return builder;
  }

  private Node start(int node, String cluster) throws Exception {
    Node started = builder(node, cluster).stateMachine(new Counter()).start();
    running.put(node, started);
    return started;
  }

  private Node found(String cluster, int commands) throws Exception {
    stopAll();
    List<Node> nodes = List.of(start(0, cluster), start(1, cluster), start(2, cluster));
    for (Node node : nodes) {
      await().atMost(ChildProcess.TIMEOUT).until(() -> join(node.status()),
          status -> status.clusterId().isKnown() && status.problem().isEmpty());
    }
    IntStream.rangeClosed(1, commands).forEach(count -> assertCountsTo(nodes.get(0), count));
    return nodes.get(0);
  }

  private static void assertCountsTo(Node node, long count) {
    assertThat(join(node.submit(NOTHING))).isInstanceOfSatisfying(Outcome.Applied.class,
        applied -> assertThat(ByteBuffer.wrap(applied.result()).getLong()).isEqualTo(count));
  }

  private static void awaitReport(Node node, Function<NodeStatus, Optional<String>> field) {
    await().atMost(ChildProcess.TIMEOUT).untilAsserted(() ->
        assertThat(field.apply(join(node.status())).orElse("")).contains("another cluster"));
  }

  private void useDisk(String name) throws IOException {
    keys.put("synod.variant", "disk-paxos");
    role = "=proposer";
    moreMembers = ",d@disk://" + Files.createDirectories(directory.resolve(name));
  }

  @ParameterizedTest
  @CsvSource({"multi-paxos, netty, 1", "paxos, local, 1", "cheap-paxos, netty, 1",
      "cheap-paxos, netty, 2"})
  void bothSidesNameTheStranger(String variant, String transport, int wrong) throws Exception {
    keys.putAll(Map.of("synod.variant", variant, "synod.transport", transport));
    moreMembers = variant.equals("cheap-paxos") ? "=auxiliary" : "";
    found("test", 20);
    Node first = found("production", 1);

    awaitReport(start(wrong, "test"), NodeStatus::problem);
    awaitReport(first, NodeStatus::warning);
    assertCountsTo(first, 2);

    start(wrong, "production");
    await().atMost(ChildProcess.TIMEOUT).until(() -> join(first.status()).warning().isEmpty());
  }

  @Test
  void aStrangerDoesNotUseTheDisks() throws Exception {
    useDisk("disk");
    found("test", 20);
    stopAll();
    Directories.delete(directory.resolve("disk"));
    useDisk("disk");
    found("production", 1);
    stopAll();

    awaitReport(start(1, "test"), NodeStatus::problem);
    assertCountsTo(start(0, "production"), 2);
  }

  private List<AbdNode> startRegisters(String... clusters) throws Exception {
    stopAll();
    List<AbdNode> nodes = new ArrayList<>();
    for (int i = 0; i < clusters.length; i++) {
      nodes.add(builder(i, clusters[i]).set("synod.variant", "abd").startRegisters());
      running.put(i, nodes.get(i));
    }
    return nodes;
  }

  @Test
  void registersTakeNoValueOfAnotherCluster() throws Exception {
    for (String cluster : List.of("test", "test", "production")) {
      for (AbdNode node : startRegisters(cluster, cluster, cluster)) {
        join(node.write("owner", cluster.getBytes(StandardCharsets.UTF_8)));
      }
    }

    var read = startRegisters("production", "test").get(0).read("owner").toCompletableFuture();
    await().during(Duration.ofSeconds(1)).until(() -> !read.isDone());
    running.put(2, builder(2, "production").set("synod.variant", "abd").startRegisters());

    assertThat(join(read).orElseThrow()).asString(StandardCharsets.UTF_8).isEqualTo("production");
  }

  /** The copy has the id and the stores of the original, and too long a log for its digests. */
  @Test
  void aCopyOfTheClusterThatIsFarAheadDoesNotOverwriteIt() throws Exception {
    keys.putAll(Map.of("synod.transport", "local", "synod.broadcast.batch-count", "1",
        "synod.broadcast.window", "48", "synod.snapshot.every-bytes", "1M"));
    found("production", 1);
    stopAll();
    for (int i = 0; i < 3; i++) {
      Directories.copy(directory.resolve("production" + i), directory.resolve("copy" + i));
    }
    start(1, "copy");
    Node copy = start(0, "copy");
    for (int done = 0; done < LogDigests.MAX + 2_000; done += 1_000) {
      Stream.generate(() -> copy.submit(NOTHING)).limit(1_000).toList()
          .forEach(OtherClusterTest::join);
      if (done == 0) { // so that it has the first values of the copy by catch-up
        join(start(2, "copy").submit(NOTHING));
      }
    }
    join(((Node) running.get(2)).submit(NOTHING));
    stopAll();
    start(1, "production");
    Node first = start(0, "production");
    LongStream.rangeClosed(2, 100).forEach(count -> assertCountsTo(first, count));

    assertThatThrownBy(() -> join(start(2, "copy").stopped())).hasMessageContaining("differs");
    assertCountsTo(first, 101);
  }
}
