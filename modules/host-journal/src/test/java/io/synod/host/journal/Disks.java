package io.synod.host.journal;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The two journals of a host in a test. */
record Disks(FakeJournal main, FakeJournal cold) {
  static final SharedJournal.Limits LIMITS = new SharedJournal.Limits(2_000, 500);
  static final Journal.SyncListener NOBODY = new Journal.SyncListener() {
    @Override
    public void durable(long position) {}

    @Override
    public void failed(StorageException cause) {
      throw new AssertionError(cause);
    }
  };

  Disks() {
    this(new FakeJournal(), new FakeJournal());
  }

  SharedJournal recover() throws StorageException {
    return SharedJournal.recover(main, cold, LIMITS);
  }

  static void complete(Step first) throws StorageException {
    for (Optional<Step> step = Optional.of(first); step.isPresent(); step = step.get().next()) {
      step.get().work();
      step.get().force(NOBODY);
    }
  }

  static void collectAll(SharedJournal shared) throws StorageException {
    while (shared.isCollectionDue()) {
      complete(shared.collect().orElseThrow());
    }
  }

  static ByteBuffer bytes(String text) {
    return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Each as "position:text". */
  static List<String> replayed(Journal journal) throws StorageException {
    List<String> records = new ArrayList<>();
    journal.replay((position, bytes) ->
        records.add(position + ":" + StandardCharsets.UTF_8.decode(bytes)));
    return records;
  }
}
