package io.synod.systems;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Programs in a JVM that has the name of another system, and files that refuse what it refuses. */
@Tag("slow")
class OtherSystemsTest {
  @TempDir
  private Path directory;

  @ParameterizedTest
  @EnumSource(names = {"WINDOWS", "MAC_OS"})
  void embeddedNodesAndClustersOfTestsWork(OtherSystem system) throws Exception {
    assertThat(run(system, EmbeddingProgram.class).lines()
        .filter(line -> line.matches(".*it is (open|mapped).*")))
        .as("only the snapshot of the backup is in use when it should go")
        .allMatch(line -> line.contains(".snap is no longer needed"));
    assertThat(directory.resolve("tmp")).isEmptyDirectory();
  }

  @Test
  void filesOfOtherMachinesAreNotReadFromTheCache() throws Exception {
    run(OtherSystem.NFS, SharingProgram.class);
  }

  /** Returns the output of a program that has succeeded. */
  private String run(OtherSystem system, Class<?> program) throws Exception {
    Path output = directory.resolve("output");
    Process process = new ProcessBuilder(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
        "-Djava.nio.file.spi.DefaultFileSystemProvider=" + OtherFiles.class.getName(),
        "-D" + OtherSystem.PROPERTY + "=" + system,
        "-Djava.io.tmpdir=" + Files.createDirectory(directory.resolve("tmp")).toRealPath(),
        "-cp", System.getProperty("java.class.path"), program.getName(),
        directory.toRealPath().toString())
        .redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      boolean succeeded = process.waitFor(4, TimeUnit.MINUTES) && process.exitValue() == 0;
      assertThat(succeeded).as(Files.readString(output)).isTrue();
      return Files.readString(output);
    } finally {
      process.destroyForcibly();
    }
  }
}
