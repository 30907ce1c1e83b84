package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.host.Host;
import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a node or a host says if its heap cannot bear its limits. */
@Tag("slow")
class SmallHeapTest extends OwnNodes {
  private static final String KEPT = "synod.replication.max-kept-results";
  private static final String COMMAND = "synod.replication.max-command";
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @Test
  void aNodeWorksAndHasTheWarningInItsStatus() throws Exception {
    try (Node node = builder().set(KEPT, "1T").start()) {
      takesACommand(node);

      assertThat(node.status().toCompletableFuture().get().warning()).get().asString()
          .contains(KEPT, "-Xmx");
    }
  }

  @Test
  void aHostHasTheWarningInItsOverview() throws Exception {
    HostBuilder builder = Synod.host().machines(group -> new CountingMachine()).set(KEPT, "1T");
    keys().forEach(builder::set);
    try (Host host = builder.start()) {
      await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> assertThat(
          host.overview().toCompletableFuture().get().warnings()).anyMatch(w -> w.contains(KEPT)));
    }
  }

  @Test
  void aRestartThatCannotHoldACommandOfTheJournalSaysWhatToDo() throws Exception {
    assertThat(run("400m", "32M", 30 << 20, 0)).doesNotContain("-Xmx");

    assertThat(run("48m", "1M", 0, 1))
        .contains("IllegalStateException: java.lang.OutOfMemoryError", "a large command in the log",
            "a larger -Xmx");
  }

  /** What the program prints. */
  private String run(String heap, String limit, int commandBytes, int exit) throws Exception {
    Path out = directory.resolve(heap);
    Process process = new ProcessBuilder(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx" + heap,
        "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
        Program.class.getName(), directory.toString(), limit, String.valueOf(commandBytes))
        .redirectErrorStream(true).redirectOutput(out.toFile()).start();
    try {
      assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    } finally {
      process.destroyForcibly();
    }
    assertThat(process.exitValue()).as("%s", Files.readString(out)).isEqualTo(exit);
    return Files.readString(out);
  }

  static final class Program extends OwnNodes {
    public static void main(String[] arguments) throws Exception {
      Program program = new Program();
      program.directory = Path.of(arguments[0]);
      Node node = program.builder().set(COMMAND, arguments[1]).start();
      takesACommand(node);
      Outcome outcome =
          node.submit(new byte[Integer.parseInt(arguments[2])]).toCompletableFuture().get();
      // Before a snapshot replaces the journal.
      Runtime.getRuntime().halt(outcome instanceof Outcome.Applied ? 0 : 1);
    }
  }
}
