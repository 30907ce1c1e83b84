package io.synod.examples.embedding;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The example of docs/moving-in.md, as processes. */
class MovingInTest {
  @TempDir
  private Path directory;
  private final List<Process> processes = new ArrayList<>();

  private record Running(Process process, BufferedReader out) {
    String ask(String request) throws IOException {
      process.getOutputStream().write((request + "\n").getBytes(StandardCharsets.UTF_8));
      process.getOutputStream().flush();
      return await(line -> line.startsWith("answer: ")).substring("answer: ".length());
    }

    String await(Predicate<String> wanted) {
      return out.lines().filter(wanted).findFirst().orElseThrow();
    }
  }

  private Running start(String name, String key, Map<String, String> environment)
      throws IOException {
    List<String> lines = new ArrayList<>(List.of(key, "synod.bootstrap = false"));
    lines.addAll(List.of("synod.cluster = folder", "synod.node = " + name));
    lines.add("synod.data = " + name);
    Files.write(directory.resolve(name + ".properties"), lines);
    ProcessBuilder builder = new ProcessBuilder(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
        MovingIn.class.getName(), name + ".properties", "old")
        .directory(directory.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().putAll(environment);
    Process process = builder.start();
    processes.add(process);
    return new Running(process, process.inputReader(StandardCharsets.UTF_8));
  }

  private Running startEmpty(String name, String address) throws IOException {
    return start(name, "synod.listen = " + address, Map.of());
  }

  @AfterEach
  void stop() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }

  @Test
  void theExamplesInTheDocumentAreCompiled() throws IOException {
    CompiledExamples.assertAllOf(Path.of("../../docs/moving-in.md"));
  }

  private static List<String> freeAddresses() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket first = new ServerSocket(0, 1, loopback);
        ServerSocket second = new ServerSocket(0, 1, loopback);
        ServerSocket third = new ServerSocket(0, 1, loopback)) {
      return Stream.of(first, second, third).map(port -> "127.0.0.1:" + port.getLocalPort())
          .toList();
    }
  }

  @Test
  @Tag("slow")
  @Timeout(value = 3, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void anImportedTreeReachesNodesThatKnowNothing() throws IOException {
    Files.createDirectories(directory.resolve("old/notes/2026"));
    Files.writeString(directory.resolve("old/notes/2026/may.txt"), "old\n");
    List<String> at = freeAddresses();
    Running n1 = start("n1", "synod.members = n1@" + at.get(0), Map.of("SYNOD_BOOTSTRAP", "true"));
    Running n2 = startEmpty("n2", at.get(1));
    final Running n3 = startEmpty("n3", at.get(2));
    n2.await("leader: none"::equals);
    n3.await("leader: none"::equals);

    assertThat(n1.ask("append alice 1 notes/2026/may.txt new")).isEqualTo("8");
    assertThat(n1.ask("add n2@" + at.get(1))).isEqualTo("[n1, n2]");
    assertThat(n2.ask("add n3@" + at.get(2))).isEqualTo("[n1, n2, n3]");
    n1.process().destroyForcibly().onExit().join();
    n3.await(line -> line.matches("leader: n[23]"));

    assertThat(n3.ask("append alice 1 notes/2026/may.txt new")).as("a retry").isEqualTo("8");
    assertThat(n3.ask("append alice 2 notes/2026/may.txt newer")).isEqualTo("14");
    Files.delete(directory.resolve("old/notes/2026/may.txt"));
    Running again = start("n1", "synod.members = n1@" + at.get(0), Map.of());
    assertThat(List.of(again.ask("read notes/2026/may.txt"), n2.ask("read notes/2026/may.txt")))
        .containsOnly("[old, new, newer]");
  }
}
