package io.synod.typed.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.storage.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckpointCheckTest {
  @TempDir
  private Path directory;
  private Path earlier;
  private Path later;

  @BeforeEach
  void makeTwoCheckpoints() throws IOException {
    earlier = directory.resolve("earlier");
    later = directory.resolve("later");
    RocksStore store = new RocksStore(directory.resolve("work"));
    byte key = 0;
    for (Path target : List.of(earlier, later)) {
      store.put(new byte[] {key++}, new byte[100]);
      store.snapshotFiles(Files.createDirectory(target)).finish();
    }
    store.close();
  }

  private static Set<String> names(Path checkpoint, String part) throws IOException {
    try (Stream<Path> files = Files.list(checkpoint)) {
      return files.map(file -> "" + file.getFileName()).filter(name -> name.contains(part))
          .collect(Collectors.toSet());
    }
  }

  @Test
  void aSoundCheckpointPassesAndKeepsItsFiles() throws IOException {
    Set<String> all = names(later, "");
    CheckpointCheck.run(later, all);
    assertThat(names(later, "")).isEqualTo(all);
  }

  @Test
  void aDatabaseThatOpensAtAnEarlierPositionIsRefused() throws IOException {
    for (String name : names(earlier, "MANIFEST")) {
      Files.copy(earlier.resolve(name), later.resolve(name), StandardCopyOption.REPLACE_EXISTING);
    }
    assertThatThrownBy(() -> CheckpointCheck.run(later, Set.of()))
        .isInstanceOf(StorageException.class).hasMessageContaining("not at the position");
  }
}
