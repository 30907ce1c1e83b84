package io.synod.integration.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.api.heap.HeapUse;
import io.synod.api.node.Node;
import io.synod.integration.harness.ChildProcess;
import io.synod.runtime.Synod;
import io.synod.runtime.node.DataLimit;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.FreesSpace;
import io.synod.typed.RequestFailedException;
import io.synod.typed.StateClient;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import java.lang.ref.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A typed state that needs most of the heap of its process. */
@Tag("slow")
class TypedHeapTest {
  private static final int MEGABYTES = 128;
  private static final int TEXT_BYTES = 4_000;

  @Test
  void itWarnsIsRestoredAndCanBeDeletedInAFullHeap(@TempDir Path directory) throws Exception {
    for (String step : List.of("fill", "restore")) {
      Path out = directory.resolve(step);
      Process process = new ProcessBuilder(
          Path.of(System.getProperty("java.home"), "bin", "java").toString(),
          "-Xmx" + MEGABYTES + "m", "-XX:+UseG1GC", "-XX:TieredStopAtLevel=1",
          "-XX:+ExitOnOutOfMemoryError", "-cp", System.getProperty("java.class.path"),
          Application.class.getName(), directory.resolve("data").toString(), step)
          .redirectErrorStream(true).redirectOutput(out.toFile()).start();
      try {
        process.waitFor(ChildProcess.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      } finally {
        process.destroyForcibly();
      }
      assertThat(process.waitFor()).as("%s", Files.readString(out)).isZero();
    }
  }

  record Archive(Map<Integer, String> texts) {}

  record Store(int count) implements Command<Archive, Integer> {
    @Override
    public Integer apply(Archive archive, Context context) {
      for (int i = 0; i < count; i++) {
        archive.texts.put(archive.texts.size(), "x".repeat(TEXT_BYTES));
      }
      return archive.texts.size();
    }
  }

  record Clear() implements Command<Archive, Void>, FreesSpace {
    @Override
    public Void apply(Archive archive, Context context) {
      archive.texts.clear();
      return null;
    }
  }

  static final class Application {
    private static final Types<Archive> TYPES =
        Types.of(1, Archive.class).add(2, Store.class).add(3, Clear.class);
    private static final int TWO_THIRDS = (MEGABYTES << 20) / 3 * 2 / TEXT_BYTES;

    public static void main(String[] arguments) throws Exception {
      try (Node node = Synod.node().set("synod.node", "n1").set("synod.members", "n1@127.0.0.1:1")
          .set("synod.transport", "local").set("synod.data", arguments[0])
          .stateMachine(new TypedStateMachine<>(TYPES, new Archive(Map.of()))).start();
          StateClient<Archive> archive = StateClient.of(TYPES, node)) {
        if (arguments[1].equals("fill")) {
          archive.submit(new Store(TWO_THIRDS));
          node.snapshot().toCompletableFuture().join();
        }
        assertThat(archive.submit(new Store(0))).isEqualTo(TWO_THIRDS);
        assertThat(((DataLimit) node).ignoresDataLimit()).isTrue();
        eventually(() -> assertThat(node.status().toCompletableFuture().join().warning()).get()
            .asString().contains("the state needs about 8"));
        if (arguments[1].equals("restore")) {
          deleteInFullHeap(archive);
        }
      }
    }

    private static void deleteInFullHeap(StateClient<Archive> archive) {
      List<byte[]> others = new ArrayList<>();
      System.gc();
      for (long free = HeapUse.now().free(); free > (MEGABYTES << 20) / 25; free -= TEXT_BYTES) {
        others.add(new byte[TEXT_BYTES - 24]);
      }
      eventually(() -> assertThatThrownBy(() -> archive.submit(new Store(0)))
          .isInstanceOf(RequestFailedException.class).hasMessageContaining("heap"));

      archive.submit(new Clear());

      eventually(() -> assertThat(archive.submit(new Store(0))).isZero());
      Reference.reachabilityFence(others);
    }

    private static void eventually(ThrowingRunnable check) {
      await().atMost(ChildProcess.TIMEOUT).ignoreExceptions().untilAsserted(check);
    }
  }
}
