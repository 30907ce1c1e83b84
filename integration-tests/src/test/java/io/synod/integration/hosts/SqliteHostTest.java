package io.synod.integration.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.examples.embedding.Counter;
import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.SqliteExample;
import io.synod.runtime.Synod;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for a stopped host whose storage is built on {@code DirectoryStoragePlugin}. */
@Tag("faults")
class SqliteHostTest {
  @TempDir
  private Path directory;

  private ChildProcess.Result run(String... arguments) {
    try (ChildProcess child = ChildProcess.start(directory, SqliteExample.files(), arguments)) {
      return child.result();
    }
  }

  @Test
  void aHostIsConvertedAndVerifiedAndNotTakenForDamaged() throws Exception {
    String data = directory.resolve("data").toString();
    Path file = Files.write(directory.resolve("h1.properties"), List.of("synod.node = h1",
        "synod.members = h1@127.0.0.1:1", "synod.transport = local", "synod.data = " + data));
    Synod.host().configuration(file).machines(group -> new Counter()).start().close();
    ChildProcess.Result converted =
        run("storage", "convert", "--config", file.toString(), "--to", "sqlite");
    assertThat(converted.exit()).as(converted.err()).isZero();

    assertThat(run("log", "verify", data).err()).contains("add --config with the file of the host");
    Files.writeString(file, Files.readString(file) + "synod.storage = sqlite\n");
    assertThat(run("log", "verify", data, "--config", file.toString(), "--json").lastLine())
        .contains("\"damaged\":0");
  }
}
