package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.api.abd.AbdNode;
import io.synod.api.abd.NotTheWriterException;
import io.synod.runtime.config.InvalidConfigurationException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes of atomic registers, over the local transport and real files. */
class MemoryNodeTest {
  private static final int SECONDS = 20;

  @TempDir Path directory;

  private final Map<String, AbdNode> nodes = new LinkedHashMap<>();

  @AfterEach
  void closeAll() {
    nodes.values().forEach(AbdNode::close);
  }

  private NodeBuilder builder(String id) {
    return Synod.node()
        .set("synod.variant", "abd").set("synod.node", id)
        .set("synod.cluster", "memory-" + directory)
        .set("synod.members", "n1@localhost:1,n2@localhost:2,n3@localhost:3")
        .set("synod.transport", "local").set("synod.data", directory.resolve(id).toString());
  }

  private AbdNode start(String id) throws Exception {
    AbdNode node = builder(id).startRegisters();
    nodes.put(id, node);
    return node;
  }

  private void kill(String id) {
    nodes.remove(id).kill();
  }

  private static <T> T get(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(SECONDS, TimeUnit.SECONDS);
  }

  private static Optional<String> read(AbdNode node, String name) throws Exception {
    return get(node.read(name)).map(value -> new String(value, StandardCharsets.UTF_8));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void writtenValuesSurviveACrashOfAllNodes() throws Exception {
    AbdNode n1 = start("n1");
    start("n2");
    get(n1.write("x", bytes("a")));
    kill("n1");
    kill("n2");
    AbdNode n2 = start("n2");
    AbdNode n3 = start("n3");

    CompletableFuture<Optional<byte[]>> early = n3.read("x").toCompletableFuture();
    start("n1");
    assertThat(new String(get(early).orElseThrow(), StandardCharsets.UTF_8)).isEqualTo("a");
    assertThat(read(n2, "x")).contains("a");
    assertThat(read(n2, "never written")).isEmpty();
    assertThat(get(n2.counts()).reads()).isEqualTo(2);
  }

  @Test
  void theArraysOfASnapshotBelongToTheCaller() throws Exception {
    AbdNode n1 = start("n1");
    start("n2");
    get(n1.write("x", bytes("a")));
    get(n1.snapshot(List.of("x", "y"))).get("x")[0] = 'b';
    assertThat(read(n1, "x")).contains("a");
  }

  @Test
  void aSnapshotThatIsTooLargeFailsOnlyItsOwnStage() throws Exception {
    AbdNode n1 = start("n1");
    start("n2");
    get(n1.write("x", new byte[1 << 20]));
    assertThatThrownBy(() -> get(n1.snapshot(List.of("x", "y"))))
        .hasCauseInstanceOf(IllegalArgumentException.class).hasMessageContaining("max-value");
    assertThat(get(n1.snapshot(List.of("y", "z")))).isEmpty();
  }

  @Test
  void waitingRequestsFailWhenTheNodeCloses() throws Exception {
    AbdNode alone = start("n1");
    CompletableFuture<Void> waiting = alone.write("x", bytes("a")).toCompletableFuture();
    alone.close();
    assertThatThrownBy(waiting::get).isInstanceOf(ExecutionException.class)
        .hasMessageContaining("a write may or may not take effect");
    assertThatThrownBy(() -> get(alone.read("x"))).isInstanceOf(ExecutionException.class);
  }

  /** Also if the callers no longer wait: the writes may still take effect. */
  @Test
  void waitingWritesDoNotFillTheHeap() throws Exception {
    AbdNode alone = builder("n1").set("synod.loop.queue-bytes", "4M").startRegisters();
    nodes.put("n1", alone);
    for (int i = 0; i < 2; i++) {
      CompletableFuture<Void> waiting = alone.write("x" + i, new byte[1 << 20])
          .toCompletableFuture();
      waiting.cancel(true);
    }
    assertThatThrownBy(() -> get(alone.write("y", new byte[1 << 20])))
        .hasMessageContaining("nothing was written");
    start("n2");
    await().ignoreExceptions().untilAsserted(() -> get(alone.write("y", new byte[1 << 20])));
  }

  @Test
  void aRefusedRequestFailsOnlyItsOwnStage() throws Exception {
    AbdNode n1 = builder("n1").set("synod.abd.writer", "n2").startRegisters();
    nodes.put("n1", n1);
    start("n3");
    assertThatThrownBy(() -> get(n1.write("x", bytes("a"))))
        .hasCauseInstanceOf(NotTheWriterException.class).hasMessageContaining("send it to n2");
    assertThatThrownBy(() -> get(n1.read(""))).hasCauseInstanceOf(IllegalArgumentException.class);
    assertThat(read(n1, "x")).isEmpty();
  }

  @Test
  void aStoreOfRegistersIsNotOpenedAsALog() {
    assertThatThrownBy(() -> builder("n1").stateMachine(new CountingMachine()).start())
        .isInstanceOf(InvalidConfigurationException.class).hasMessageContaining("startRegisters()");
    assertThatThrownBy(() -> builder("n1").set("synod.variant", "fall").startRegisters())
        .isInstanceOf(InvalidConfigurationException.class).hasMessageContaining("choose abd");
  }
}
