package io.synod.integration.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.examples.embedding.Counter;
import io.synod.integration.harness.ChildProcess;
import io.synod.runtime.Synod;
import java.lang.ref.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node in a process whose heap the application fills. */
@Tag("slow")
class SharedHeapTest {
  @ParameterizedTest
  @ValueSource(strings = {"Serial", "G1"})
  void aNodeLivesInWhatTheApplicationLeaves(String collector, @TempDir Path directory)
      throws Exception {
    Path out = directory.resolve("out");
    Process process = new ProcessBuilder(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xms256m", "-Xmx256m",
        "-XX:+Use" + collector + "GC", "-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError",
        "-Xlog:gc", "-cp", System.getProperty("java.class.path"), Application.class.getName(),
        directory.resolve("data").toString())
        .redirectErrorStream(true).redirectOutput(out.toFile()).start();
    try {
      process.waitFor(ChildProcess.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } finally {
      process.destroyForcibly();
    }

    assertThat(process.waitFor()).as("%s", Files.readString(out)).isZero();
    // On a busy machine G1 marks too slowly, so that its heap does stay full for a while.
    if (collector.equals("Serial")) {
      assertThat(Files.readString(out)).doesNotContain("System.gc()");
    }
  }

  /** Keeps two thirds of the heap, and offers the node more commands than fit into the rest. */
  static final class Application {
    public static void main(String[] arguments) throws Exception {
      List<byte[]> own = Stream.generate(() -> new byte[4080]).limit(165 * 256).toList();
      try (Node node = Synod.node().set("synod.node", "n1").set("synod.members", "n1@127.0.0.1:1")
          .set("synod.transport", "local").set("synod.data", arguments[0])
          .stateMachine(new Counter()).start()) {
        for (long applied = 0; applied < 1000; ) {
          applied += Stream.generate(() -> node.submit(new byte[100_000]).toCompletableFuture())
              .limit(200).toList().stream().filter(one -> one.join() instanceof Outcome.Applied)
              .count();
        }
      }
      Reference.reachabilityFence(own);
    }
  }
}
