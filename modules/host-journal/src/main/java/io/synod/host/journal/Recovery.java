package io.synod.host.journal;

import io.synod.api.storage.StorageException;
import io.synod.host.journal.SharedRecord.Kind;
import java.nio.ByteBuffer;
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
  /** Of the main journal, by their first positions. */
  private final TreeMap<Long, Span> spans = new TreeMap<>();
  private long coldFrom;
  private long coldTo;

  /** The records of one owner that are not known to be dead. */
  private static final class Found {
    final Places cold = new Places();
    final Places main = new Places();
    long from;

    void add(Places to, long position, long at, SharedRecord record) {
      if (record.kind() == Kind.DROPPED || record.kind() == Kind.REMOVED) {
        from = Math.max(from, record.kind() == Kind.DROPPED ? record.position() : position);
        cold.dropBefore(from);
        main.dropBefore(from);
      }
      if (position >= from && position > to.lastPosition()) {
        to.add(Places.Place.of(position, at, record));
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
    index.spans.forEach(span -> spans.put(span.first, span));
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
      owner.add(owner.main, position, position, record);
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
    owner.add(owner.cold, record.number(), position, original);
  }

  private Found found(SharedRecord record) {
    return found.computeIfAbsent(record.number(), number -> new Found());
  }

  private void load(Owner owner, Found records) throws StorageException {
    records.main.dropBefore(records.cold.lastPosition() + 1);
    records.cold.drainTo(place -> owner.add(place, index.cold, true));
    records.main.drainTo(place -> owner.add(place, spans.floorEntry(place.at()).getValue(), false));
    if (records.from > 0 && !owner.isRemoved() && !owner.hasCheckpoint(records.from)) {
      throw Damage.of("replica " + owner.number + " needs its checkpoint at position "
          + records.from + ", which neither journal has");
    }
    owner.prepareReplay();
  }
}
