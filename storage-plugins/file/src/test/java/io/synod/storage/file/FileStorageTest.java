package io.synod.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.Storage;
import io.synod.files.OsDisk;
import io.synod.testkit.contracts.StorageContract;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileStorageTest extends StorageContract {
  @Override
  protected Plugins.StoragePlugin plugin() {
    return new FileStoragePlugin();
  }

  @Override
  protected Settings settings() {
    return Settings.DEFAULTS.with(FileStoragePlugin.SEGMENT, 8L << 10);
  }

  @Test
  void theRootOfANewVolumeIsEmptyUnlessItHasOtherFiles(@TempDir Path data) throws Exception {
    Path found = Files.createDirectory(data.resolve("lost+found"));
    Path letters = Files.createFile(data.resolve("letters.txt"));
    assertThatThrownBy(() -> Stores.open(new OsDisk(), data)).hasMessageContaining("not empty");
    Files.delete(letters);
    try (Storage storage = Stores.open(new OsDisk(), data)) {
      assertThat(storage.fresh()).isTrue();
    }
    assertThat(found).isEmptyDirectory();
  }

  @Test
  void forcingAMissingDirectoryFails(@TempDir Path data) {
    assertThatThrownBy(() -> new OsDisk().forceDirectory(data.resolve("missing")))
        .isInstanceOf(NoSuchFileException.class);
  }

  @Test
  void onlyTheOwnerMayReadAStore(@TempDir Path data) throws Exception {
    Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxrwxrwx"));
    try (Storage storage =
            plugin().open(data, "c", NodeId.of("n1"), new Incarnation(1), settings());
        SnapshotStore.Sink sink = storage.snapshots().create(InstanceId.FIRST)) {
      storage.journal().replay((position, record) -> { });
      sink.stream().write(7);
      sink.commit();
    }
    List<Path> all;
    try (var found = Files.walk(data)) {
      all = found.toList();
    }
    assertThat(all).hasSizeGreaterThan(4).allSatisfy(path ->
        assertThat(Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE,
            PosixFilePermission.OWNER_EXECUTE)).containsAll(Files.getPosixFilePermissions(path)));
  }
}
