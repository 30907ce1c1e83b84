package io.synod.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.Disk;
import io.synod.files.OsDisk;
import io.synod.files.StoreGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "a store has no guard there")
class DeletedFilesTest {
  private final Disk disk = new OsDisk();
  private final List<String> written = new ArrayList<>();
  private Path store;
  private Storage storage;
  private StoreGuard guard;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    store = directory.resolve("store");
    storage = Stores.open(disk, store);
    Stores.replay(storage.journal());
    guard = StoreGuard.of(storage).orElseThrow();
    guard.start();
    write();
    snapshot(1);
  }

  @AfterEach
  void stop() {
    storage.close();
  }

  /** Goes on in the present segment, and begins another. */
  private void write() throws IOException {
    for (int i = 0; i < 5; i++) {
      written.add(written.size() + "x".repeat(900));
      storage.journal().append(Stores.bytes(written.get(written.size() - 1)));
    }
    Stores.force(storage.journal());
    Awaitility.await().until(() -> Files.exists(new StoreFiles(store).prepared()));
  }

  private void snapshot(int last) throws IOException {
    try (SnapshotStore.Sink sink = storage.snapshots().create(InstanceId.of(last))) {
      sink.stream().write(last);
      sink.commit();
    }
  }

  private void delete(String prefix) throws IOException {
    for (Path file : Disk.list(store)) {
      if (file.getFileName().toString().startsWith(prefix)) {
        Files.delete(file);
      }
    }
  }

  private void assertNothingIsLost() throws IOException {
    storage.close();
    storage = Stores.open(disk, store);
    assertThat(Stores.replay(storage.journal())).isEqualTo(written);
    assertThat(storage.snapshots().openNewest()).hasBinaryContent(new byte[] {1});
  }

  @ParameterizedTest
  @ValueSource(strings = {"journal-", "snapshot-", "identity", "durable-end", "lock"})
  void deletedFilesAreReportedAndWrittenAgain(String prefix) throws IOException {
    delete(prefix);
    guard.check();
    assertThat(guard.warning()).get().asString().contains("has written them again");
    assertThat(guard.isDamaged()).isFalse();
    write();
    assertNothingIsLost();
  }

  @Test
  void aStoreThatStopsBeforeItsNextCheckLosesNothing() throws IOException {
    disk.deleteTree(store);
    write();
    assertNothingIsLost();
  }

  @Test
  void anOlderCopyGivesWay() throws IOException {
    Map<Path, byte[]> older = Stores.save(store);
    write();
    delete("");
    Stores.restore(store, older);
    guard.check();
    write();
    assertNothingIsLost();
  }

  @Test
  void anotherStoreInTheDirectoryIsLeftAlone() throws IOException {
    delete("");
    IdentityFile.write(disk, new StoreFiles(store),
        new StoreIdentity("c", NodeId.of("n2"), new Incarnation(7)), FileStorage.KIND);
    guard.check();
    assertThat(guard.warning()).get().asString().contains("another store", "take a backup");
    assertThat(Disk.list(store)).hasSize(1);
  }

  @Test
  void aShortenedFileIsReported() throws IOException {
    Files.write(new StoreFiles(store).segment(1), new byte[0]);
    guard.check();
    assertThat(guard.warning()).get().asString().contains("shorter", "take a backup");
    assertThat(guard.isDamaged()).isTrue();
    Files.write(new StoreFiles(store).segment(1), new byte[1 << 20]);
    guard.check();
    assertThat(guard.warning()).as("with its length back").isPresent();
  }

  @Test
  void whatTheStoreDeletesItselfIsNoLoss() throws IOException {
    snapshot(2);
    storage.snapshots().deleteOlderThan(InstanceId.of(2));
    storage.journal().dropBefore(storage.journal().appendCheckpoint(Stores.bytes("checkpoint")));
    write();
    write();
    guard.check();
    assertThat(guard.warning()).isEmpty();
  }
}
