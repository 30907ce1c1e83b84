package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.node.Node;
import io.synod.api.node.NodeListener;
import io.synod.api.replication.ForwardingStateMachine;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.StorageException;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.node.StoppedNode;
import io.synod.runtime.node.backup.NewClusterFounder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** New clusters from a backup or from a survivor, with real files. */
@Timeout(120)
class RestoreTest {
  @TempDir Path directory;

  /** Issues a token for each command, from a count in its state. */
  private static final class Tokens extends CountingMachine {
    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      long count = ByteBuffer.wrap(super.apply(context, command)).getLong();
      return ByteBuffer.allocate(Long.BYTES).putLong(context.tokenFloor() + count).array();
    }
  }

  private Map<String, String> keys(String cluster) {
    return Map.of("synod.node", "n1", "synod.cluster", cluster, "synod.members", "n1@localhost:1",
        "synod.transport", "local", "synod.storage.file.segment", "64K",
        "synod.data", directory.resolve(cluster).toString());
  }

  private NodeBuilder node(String cluster) {
    NodeBuilder builder = Synod.node().stateMachine(new Tokens());
    keys(cluster).forEach(builder::set);
    return builder;
  }

  private NewClusterFounder survivor(String cluster) throws Exception {
    return NewClusterFounder.open(NodeConfig.resolve(Synod.catalog(),
        new ConfigurationInputs(Optional.empty(), keys(cluster), Map.of())), new Tokens());
  }

  private static long commandToken(Node node) throws Exception {
    Outcome outcome = node.submit(new byte[0]).toCompletableFuture().get();
    return ByteBuffer.wrap(((Outcome.Applied) outcome).result()).getLong();
  }

  /** Starts the node, and returns a token of its state machine and that of its leadership. */
  private List<Long> tokens(String cluster) throws Exception {
    try (Node node = node(cluster).start()) {
      CompletableFuture<Long> led = new CompletableFuture<>();
      node.addListener(new NodeListener() {
        @Override
        public void leadershipGained(long fencingToken) {
          led.complete(fencingToken);
        }
      });
      List<Long> tokens = List.of(commandToken(node), led.get());
      node.snapshot().toCompletableFuture().get();
      return tokens;
    }
  }

  private byte[] backup() throws Exception {
    try (Node node = node("old").start()) {
      commandToken(node);
      try (InputStream in = node.backup().toCompletableFuture().get()) {
        return in.readAllBytes();
      }
    }
  }

  @Test
  void aClassUnrelatedToThatOfTheLastStartReadsAStoreOnlyIfItWasRenamed() throws Exception {
    node("old").stateMachine(unrelated()).start().close();
    UnaryOperator<StateMachine> decorated = inner -> new ForwardingStateMachine() {
      @Override
      protected StateMachine inner() {
        return inner;
      }
    };
    try (Node node = node("old").stateMachine(decorated.apply(new Tokens())).start()) {
      commandToken(node);
      node.snapshot().toCompletableFuture().get();
    }

    node("old").readStopped().close();
    assertThatThrownBy(node("old").stateMachine(decorated.apply(unrelated()))::readStopped)
        .hasMessageContaining("synod.recover.written-by=" + Tokens.class.getName());
    node("old").set("synod.recover.written-by", Tokens.class.getName())
        .stateMachine(unrelated()).readStopped().close();
  }

  /** A counter of another class. */
  private static StateMachine unrelated() {
    CountingMachine counter = new CountingMachine();
    return (StateMachine) Proxy.newProxyInstance(RestoreTest.class.getClassLoader(),
        new Class<?>[] {StateMachine.class}, (self, call, values) -> call.invoke(counter, values));
  }

  @Test
  void aSuperclassRescuesWhatItsSubclassWrote() throws Exception {
    try (Node node = node("old").start()) {
      commandToken(node);
    }

    try (StoppedNode stopped = node("old").stateMachine(new CountingMachine()).readStopped()) {
      stopped.forceNewCluster("forced", directory.resolve("forced"));
    }

    try (Node node = node("forced").stateMachine(new CountingMachine()).start()) {
      assertThat(commandToken(node)).as("the count").isEqualTo(2);
    }
  }

  @Test
  void tokensRiseWithEachRestoreOfOneBackupAndWithAForcedCluster() throws Exception {
    byte[] backup = backup();
    List<List<Long>> tokens = new ArrayList<>(List.of(tokens("old")));
    for (String cluster : List.of("first", "second")) {
      node(cluster).restore(new ByteArrayInputStream(backup));
      tokens.add(tokens(cluster));
    }
    tokens.add(tokens("second")); // from a snapshot of its own
    try (NewClusterFounder founder = survivor("old")) {
      founder.found("forced", directory.resolve("forced"));
    }
    tokens.add(tokens("forced"));

    assertThat(tokens.stream().map(pair -> pair.get(0))).isSorted().doesNotHaveDuplicates();
    assertThat(tokens.stream().map(pair -> pair.get(1))).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void aSkipOfAnotherLogIsRefused() throws Exception {
    byte[] backup = backup();
    assertThatThrownBy(() -> node("new").set("synod.replication.skip", "999:0")
        .restore(new ByteArrayInputStream(backup))).hasMessageContaining("ends before 999:0");
    assertThatThrownBy(() -> node("old").set("synod.replication.skip", "g@0123abcd:2:0").start())
        .hasMessageContaining("this is a single node");
  }

  @Test
  void aDamagedBackupIsRefusedAndLeavesNothing() throws Exception {
    byte[] backup = backup();
    byte[] flipped = backup.clone();
    flipped[backup.length - 13] ^= 1; // the last byte of the count

    for (byte[] damaged : List.of(flipped, Arrays.copyOf(backup, backup.length - 8))) {
      assertThatThrownBy(() -> node("new").restore(new ByteArrayInputStream(damaged)))
          .isInstanceOf(StorageException.class).hasMessageContaining("damaged or incomplete");
      assertThat(directory.toFile().list()).containsExactly("old");
    }
  }

  @Test
  void theRootOfANewVolumeTakesABackupIfItHasNothingElse() throws Exception {
    byte[] backup = backup();
    Path root = Files.createDirectories(directory.resolve("new/lost+found")).getParent();
    Path letters = Files.createFile(root.resolve("letters.txt"));
    assertThatThrownBy(() -> node("new").restore(new ByteArrayInputStream(backup)))
        .hasMessageContaining("not an empty directory");
    Files.delete(letters);
    assertThatThrownBy(() -> node("new").restore(
        new ByteArrayInputStream(backup, 0, backup.length - 8))).hasMessageContaining("incomplete");
    assertThat(root.toFile().list()).containsExactly("lost+found");

    node("new").restore(new ByteArrayInputStream(backup));

    assertThat(root.resolve("lost+found")).isEmptyDirectory();
    assertThat(tokens("new").get(0)).isGreaterThan(tokens("old").get(0));
    // As after a crash while the files are moved up.
    Files.createDirectory(root.resolve("synod-unfinished"));
    assertThatThrownBy(() -> node("new").start()).hasMessageContaining("is not complete");
  }

  @Test
  void readingASurvivorChangesNoFile() throws Exception {
    try (Node node = node("old").start()) {
      commandToken(node);
      assertThatThrownBy(() -> survivor("old")).hasMessageContaining("in use by a running node");
      node.kill();
    }
    Files.createDirectory(directory.resolve("empty"));
    List<String> before = files();

    try (NewClusterFounder founder = survivor("old")) {
      assertThat(founder.holds().last().number()).isPositive();
    }
    assertThatThrownBy(() -> survivor("empty"))
        .hasMessage("there is no store in " + directory.resolve("empty"));

    assertThat(files()).isEqualTo(before);
  }

  private List<String> files() throws IOException {
    List<String> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted().toList()) {
        found.add(file + " " + Files.getLastModifiedTime(file) + " "
            + (Files.isDirectory(file) ? 0 : Arrays.hashCode(Files.readAllBytes(file))));
      }
    }
    return found;
  }
}
