package io.synod.integration.disk;

import static io.synod.integration.disk.Warehouses.PATIENCE;
import static io.synod.integration.disk.Warehouses.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.model.Role;
import io.synod.api.node.Node;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.examples.disk.Warehouse;
import io.synod.files.Disk;
import io.synod.files.LogFiles;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.Synod;
import io.synod.runtime.node.backup.NewClusterFounder;
import io.synod.storage.file.JournalInspector;
import io.synod.testkit.cluster.NodeAddresses;
import io.synod.testkit.decorator.ForwardingDiskMachine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class StateOnDiskTest {
  private static final int ITEMS = 500;
  private static final String NO_LOG_FILES = "synod.log.keep-bytes=0";

  @TempDir
  private Path directory;

  private NodeBuilder alone(String cluster) {
    return Synod.node().stateMachine(Warehouse.machine()).set("synod.node", "n1")
        .set("synod.cluster", cluster).set("synod.data", "" + directory.resolve(cluster))
        .set("synod.members", "n1@" + NodeAddresses.free(1).get(0).listen());
  }

  private NewClusterFounder survivor(Warehouses all, int node, String storage) throws IOException {
    Map<String, String> keys =
        all.nodes.keys(node, Map.of("synod.cluster", Warehouses.NAME, "synod.storage", storage));
    Path file = Files.write(directory.resolve("survivor.properties"),
        keys.entrySet().stream().map(Object::toString).toList());
    return NewClusterFounder.open(
        ConfigurationLoader.required(file, Map.of()), Warehouse.machine());
  }

  private static Path largestFile(Path store) throws IOException {
    return Collections.max(Disk.list(store.resolve("synod-state/files")),
        Comparator.comparing(path -> path.toFile().length()));
  }

  @ParameterizedTest
  @CsvSource({"multi-paxos, file", "multi-paxos, rocksdb", "paxos, file", "cheap-paxos, rocksdb",
      "vertical-paxos, file", "disk-paxos, file", "shared-storage, file", "crash-stop, file"})
  void theStateOutlastsARestartANewMemberAndARestore(String variant, String storage)
      throws Exception {
    try (Warehouses all = new Warehouses(
        directory, "synod.variant=" + variant, "synod.storage=" + storage, NO_LOG_FILES)) {
      all.start();
      all.restock(0, ITEMS);
      all.snapshot(1);
      all.restock(1, ITEMS);
      all.nodes.kill(1);
      all.nodes.start(1);
      IntStream.range(0, 3).filter(i -> !all.nodes.isAuxiliary(i)).forEach(all::snapshot);
      all.restock(0, ITEMS);
      all.nodes.start(3);
      await().atMost(PATIENCE).until(() -> join(all.nodes.node(0).membership().change(
          new Change.Add(all.nodes.seat(3).as(Role.LEARNER)), line -> {})),
          ChangeOutcome.Active.class::isInstance);
      all.assertComplete(3);
      NodeBuilder restored = alone("restored").set("synod.storage", storage);
      restored.restore(join(all.nodes.node(3).backup()));
      try (Node node = restored.stateMachine(Warehouse.machine()).start()) {
        all.assertComplete(node);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"file", "rocksdb"})
  void aSurvivorFoundsANewClusterWithItsFilesAndItsLog(String storage) throws Exception {
    try (Warehouses all = new Warehouses(directory, "synod.storage=" + storage)) {
      all.start();
      all.restock(0, ITEMS);
      all.snapshot(0);
      all.restock(0, ITEMS);
      all.nodes.close();
      try (NewClusterFounder founder = survivor(all, 0, storage)) {
        founder.found("forced", directory.resolve("forced"));
      }
      try (Node node = alone("forced").set("synod.storage", storage).start()) {
        all.assertComplete(node);
      }
    }
  }

  @Test
  void aMemberThatWasAwayGetsTheLogFromFilesAndNoSnapshot() throws Exception {
    try (Warehouses all = new Warehouses(directory)) {
      all.start();
      all.restock(2, 1);
      all.nodes.stop(2); // after a kill it might know of no decision, and begin with a snapshot
      all.restock(0, ITEMS);
      for (int node = 0; node < 2; node++) {
        all.snapshot(node);
        all.nodes.kill(node);
        all.nodes.start(node);
      }
      all.nodes.start(2);
      all.assertComplete(2);
      assertThat(all.nodes.data(2)).isDirectoryNotContaining("glob:**.snap");
    }
  }

  @Test
  void aClusterInTheHeapMovesToDiskOneNodeAfterTheOther() throws Exception {
    try (Warehouses all = new Warehouses(directory)) {
      all.machines = Warehouses::inHeap;
      all.start();
      all.machines = Warehouse::machine;
      for (int node = 0; node < 3; node++) {
        all.restock(node, ITEMS);
        all.snapshot(node);
        all.restock(node, 1);
        all.nodes.stop(node);
        all.nodes.start(node);
        all.assertComplete(node);
      }
      all.snapshot(0);
      all.nodes.stop(0);
      all.machines = Warehouses::inHeap;
      assertThatThrownBy(() -> all.nodes.start(0)).hasMessageContaining("is of a state on disk");
      assertThat(all.nodes.data(0).resolve(LogFiles.NAME)).isNotEmptyDirectory();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDamagedFileStopsItsNodeAndIsNamed(boolean shorter) throws Exception {
    try (Warehouses all = new Warehouses(directory)) {
      all.start();
      all.restock(2, 10 * ITEMS);
      all.snapshot(2);
      all.nodes.kill(2);
      Path file = largestFile(all.nodes.data(2));
      Files.write(file, new byte[8],
          shorter ? StandardOpenOption.TRUNCATE_EXISTING : StandardOpenOption.WRITE);
      assertThatThrownBy(() -> survivor(all, 2, "file").close()).as("members force")
          .hasMessageContaining("is damaged: " + file);
      assertThatThrownBy(() -> {
        all.nodes.start(2);
        join(all.nodes.node(2).stopped());
      }).hasMessageContaining("is damaged: " + file).hasMessageContaining("Lost disk");
      assertThat(JournalInspector.inspect(all.nodes.data(2), List.of(),
          new JournalInspector.Visitor() {}).damaged()).isOne();
      all.assertComplete(0);
    }
  }

  @Test
  void initialEntriesOutlastTheMoveToDiskWithAndWithoutASnapshot() throws Exception {
    try (Warehouses all = new Warehouses(directory)) {
      all.stock.put("item 0", 1_000L);
      all.machines = () -> Warehouses.inHeap(Map.of("item 0", 1_000L));
      all.start();
      all.restock(0, 2);
      all.snapshot(0);
      all.machines = Warehouse::machine;
      for (int node = 0; node < 3; node++) {
        all.nodes.stop(node);
        all.nodes.start(node);
        all.assertComplete(node);
      }
    }
  }

  @Test
  void aReplicaWithAnotherInitialStateStopsUntilItGetsTheRightOne() throws Exception {
    try (Warehouses all = new Warehouses(directory)) {
      all.machines = Warehouses::inHeap;
      all.start();
      all.restock(2, 1);
      all.nodes.stop(2);
      all.machines = () -> Warehouses.inHeap(Map.of("item 0", 5L));
      assertThatThrownBy(() -> {
        all.nodes.start(2);
        join(all.nodes.node(2).stopped());
      }).hasMessageContainingAll("another initial state", "Inventory.free");
      if (all.nodes.running().contains(2)) {
        all.nodes.kill(2);
      }
      all.machines = Warehouses::inHeap;
      all.nodes.start(2);
      all.assertComplete(2);
    }
  }

  @Test
  void aDamagedCheckpointStopsItsNodeWhichHasAllDataAfterARestart() throws Exception {
    try (Warehouses all = new Warehouses(directory)) {
      all.start();
      all.restock(2, 1);
      all.snapshot(2);
      all.restock(2, ITEMS);
      for (Path file : Disk.list(all.nodes.data(2).resolve("synod-state/work"))) {
        if (file.toString().contains("MANIFEST")) {
          Files.write(file, new byte[4], StandardOpenOption.WRITE);
        }
      }
      assertThatThrownBy(() -> join(all.nodes.node(2).backup()).close());
      assertThatThrownBy(() -> join(all.nodes.node(2).stopped()))
          .hasMessageContainingAll("MANIFEST", "start the node again");
      all.nodes.kill(2);
      all.nodes.start(2);
      all.snapshot(2);
    }
  }

  @Test
  void anIoErrorInApplyStopsOneReplicaAndLosesNothing() throws Exception {
    try (Warehouses all = new Warehouses(directory)) {
      all.nodes.start(0);
      all.nodes.start(1);
      all.machines = () -> new ForwardingDiskMachine(Warehouse.machine()) {
        @Override
        public byte[] apply(Context context, ByteBuffer command) {
          throw new UncheckedIOException(new IOException("No space left on device"));
        }
      };
      all.nodes.start(2);
      all.awaitVotes();
      all.restock(0, ITEMS);
      assertThatThrownBy(() -> join(all.nodes.node(2).stopped()))
          .hasMessageContaining("No space left").hasMessageContaining("do not skip the command");
      all.machines = Warehouse::machine;
      all.nodes.kill(2);
      all.nodes.start(2);
      all.assertComplete(2);
    }
  }

  @Test
  void aStorageWithoutFilesIsRefused() {
    assertThatThrownBy(alone("c").set("synod.storage", "memory")::start)
        .hasMessageContaining("set synod.storage = file or rocksdb");
  }
}
