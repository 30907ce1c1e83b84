package io.synod.host.journal;

import io.synod.api.storage.StorageException;
import io.synod.host.journal.SharedRecord.Kind;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads both journals at a start, and gives each owner its records once, in their original order,
 * from its last drop on (SAFETY C10). An interrupted collection leaves records twice. The first
 * copy in the cold journal counts, because each owner's copies are written in order and without a
 * gap. The main journal is read first, because it says where the cold one begins.
 */
final class Recovery {
  private final JournalIndex index;
  private final TreeMap<Long, Found> found = new TreeMap<>();
  private long coldFrom;
  private long coldTo;

  private record Placed(LoadedRecord record, Span span) {}

  /** The records of one owner that are not known to be dead. */
  private static final class Found {
    final Deque<Placed> cold = new ArrayDeque<>(1);
    final Deque<Placed> main = new ArrayDeque<>(1);
    long from;

    void add(Deque<Placed> to, long position, SharedRecord record, Span span) {
      if (record.kind() == Kind.DROPPED || record.kind() == Kind.REMOVED) {
        from = Math.max(from, record.kind() == Kind.DROPPED ? record.position() : position);
        dropBefore(cold, from);
        dropBefore(main, from);
      }
      if (position >= from && position > last(to)) {
        to.add(new Placed(LoadedRecord.of(position, record), span));
      }
    }

    List<Placed> inOrder() {
      dropBefore(main, last(cold) + 1);
      List<Placed> all = new ArrayList<>(cold);
      all.addAll(main);
      return all;
    }

    private static long last(Deque<Placed> records) {
      return records.isEmpty() ? -1 : records.getLast().record.position();
    }

    private static void dropBefore(Deque<Placed> records, long position) {
      while (!records.isEmpty() && records.getFirst().record.position() < position) {
        records.removeFirst();
      }
    }
  }

  Recovery(JournalIndex index) {
    this.index = index;
  }

  void run(SharedJournal.Replay main, SharedJournal.Replay cold) throws StorageException {
    main.to(this::inMain);
    cold.to(this::inCold);
    Span has = index.cold;
    if (coldTo > 0 && (has.first != coldFrom || has.last < coldTo)) {
      throw Damage.of("the cold journal must have the records " + coldFrom + " to " + coldTo
          + ", but has " + (has.isEmpty() ? "none of them" : has.first + " to " + has.last));
    }
    while (!found.isEmpty()) {
      Map.Entry<Long, Found> next = found.pollFirstEntry();
      load(index.owner(next.getKey()), next.getValue());
    }
  }

  private void inMain(long position, ByteBuffer bytes) throws StorageException {
    SharedRecord record = SharedRecord.decode(bytes);
    index.appended(position, record.kind(), Span.size(record.body().remaining()));
    if (record.kind().hasOwner()) {
      Found owner = found(record);
      owner.add(owner.main, position, record, index.spans.getLast());
    } else if (record.kind() == Kind.REACH) {
      coldFrom = record.number();
      coldTo = record.position();
    } else if (record.kind() != Kind.START) {
      throw Damage.of("record " + position + " of the main journal is a " + record.kind());
    }
  }

  private void inCold(long position, ByteBuffer bytes) throws StorageException {
    if (position < coldFrom) {
      return; // rewritten, and perhaps deleted in part
    }
    SharedRecord record = SharedRecord.decode(bytes);
    if (record.kind() == Kind.START) {
      index.cold.add(position, Span.size(0));
      return;
    }
    if (record.kind() != Kind.COPY || index.cold.isEmpty()) {
      throw Damage.of("record " + position + " of the cold journal is a " + record.kind());
    }
    if (index.spans.isEmpty() || record.number() > index.spans.getLast().last) {
      throw Damage.of("the cold journal has a copy of record " + record.number()
          + ", but the main journal ends before it");
    }
    SharedRecord original = record.original();
    index.cold.add(position, Span.size(original.body().remaining()));
    Found owner = found(original);
    owner.add(owner.cold, record.number(), original, index.cold);
  }

  private Found found(SharedRecord record) {
    return found.computeIfAbsent(record.number(), number -> new Found());
  }

  private static void load(Owner owner, Found found) throws StorageException {
    List<LoadedRecord> records = new ArrayList<>();
    for (Placed placed : found.inOrder()) {
      LoadedRecord record = placed.record;
      owner.add(record.position(), record.kind(), Span.size(record.body().length), placed.span);
      records.add(record);
    }
    if (found.from > 0 && !owner.isRemoved() && !owner.hasCheckpoint(found.from)) {
      throw Damage.of("replica " + owner.number + " needs its checkpoint at position " + found.from
          + ", which neither journal has");
    }
    owner.loaded = owner.isRemoved() ? null : records;
  }
}
