package io.synod.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.storage.Storage;
import io.synod.files.OsDisk;
import io.synod.files.StoreGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "a store has no guard there")
class DeletedDatabaseTest {
  @ParameterizedTest
  @ValueSource(strings = {"*.log", "*.sst", "MANIFEST-*", "all"})
  void aRunningStoreWritesItsDatabaseAgain(String files, @TempDir Path store) throws IOException {
    RocksStores.create(store, "a");
    try (Storage storage = RocksStores.open(store)) {
      RocksStores.replay(storage.journal());
      StoreGuard guard = StoreGuard.of(storage).orElseThrow();
      guard.start();
      guard.check();
      assertThat(guard.warning()).isEmpty();
      new OsDisk().deleteTree(files.equals("all") ? store : RocksStores.newest(store, files));
      for (String record : List.of("b", "c")) {
        RocksStores.append(storage.journal(), record);
        RocksStores.force(storage.journal());
        guard.check();
      }
      assertThat(guard.warning()).get().asString().contains("has written them again");
    }
    assertThat(RocksStores.contents(store)).containsExactly("a", "b", "c");
  }

  @Test
  void anEmptiedLogIsNoticedAlthoughWritesGoOn(@TempDir Path store) throws IOException {
    RocksStores.create(store, "a");
    try (Storage storage = RocksStores.open(store)) {
      RocksStores.replay(storage.journal());
      StoreGuard guard = StoreGuard.of(storage).orElseThrow();
      guard.start();
      RocksStores.append(storage.journal(), "b");
      RocksStores.force(storage.journal());
      guard.check();
      Files.write(RocksStores.newest(store, "*.log"), new byte[0]);
      RocksStores.append(storage.journal(), "c");
      RocksStores.force(storage.journal());
    }
    assertThat(RocksStores.contents(store)).containsExactly("a", "b", "c");
  }
}
