package io.synod.testkit.contracts;

import static io.synod.testkit.contracts.DamageTrials.random;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.api.effect.PluginRecords;
import io.synod.api.storage.DurableRecord.PluginRecord;
import io.synod.api.storage.Journal;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.codec.KryoCodec;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The properties of every journal. Tests with restarts run for durable plugins only. They cannot
 * see a missing fsync, because the operating system keeps what was written. To find that, run
 * {@code synod torture --faults power-failure-all -D synod.storage=NAME} as root on Linux.
 *
 * <p>The tests of damage change the files in the store's directory, whatever their format. They
 * copy them often, so choose small files in {@link #settings}.
 */
public abstract class JournalContract extends StorageFixture {
  @Test
  void aNewJournalIsEmpty() throws Exception {
    assertThat(replayed(open().journal())).isEmpty();
  }

  @Test
  void positionsGrow() throws Exception {
    Journal journal = journal();
    long a = journal.append(bytes("a"));
    long b = journal.append(bytes("b"));
    long c = journal.appendCheckpoint(bytes("c"));
    long d = journal.append(bytes("d"));
    assertThat(List.of(a, b, c, d)).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void syncReportsTheLastPosition() throws Exception {
    Journal journal = journal();
    journal.append(bytes("a"));
    long last = journal.append(bytes("b"));
    assertThat(synced(journal)).isEqualTo(last);
    assertThat(synced(journal)).as("with nothing new").isEqualTo(last);
  }

  @Test
  void eachSyncIsAnsweredOnceInOrder() throws Exception {
    Journal journal = journal();
    List<Long> expected = new ArrayList<>();
    List<Long> heard = new ArrayList<>();
    CompletableFuture<Void> all = new CompletableFuture<>();
    int syncs = 500;
    for (int i = 0; i < syncs; i++) {
      expected.add(journal.append(bytes("record " + i)));
      journal.sync(new Journal.SyncListener() {
        @Override
        public void durable(long position) {
          heard.add(position);
          if (heard.size() == syncs) {
            all.complete(null);
          }
        }

        @Override
        public void failed(StorageException cause) {
          all.completeExceptionally(cause);
        }
      });
    }
    all.get(60, TimeUnit.SECONDS);
    assertThat(heard).isEqualTo(expected);
  }

  @Test
  void appendCopiesTheBufferOfItsCaller() throws Exception {
    assumeTrue(tested().durable(), "does not apply: the storage is not durable");
    try (Storage storage = open()) {
      replayed(storage.journal());
      ByteBuffer record = ByteBuffer.allocateDirect(8).put("..copy..".getBytes("US-ASCII"));
      record.position(2).limit(6);
      storage.journal().append(record);
      assertThat(record.position()).isEqualTo(2);
      record.put(2, (byte) 'X');
      synced(storage.journal());
    }
    assertThat(replayed(open().journal())).containsExactly("1:copy");
  }

  @Test
  void thePartsOfARecordAreReadBackAsOne() throws Exception {
    assumeTrue(tested().durable(), "does not apply: the storage is not durable");
    String large = "x".repeat(300_000);
    List<ByteBuffer> parts = List.of(bytes("..a").position(2), bytes(""), bytes(large), bytes("b"));
    try (Storage storage = open()) {
      replayed(storage.journal());
      storage.journal().appendParts(parts);
      storage.journal().appendParts(parts);
      synced(storage.journal());
    }
    assertThat(replayed(open().journal()))
        .containsExactly("1:a" + large + "b", "2:a" + large + "b");
  }

  @Test
  void syncedRecordsAreReplayedInOrder() throws Exception {
    assumeTrue(tested().durable(), "does not apply: the storage is not durable");
    List<String> written = new ArrayList<>();
    for (int run = 0; run < 4; run++) {
      try (Storage storage = open()) {
        assertThat(replayed(storage.journal())).isEqualTo(written);
        for (int i = 0; i < 200; i++) {
          String record = "life " + run + " record " + "x".repeat(i);
          written.add(storage.journal().append(bytes(record)) + ":" + record);
        }
        synced(storage.journal());
      }
    }
    assertThat(replayed(open().journal())).isEqualTo(written);
  }

  @Test
  void emptyAndLargeRecordsAreReadBack() throws Exception {
    assumeTrue(tested().durable(), "does not apply: the storage is not durable");
    String large = "0123456789abcdef".repeat(1 << 17);
    try (Storage storage = open()) {
      replayed(storage.journal());
      storage.journal().append(bytes(""));
      storage.journal().append(bytes(large));
      storage.journal().appendCheckpoint(bytes(large + "!"));
      storage.journal().append(bytes(""));
      synced(storage.journal());
    }
    assertThat(replayed(open().journal()))
        .containsExactly("1:", "2:" + large, "3:" + large + "!", "4:");
  }

  @Test
  void theRecordsOfPluginsAreReadBack() throws Exception {
    assumeTrue(tested().durable(), "does not apply: the storage is not durable");
    KryoCodec codec = new KryoCodec();
    List<ByteBuffer> written = new ArrayList<>();
    try (Storage storage = open()) {
      replayed(storage.journal());
      for (Optional<byte[]> value : List.of(
          Optional.of(new byte[PluginRecords.MAX_BYTES - 1]), Optional.<byte[]>empty())) {
        ByteBuffer record = codec.encodeRecord(new PluginRecord("zones", "k", value));
        written.add(ByteBuffer.allocate(record.remaining()).put(record.duplicate()).flip());
        storage.journal().append(record);
      }
      synced(storage.journal());
    }
    List<ByteBuffer> read = new ArrayList<>();
    open().journal().replay(
        (position, bytes) -> read.add(ByteBuffer.allocate(bytes.remaining()).put(bytes).flip()));
    assertThat(read).as("expected a plugin's largest record and its removal").isEqualTo(written);
  }

  @Test
  void recordsBeforeADroppedPositionAreDeleted() throws Exception {
    assumeTrue(tested().durable(), "does not apply: the storage is not durable");
    try (Storage storage = open()) {
      Journal journal = storage.journal();
      replayed(journal);
      journal.append(bytes("old"));
      journal.appendCheckpoint(bytes("middle"));
      journal.append(bytes("middle too"));
      long checkpoint = journal.appendCheckpoint(bytes("checkpoint"));
      journal.append(bytes("new"));
      synced(journal);
      journal.dropBefore(checkpoint);
    }
    assertThat(replayed(open().journal())).containsExactly("4:checkpoint", "5:new");
  }

  @Test
  void recordsBeforeACheckpointOfAnEarlierRunCanBeDropped() throws Exception {
    assumeTrue(tested().durable(), "does not apply: the storage is not durable");
    try (Storage storage = open()) {
      replayed(storage.journal());
      storage.journal().append(bytes("old"));
      storage.journal().appendCheckpoint(bytes("checkpoint"));
      synced(storage.journal());
    }
    try (Storage storage = open()) {
      replayed(storage.journal());
      storage.journal().dropBefore(2);
    }
    assertThat(replayed(open().journal())).containsExactly("2:checkpoint");
  }

  @Test
  void aReaderGivesEachRangeOfAJournalInUse() throws Exception {
    Journal journal = open().journal();
    Journal.Reader reader = readerOf(journal);
    replayed(journal);
    List<Long> positions = new ArrayList<>();
    List<String> written = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      String record = i + "x".repeat(1_000 * i);
      positions.add(i % 5 == 4
          ? journal.appendCheckpoint(bytes(record)) : journal.append(bytes(record)));
      written.add(positions.get(i) + ":" + record);
      synced(journal);
      for (int first = 0; first <= i; first++) {
        assertThat(read(reader, positions.get(first), positions.get(i)))
            .isEqualTo(written.subList(first, i + 1));
      }
    }
    journal.dropBefore(positions.get(4));
    assertThat(read(reader, positions.get(5), positions.get(9))).isEqualTo(written.subList(5, 10));
  }

  @Test
  void aReaderCanCopyRecordsToTheEndOfItsJournal() throws Exception {
    Journal journal = open().journal();
    Journal.Reader reader = readerOf(journal);
    replayed(journal);
    long first = journal.append(bytes("a"));
    journal.append(bytes("b"));
    List<Long> copies = new ArrayList<>();
    reader.read(first, synced(journal), (position, bytes) -> copies.add(journal.append(bytes)));
    assertThat(read(reader, copies.get(0), synced(journal)))
        .containsExactly(copies.get(0) + ":a", copies.get(1) + ":b");
  }

  @Test
  void aReaderRefusesRecordsThatAreMissing() throws Exception {
    Journal journal = open().journal();
    Journal.Reader reader = readerOf(journal);
    replayed(journal);
    journal.append(bytes("a"));
    long last = synced(journal);
    assertThatThrownBy(() -> read(reader, last, last + 1)).isInstanceOf(StorageException.class);
  }

  @Test
  void aReaderFindsSingleRecordsAgainAndAgain() throws Exception {
    Journal journal = open().journal();
    Journal.Reader reader = readerOf(journal);
    replayed(journal);
    long[] positions = new long[120];
    for (int i = 0; i < positions.length; i++) {
      ByteBuffer record = bytes("x".repeat(7 * i + 1));
      positions[i] = i == 50 ? journal.appendCheckpoint(record) : journal.append(record);
    }
    synced(journal);
    for (int step : new int[] {70, 23, 1, 9}) {
      int[] wanted = IntStream.iterate(step, i -> i < positions.length, i -> i + step).toArray();
      List<Integer> found = new ArrayList<>();
      reader.readEach(IntStream.of(wanted).mapToLong(i -> positions[i]).toArray(),
          (position, bytes) -> found.add(bytes.remaining() / 7));
      assertThat(found).isEqualTo(IntStream.of(wanted).boxed().toList());
    }
  }

  private static Journal.Reader readerOf(Journal journal) {
    Optional<Journal.Reader> reader = journal.reader();
    assumeTrue(reader.isPresent(), "does not apply: the storage serves no host");
    return reader.get();
  }

  private static List<String> read(Journal.Reader reader, long first, long last)
      throws StorageException {
    List<String> records = new ArrayList<>();
    reader.read(first, last, (position, bytes) ->
        records.add(position + ":" + StandardCharsets.UTF_8.decode(bytes)));
    return records;
  }

  @Test
  void onlyRecordsBeforeACheckpointCanBeDropped() throws Exception {
    Journal journal = journal();
    journal.append(bytes("a"));
    long b = journal.append(bytes("b"));
    assertThatThrownBy(() -> journal.dropBefore(b)).hasMessageContaining("checkpoint");
  }

  @Test
  void appendingBeforeReplayIsRefused() throws Exception {
    Journal journal = open().journal();
    assertThatThrownBy(() -> journal.append(bytes("a"))).hasMessageContaining("replayed");
  }

  @Test
  void anExceptionOfTheVisitorEndsTheReplay() throws Exception {
    assumeTrue(tested().durable(), "does not apply: the storage is not durable");
    try (Storage storage = open()) {
      replayed(storage.journal());
      storage.journal().append(bytes("a"));
      synced(storage.journal());
    }
    Journal journal = open().journal();
    assertThatThrownBy(() -> journal.replay((position, bytes) -> {
      throw new StorageException("no");
    })).isInstanceOf(StorageException.class).hasMessage("no");
  }

  @Test
  void closingIsIdempotentAndEndsWriting() throws Exception {
    Journal journal = journal();
    journal.close();
    journal.close();
    assertThatThrownBy(() -> journal.append(bytes("a"))).isInstanceOf(StorageException.class);
    CompletableFuture<Long> answer = new CompletableFuture<>();
    journal.sync(listener(answer));
    assertThatThrownBy(() -> answer.get(60, TimeUnit.SECONDS))
        .isInstanceOf(ExecutionException.class)
        .hasCauseInstanceOf(StorageException.class);
  }

  @Test
  void positionsContinueAfterADropAndARestart() throws Exception {
    assumeTrue(tested().durable(), "does not apply: the storage is not durable");
    List<String> kept = new ArrayList<>();
    for (int run = 0; run < 3; run++) {
      try (Storage storage = open()) {
        Journal journal = storage.journal();
        assertThat(replayed(journal)).isEqualTo(kept);
        journal.append(bytes("old"));
        long checkpoint = journal.appendCheckpoint(bytes("checkpoint"));
        synced(journal);
        journal.dropBefore(checkpoint);
        synced(journal); // so that the next one shows a failure of the drop
        kept = List.of(checkpoint + ":checkpoint", journal.append(bytes("new")) + ":new");
        synced(journal);
      }
    }
  }

  @Tag("slow")
  @Test
  void aFlippedBitInForcedRecordsIsRefused() throws Exception {
    damageForcedRecords(Damage::flippedBits);
  }

  @Tag("slow")
  @Test
  void aCutInForcedRecordsIsRefused() throws Exception {
    damageForcedRecords(Damage::cuts);
  }

  @Tag("slow")
  @Test
  void aLostFileWithForcedRecordsIsRefused() throws Exception {
    damageForcedRecords((image, targets) -> Damage.lostFiles(image));
  }

  private void damageForcedRecords(Damage.Kind kind) throws Exception {
    DamageTrials trials = new DamageTrials(this, storage -> digests(storage.journal()));
    Storage storage = open();
    replayed(storage.journal());
    trials.run(storage, forceRecords(storage.journal()), kind);
  }

  /** Three segments, so that the first, the last or one between them can be lost. */
  private static List<byte[]> forceRecords(Journal journal) throws Exception {
    List<byte[]> records = IntStream.range(0, 9).mapToObj(i -> random(700, i)).toList();
    for (int i = 0; i < records.size(); i++) {
      if (i == 3 || i == 6) {
        journal.appendCheckpoint(ByteBuffer.wrap(records.get(i)));
      } else {
        journal.append(ByteBuffer.wrap(records.get(i)));
      }
      synced(journal);
    }
    return records;
  }

  private static List<String> digests(Journal journal) throws StorageException {
    List<String> records = new ArrayList<>();
    journal.replay((position, bytes) -> records.add(digest(position, bytes)));
    return records;
  }

  private static String digest(long position, ByteBuffer bytes) {
    return "record " + position + " with the hash " + bytes.hashCode();
  }

  @Test
  void aTornEndIsRemovedAndTheJournalGoesOn() throws Exception {
    DamageTrials trials = new DamageTrials(this, storage -> digests(storage.journal()));
    byte[] torn = random(700, -1);
    StoreImage before;
    StoreImage after;
    try (Storage storage = open()) {
      replayed(storage.journal());
      List<byte[]> forced = forceRecords(storage.journal());
      before = trials.killed(forced);
      storage.journal().append(ByteBuffer.wrap(torn));
      synced(storage.journal());
      after = trials.killed(forced);
    }
    List<String> intact;
    try (Storage storage = open()) {
      intact = digests(storage.journal());
    }
    List<StoreImage> crashes = before.tornBy(after, torn);
    assumeTrue(!crashes.isEmpty(), "does not apply: no file grows by the bytes of a record");
    for (StoreImage crash : crashes) {
      crash.writeTo(store());
      List<String> expected = new ArrayList<>(intact.subList(0, intact.size() - 1));
      try (Storage storage = open()) {
        assertThat(digests(storage.journal())).isEqualTo(expected);
        expected.add(digest(storage.journal().append(bytes("next")), bytes("next")));
        synced(storage.journal());
      }
      try (Storage storage = open()) {
        assertThat(digests(storage.journal())).as("after one more record").isEqualTo(expected);
      }
    }
  }

  @Test
  void aReaderRefusesARecordThatWasDamagedAfterTheStart() throws Exception {
    DamageTrials trials = new DamageTrials(this, storage -> digests(storage.journal()));
    List<byte[]> forced;
    try (Storage storage = open()) {
      replayed(storage.journal());
      forced = forceRecords(storage.journal());
    }
    Journal journal = open().journal();
    Journal.Reader reader = readerOf(journal);
    List<Long> positions = new ArrayList<>();
    journal.replay((position, bytes) -> positions.add(position));
    List<StoreImage.Place> copies = trials.killed(forced).find(forced.get(1));
    assumeTrue(!copies.isEmpty(), "does not apply: no file has the bytes of a record");
    for (StoreImage.Place copy : copies) {
      try (FileChannel file = FileChannel.open(store().resolve(copy.file()), WRITE)) {
        file.write(ByteBuffer.wrap(new byte[] {(byte) (forced.get(1)[0] ^ 1)}), copy.offset());
      }
    }
    List<Boolean> intact = new ArrayList<>();
    Throwable refusal = catchThrowable(() -> reader.read(positions.get(1), positions.get(1),
        (position, bytes) -> intact.add(bytes.equals(ByteBuffer.wrap(forced.get(1))))));
    if (!(refusal instanceof StorageException)) {
      assertThat(intact).as("without a refusal, a cache must have it").containsExactly(true);
    }
  }
}
