package io.synod.storage.file;

import static io.synod.storage.file.Stores.IDENTITY;
import static io.synod.storage.file.Stores.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.plugin.Settings;
import io.synod.api.storage.Journal;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.files.OsDisk;
import io.synod.files.StoreGuard;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the base does for a store that checks nothing. The example on SQLite runs the contracts. */
class DirectoryStoragePluginTest {
  @TempDir
  private Path directory;

  private final NavigableMap<Long, byte[]> rows = new ConcurrentSkipListMap<>();
  private final List<String> calls = new ArrayList<>();
  private volatile Callable<?> beforeChange = () -> null;
  private String name = "rows";
  private int deletionError;

  private final DirectoryStoragePlugin plugin = new DirectoryStoragePlugin() {
    @Override
    public String name() {
      return name;
    }

    @Override
    protected RecordStore openRecords(Path place, Settings settings) {
      return new Rows();
    }
  };

  private final class Rows implements RecordStore {
    @Override
    public void append(long first, List<byte[]> records) throws Exception {
      calls.add("append " + first + " to " + (first + records.size() - 1));
      beforeChange.call();
      for (int i = 0; i < records.size(); i++) {
        rows.put(first + i, records.get(i));
      }
    }

    @Override
    public Optional<byte[]> read(long position) {
      return Optional.ofNullable(rows.get(position));
    }

    @Override
    public void deleteBefore(long position) throws Exception {
      calls.add("delete before " + position);
      beforeChange.call();
      rows.headMap(position + deletionError).clear();
    }

    @Override
    public void close() {
      calls.add("close");
    }
  }

  private Storage open() throws StorageException {
    return plugin.open(
        directory, IDENTITY.cluster(), IDENTITY.node(), IDENTITY.incarnation(), Settings.DEFAULTS);
  }

  private List<String> contents() throws StorageException {
    try (Storage storage = open()) {
      return Stores.replay(storage.journal());
    }
  }

  private static Journal replayed(Storage storage) throws StorageException {
    Stores.replay(storage.journal());
    return storage.journal();
  }

  private void writeThreeRecords() throws IOException {
    try (Storage storage = open()) {
      Journal journal = replayed(storage);
      journal.append(bytes("a"));
      journal.appendCheckpoint(bytes("b"));
      journal.append(bytes("c"));
      Stores.force(journal);
    }
  }

  /** Returns when the journal's thread is within an append, which ends with the result. */
  private CompletableFuture<Void> holdUp(Journal journal) throws StorageException {
    CompletableFuture<Void> entered = new CompletableFuture<>();
    CompletableFuture<Void> release = new CompletableFuture<>();
    beforeChange = () -> entered.complete(null) ? release.get() : null;
    journal.append(bytes("slow"));
    Stores.sync(journal);
    entered.join();
    return release;
  }

  @Test
  void theStoredBytesStayAsTheyAre() throws IOException {
    writeThreeRecords();
    assertThat(rows.values()).map(HexFormat.of()::formatHex)
        .containsExactly("4588637a0061", "d81987220162", "097918080063");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aMissingRecordIsRefused(long position) throws IOException {
    writeThreeRecords();
    rows.remove(position);
    assertThatThrownBy(this::contents)
        .hasMessageContainingAll("record " + position + " is missing", "docs/repair.md");
  }

  @Test
  void aRecordAtAnotherPositionIsRefused() throws IOException {
    writeThreeRecords();
    rows.put(3L, rows.get(1L));
    assertThatThrownBy(this::contents).hasMessageContaining("record 3 has a wrong checksum");
  }

  @Test
  void aRecordThatACrashHasLeftIsDemandedOnceItWasReplayed() throws IOException {
    Path end = new StoreFiles(directory).durableEnd();
    open().close();
    byte[] beforeAnyForce = Files.readAllBytes(end);
    writeThreeRecords();
    Stores.put(end, beforeAnyForce);
    assertThat(contents()).containsExactly("a", "b", "c");
    rows.remove(3L);
    assertThatThrownBy(this::contents).hasMessageContaining("record 3 is missing");
  }

  @Test
  void recordsThatArriveDuringAnAppendShareTheNext() throws IOException {
    try (Storage storage = open()) {
      Journal journal = replayed(storage);
      CompletableFuture<Void> release = holdUp(journal);
      List<CompletableFuture<Long>> answers = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        journal.append(bytes("x"));
        answers.add(Stores.sync(journal));
      }
      assertThat(answers).noneMatch(CompletableFuture::isDone);
      release.complete(null);
    }
    assertThat(calls).containsExactly("append 1 to 1", "append 2 to 4", "close");
  }

