package io.synod.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Slot;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.FilePool;
import io.synod.files.LogFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The properties of every storage plugin that concern the identity of a store. Extend it together
 * with {@link JournalContract} and {@link SnapshotStoreContract}.
 */
public abstract class StorageContract extends StorageFixture {
  @Test
  void thePluginIsFoundAndDescribed() {
    assertThat(tested().slot()).isEqualTo(Slot.STORAGE);
    assertThat(tested().name()).isNotBlank();
    assertThat(tested().description()).isNotBlank();
    assertThat(ServiceLoader.load(Plugin.class).stream().map(ServiceLoader.Provider::type)
        .anyMatch(type -> type == plugin().getClass()))
        .as("the plugin is in META-INF/services; if the application passes it to its nodes,"
            + " override isInstalled()").isEqualTo(isInstalled());
  }

  /** Whether the plugin is found on the class path; false if an application passes it itself. */
  protected boolean isInstalled() {
    return true;
  }

  @Test
  void aNewStoreHasTheGivenIdentity() throws Exception {
    Storage storage = open();
    assertThat(storage.identity()).isEqualTo(new StoreIdentity(CLUSTER, NODE, FIRST));
    assertThat(storage.fresh()).isTrue();
    assertThat(storage.durable()).isEqualTo(tested().durable());
  }

  @Test
  void closingIsIdempotent() throws Exception {
    Storage storage = open();
    storage.close();
    storage.close();
  }

  @Test
  void reopeningKeepsTheFirstIncarnation() throws Exception {
    assumeTrue(tested().durable(), "does not apply: the storage is not durable");
    open().close();
    Storage again = open(directory.resolve("a/store"), CLUSTER, NODE, new Incarnation(99));
    assertThat(again.identity().incarnation()).isEqualTo(FIRST);
    assertThat(again.fresh()).isFalse();
  }

  @Test
  void aStoreOfAnotherNodeOrClusterIsRefused() throws Exception {
    assumeTrue(tested().durable(), "does not apply: the storage is not durable");
    open().close();
    Path where = directory.resolve("a/store");
    assertThatThrownBy(() -> open(where, CLUSTER, NodeId.of("n2"), FIRST))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("a/store").hasMessageContaining("n1").hasMessageContaining("n2");
    assertThatThrownBy(() -> open(where, "elsewhere", NODE, FIRST))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("a/store").hasMessageContaining("elsewhere")
        .hasMessageContaining(CLUSTER);
    assertThat(open().fresh()).as("and was not touched").isFalse();
  }

  @Test
  void aStoreInUseIsRefusedUntilItIsClosed() throws Exception {
    assumeTrue(tested().durable(), "does not apply: the storage is not durable");
    Storage first = open();
    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(this::open).isInstanceOf(StorageException.class)
          .hasMessageContaining("a/store").hasMessageContaining("in use");
    }
    first.close();
    open();
  }

  @Tag("slow")
  @Test
  void aSecondProcessCannotOpenAStoreInUse() throws Exception {
    assumeTrue(tested().durable(), "does not apply: the storage is not durable");
    assumeTrue(guardsItsFiles(), "does not apply: the test says that it guards no files");
    open().close();
    try (OtherProcess other = new OtherProcess(this)) {
      String unused = other.tryToOpen();
      assumeTrue(unused.equals(OtherProcess.OPENED) || unused.startsWith(OtherProcess.REFUSED),
          "does not apply: another JVM cannot get the plugin from the test's class; " + unused);
      assertThat(unused).as("after it was closed here").isEqualTo(OtherProcess.OPENED);
      replayed(open().journal());
      assertThat(other.tryToOpen()).startsWith(OtherProcess.REFUSED);
      assertThatThrownBy(this::open).isInstanceOf(StorageException.class);
      assertThat(other.tryToOpen()).as("after a refused attempt in this process; closing any"
          + " channel of a file drops its POSIX locks").startsWith(OtherProcess.REFUSED);
    }
  }

  @Test
  void aPluginThatIdentifiesStoresNamesTheirOwnerAndChangesNothing() throws Exception {
    assertThat(tested().identify(directory)).as("without a store").isEmpty();
    assertThat(directory).isEmptyDirectory();
    assumeTrue(tested().durable(), "does not apply: the storage is not durable");
    open().close();
    StoreImage before = StoreImage.of(store());
    Optional<StoreIdentity> owner = tested().identify(store());
    assertThat(StoreImage.of(store()).hasFilesOf(before)).as("the files are unchanged").isTrue();
    assumeTrue(owner.isPresent(), "does not apply: the plugin identifies no store");
    assertThat(owner).contains(new StoreIdentity(CLUSTER, NODE, FIRST));
  }

  @Test
  void aPluginThatNamesItsFilesNamesAllAndNoOthers() throws Exception {
    assumeTrue(tested().durable(), "does not apply: the storage is not durable");
    Optional<Predicate<String>> own = tested().ownFiles();
    assumeTrue(own.isPresent(), "does not apply: the plugin does not name its files");
    Storage storage = open();
    replayed(storage.journal());
    storage.journal().appendCheckpoint(bytes("a"));
    synced(storage.journal());
    try (SnapshotStore.Sink sink = storage.snapshots().create(InstanceId.FIRST)) {
      sink.commit();
    }
    assertThat(StoreImage.of(store()).files().keySet())
        .map(file -> file.getName(0).toString()).allMatch(own.get());
    assertThat(List.of(FilePool.NAME, LogFiles.NAME, "letter.txt")).noneMatch(own.get());
  }

  @Test
  void theNodesOwnDirectoriesAreLeftAlone() throws Exception {
    assumeTrue(tested().durable(), "does not apply: the storage is not durable");
    List<Path> kept = new ArrayList<>();
    try (Storage storage = open()) {
      Optional<Path> place = storage.filesDirectory();
      assumeTrue(place.isPresent(), "does not apply: the storage has no directory for files");
      for (String name : List.of(FilePool.NAME, LogFiles.NAME)) {
        Path own = Files.createDirectory(place.get().resolve(name));
        kept.add(Files.writeString(own.resolve("file"), "kept"));
      }
    }
    journal().close();
    assertThat(kept).allSatisfy(file -> assertThat(file).hasContent("kept"));
  }

  @Test
  void aDirectoryWithOtherFilesIsRefused() throws Exception {
    assumeTrue(tested().durable(), "does not apply: the storage is not durable");
    Path letters = Files.createDirectory(directory.resolve("letters"));
    Files.writeString(letters.resolve("letter.txt"), "Dear");
    assertThatThrownBy(() -> open(letters, CLUSTER, NODE, FIRST))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("letters").hasMessageContaining("empty");
    assertThat(letters).isDirectoryContaining("glob:**/letter.txt");
    try (var files = Files.list(letters)) {
      assertThat(files).hasSize(1);
    }
  }

  @Test
  void aPathThatCannotBeADirectoryIsRefused() throws Exception {
    assumeTrue(tested().durable(), "does not apply: the storage is not durable");
    Path file = Files.writeString(directory.resolve("file"), "");
    assertThatThrownBy(() -> open(file.resolve("below"), CLUSTER, NODE, FIRST))
        .isInstanceOf(StorageException.class).hasMessageContaining("below");
    assertThatThrownBy(() -> open(file, CLUSTER, NODE, FIRST))
        .isInstanceOf(StorageException.class).hasMessageContaining("file");
  }
}
