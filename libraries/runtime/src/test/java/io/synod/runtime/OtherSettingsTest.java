package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.api.storage.StorageException;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.node.backup.NewClusterFounder;
import io.synod.testkit.cluster.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A store in real files is started with other settings. */
@Tag("slow")
class OtherSettingsTest {
  @TempDir Path directory;

  private Map<String, String> keys() {
    return Map.of("synod.node", "n1", "synod.cluster", directory.toString(),
        "synod.data", directory.resolve("n1").toString(), "synod.transport", "local",
        "synod.members", "n1@localhost:1");
  }

  private NodeBuilder builder() {
    NodeBuilder builder = Synod.node().stateMachine(new CountingMachine());
    keys().forEach(builder::set);
    return builder;
  }

  private static <T> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(30, TimeUnit.SECONDS).join();
  }

  private long works(boolean snapshot) throws Exception {
    try (Node node = builder().start()) {
      assertThat(get(node.submit(new byte[1]))).isInstanceOf(Outcome.Applied.class);
      if (snapshot) {
        get(node.snapshot());
      }
      return get(node.status()).epoch();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void wrongStartsAreRefusedAndChangeNoFile(boolean snapshot) throws Exception {
    works(snapshot);
    Map<Path, String> before = files();

    assertThatThrownBy(() -> builder().set("synod.register", "volatile").start())
        .isInstanceOf(StorageException.class).hasMessageContaining("synod.register = stable");
    assertThatThrownBy(() -> builder().set("synod.variant", "vertical-paxos")
        .set("synod.master.servers", "127.0.0.1:" + FreePorts.one()).start())
        .isInstanceOf(StorageException.class).hasMessageContaining("the cluster uses log");
    assertThatThrownBy(() -> builder().set("synod.variant", "abd").startRegisters())
        .isInstanceOf(StorageException.class).hasMessageContaining("holds a log");
    assertThat(files()).isEqualTo(before);
    assertThat(works(false)).as("the number of starts in the journal").isEqualTo(2);
  }

  /** Includes the directory, whose time shows a file that has come and gone. */
  private Map<Path, String> files() throws IOException {
    Map<Path, String> found = new TreeMap<>();
    try (Stream<Path> files = Files.walk(directory.resolve("n1"))) {
      for (Path file : files.toList()) {
        found.put(file.getFileName(), Files.getLastModifiedTime(file) + " "
            + (Files.isDirectory(file) ? 0 : Arrays.hashCode(Files.readAllBytes(file))));
      }
    }
    return found;
  }

  private NodeBuilder successor() {
    return builder().set("synod.cluster", "successor")
        .set("synod.data", directory.resolve("successor").toString());
  }

  @Test
  void aRestoredStoreRefusesAnotherRegisterAtItsFirstStart() throws Exception {
    try (Node node = builder().start(); InputStream backup = get(node.backup())) {
      successor().restore(backup);
    }

    assertThatThrownBy(() -> successor().set("synod.register", "volatile").start().close())
        .isInstanceOf(StorageException.class).hasMessageContaining("synod.register = stable");
    OwnNodes.takesACommand(successor());
  }

  @Test
  void aForcedStoreStartsWithQuorumsThatItsFileDoesNotHave() throws Exception {
    try (Node node = builder().start()) {
      OwnNodes.takesACommand(node);
      assertThat(get(node.membership().change(new Change.Quorum("all"), step -> { })))
          .isInstanceOf(ChangeOutcome.Active.class);
    }
    NodeConfig lost = NodeConfig.resolve(
        Synod.catalog(), new ConfigurationInputs(Optional.empty(), keys(), Map.of()));
    try (NewClusterFounder founder = NewClusterFounder.open(lost, new CountingMachine())) {
      founder.found("successor", directory.resolve("successor"));
    }

    OwnNodes.takesACommand(successor());
  }
}
