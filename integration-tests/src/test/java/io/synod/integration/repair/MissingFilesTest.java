package io.synod.integration.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.api.storage.StorageException;
import io.synod.commands.node.LogCommand;
import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.QuickFounding;
import io.synod.integration.harness.ReplicaLog;
import io.synod.runtime.Synod;
import io.synod.testkit.cluster.FreePorts;
import io.synod.tools.cluster.Directories;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** A node with incomplete files refuses to start and names the missing file. */
@Tag("slow")
class MissingFilesTest {
  private static final int PORT = FreePorts.one();

  @TempDir
  private Path directory;

  private Node start(String storage) throws Exception {
    return Synod.node().set(QuickFounding.KEY, QuickFounding.VALUE)
        .stateMachine(new ReplicaLog("")).set("synod.node", "n1")
        .set("synod.members", "n1@127.0.0.1:" + PORT).set("synod.storage", storage)
        .set("synod.data", directory.resolve("n1").toString()).start();
  }

  private static void submit(Node node, int number) {
    assertThat(node.submit(ReplicaLog.command("c", number, 100)).toCompletableFuture())
        .succeedsWithin(ChildProcess.TIMEOUT).isInstanceOf(Outcome.Applied.class);
  }

  private void runAndStop(String storage) throws Exception {
    try (Node node = start(storage)) {
      submit(node, 0);
      assertThat(node.snapshot().toCompletableFuture()).succeedsWithin(ChildProcess.TIMEOUT);
      submit(node, 1);
    }
  }

  private List<Path> files(String pattern) throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve("n1"))) {
      return files.filter(file -> file.getFileName().toString().matches(pattern)).toList();
    }
  }

  private int verify() {
    return new CommandLine(new LogCommand()).setErr(new PrintWriter(Writer.nullWriter()))
        .execute("verify", directory.resolve("n1").toString());
  }

  @ParameterizedTest
  @CsvSource({
      "file,    snapshot-.*, a snapshot is missing",
      "rocksdb, snapshot-.*, a snapshot is missing",
      "file,    journal-.*,  missing",
      "rocksdb, db,          missing",
      "file,    identity,    there is no file 'identity'",
      "rocksdb, identity,    there is no file 'identity'",
      "file,    durable-end, missing",
      "rocksdb, durable-end, missing"})
  void theErrorNamesTheDirectoryAndTheMissingFile(String storage, String pattern, String said)
      throws Exception {
    runAndStop(storage);
    List<Path> lost = files(pattern);
    assertThat(lost).isNotEmpty();
    assertThat(verify()).isZero();
    for (Path file : lost) {
      Directories.delete(file);
    }

    Throwable refusal = catchThrowable(() -> start(storage).close());

    assertThat(refusal).isInstanceOf(StorageException.class)
        .hasMessageContaining(directory.resolve("n1").toString()).hasMessageContaining(said);
    assertThat(verify()).isNotZero();
  }
}
