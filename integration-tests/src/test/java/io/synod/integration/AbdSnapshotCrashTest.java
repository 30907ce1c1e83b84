package io.synod.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.abd.AbdNode;
import io.synod.integration.harness.ChildProcess;
import io.synod.runtime.Synod;
import io.synod.testkit.cluster.FreePorts;
import io.synod.tools.cluster.ServerProcess;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two processes count without a pause, each first in its register a and then in its register b. */
@Tag("slow")
class AbdSnapshotCrashTest {
  private static final List<String> WRITERS = List.of("n1", "n2");
  private static final List<String> NAMES = List.of("n1a", "n2a", "n1b", "n2b");

  @TempDir Path directory;

  private final Map<String, ServerProcess> processes = new TreeMap<>();
  private final List<Integer> ports = FreePorts.find(3);
  private final String members = IntStream.range(0, 3)
      .mapToObj(i -> "n" + (i + 1) + "@" + FreePorts.HOST + ":" + ports.get(i))
      .collect(Collectors.joining(","));
  private Map<String, byte[]> last = Map.of();

  /** It also takes snapshots all the time, so that it may die with an open question. */
  static final class Counting {
    public static void main(String[] arguments) throws Exception {
      String id = arguments[0];
      AbdNode node = node(id, arguments[1], Path.of(arguments[2]));
      long first = number(node.snapshot(NAMES).toCompletableFuture().get(), id + "a");
      keepReading(node);
      for (long count = first; ; count++) {
        byte[] value = ByteBuffer.allocate(Long.BYTES).putLong(count).array();
        node.write(id + "a", value).toCompletableFuture().get();
        node.write(id + "b", value).toCompletableFuture().get();
      }
    }

    private static void keepReading(AbdNode node) {
      node.snapshot(NAMES).thenRunAsync(() -> keepReading(node));
    }
  }

  @AfterEach
  void killAll() {
    processes.values().forEach(ServerProcess::close);
  }

  @Test
  void snapshotsShowOneMomentWhileWritersAreKilled() throws Exception {
    WRITERS.forEach(this::start);
    try (AbdNode reader = node("n3", members, directory)) {
      WRITERS.forEach(id -> watch(reader, id));
      processes.remove("n1").close();
      watch(reader, "n2");
      processes.remove("n2").close();
      WRITERS.forEach(this::start);
      WRITERS.forEach(id -> watch(reader, id));
    }
  }

  /** Checks snapshots until that writer has counted 20 further. */
  private void watch(AbdNode reader, String writer) {
    long goal = number(last, writer + "b") + 20;
    await().atMost(ChildProcess.TIMEOUT).pollInterval(Duration.ofMillis(1)).until(() -> {
      Map<String, byte[]> now = reader.snapshot(NAMES).toCompletableFuture().get();
      for (String id : WRITERS) {
        assertThat(number(now, id + "a") - number(now, id + "b")).isBetween(0L, 1L);
        assertThat(number(now, id + "b")).isGreaterThanOrEqualTo(number(last, id + "b"));
      }
      last = now;
      return number(now, writer + "b") >= goal;
    });
  }

  private void start(String id) {
    processes.put(id, ServerProcess.start(directory, ServerProcess.program(
        System.getProperty("java.class.path"), Counting.class.getName(), id, members,
        directory.toString()), Map.of()));
  }

  private static AbdNode node(String id, String members, Path directory) throws Exception {
    return Synod.node().set("synod.variant", "abd").set("synod.cluster", "snapshots")
        .set("synod.node", id).set("synod.members", members)
        .set("synod.data", directory.resolve(id).toString()).startRegisters();
  }

  private static long number(Map<String, byte[]> values, String name) {
    return values.containsKey(name) ? ByteBuffer.wrap(values.get(name)).getLong() : 0;
  }
}