  @Test
  void nothingIsDroppedBeforeItsCheckpointIsDurable() throws IOException {
    try (Storage storage = open()) {
      Journal journal = replayed(storage);
      CompletableFuture<Void> release = holdUp(journal);
      journal.dropBefore(journal.appendCheckpoint(bytes("checkpoint")));
      release.complete(null);
    }
    assertThat(calls).containsExactly("append 1 to 1", "append 2 to 2", "delete before 2", "close");
  }

  @Test
  void anInterruptedDeletionIsNoDamage() throws IOException {
    writeThreeRecords();
    beforeChange = () -> {
      rows.put(1L, new byte[0]);
      throw new IOException("interrupted");
    };
    try (Storage storage = open()) {
      replayed(storage).dropBefore(2);
    }
    assertThat(contents()).containsExactly("b", "c");
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 1})
  void aDeletionOfTooFewOrTooManyRecordsEndsTheJournal(int error) throws IOException {
    writeThreeRecords();
    deletionError = error;
    try (Storage storage = open()) {
      Journal journal = replayed(storage);
      journal.dropBefore(2);
      assertThatThrownBy(() -> {
        Stores.force(journal); // may be answered before the deletion
        Stores.force(journal);
      }).hasMessageContainingAll("a bug in", "deleteBefore(2)");
    }
  }

  @Test
  void afterAFailedAppendTheStoreIsOnlyClosed() throws IOException {
    beforeChange = () -> {
      throw new SQLException("the disk is full");
    };
    try (Storage storage = open()) {
      Journal journal = replayed(storage);
      journal.append(bytes("a"));
      for (int i = 0; i < 2; i++) {
        assertThatThrownBy(() -> Stores.force(journal))
            .hasMessageContainingAll("records cannot be written", "the disk is full");
      }
    }
    assertThat(calls).containsExactly("append 1 to 1", "close");
  }

  @Test
  void aVisitorMayAppendMoreThanTheBufferHolds() throws IOException {
    writeThreeRecords();
    try (Storage storage = open()) {
      Journal.Reader reader = storage.journal().reader().orElseThrow();
      Journal journal = replayed(storage);
      reader.read(1, 1, (position, bytes) -> journal.append(ByteBuffer.allocate(17 << 20)));
      assertThat(rows).containsKey(4L);
    }
  }

  @Test
  void aClosedStoreIsNotRead() throws IOException {
    writeThreeRecords();
    Journal.Reader reader;
    try (Storage storage = open()) {
      reader = storage.journal().reader().orElseThrow();
    }
    assertThatThrownBy(() -> reader.read(1, 1, (position, bytes) -> { }))
        .hasMessageContaining("is closed");
  }

  @Test
  void aStoreOfAnotherPluginIsNeitherIdentifiedNorOpened() throws IOException {
    open().close();
    name = "other";
    assertThat(plugin.identify(directory)).isEmpty();
    assertThatThrownBy(this::open).hasMessageContaining("choose synod.storage = rows");
  }

  @Test
  void aNameThatNoStoreCanRecordIsRefused() {
    name = "My_Rows";
    assertThatThrownBy(this::open).hasMessageContainingAll("My_Rows", "lower-case");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a store has no guard there")
  void recordsThatAreDeletedWhileInUseAreReported() throws IOException {
    try (Storage storage = open()) {
      StoreGuard guard = StoreGuard.of(storage).orElseThrow();
      guard.start();
      new OsDisk().deleteTree(directory.resolve("records"));
      guard.check();
      assertThat(guard.warning()).get().asString().contains("take a backup now");
    }
  }
}
