package io.synod.host.journal;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import io.synod.host.journal.SharedRecord.Kind;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The records that were live at one moment, in some spans. It shares nothing with the index, so it
 * can be read while owners append and drop.
 */
final class Selection {
  /** For each owner, the lowest position that is still wanted. */
  private final TreeMap<Long, Long> wanted = new TreeMap<>();
  /** What must be read of each span of the main journal, by the span's first position. */
  private final TreeMap<Long, Range> inMain = new TreeMap<>();
  private Range inCold;
  private long missingBytes;

  /** Gets each owner's records once, in order. */
  interface Receiver {
    void record(Places.Place place, SharedRecord record) throws StorageException;
  }

  /** Both journals. */
  record Readers(Journal.Reader main, Journal.Reader cold) {}

  private record Range(long first, long last) {
    Range with(Range other) {
      return new Range(Math.min(first, other.first), Math.max(last, other.last));
    }
  }

  Selection(Collection<Owner> owners, Span cold, Predicate<Span> selected) {
    for (Owner owner : owners) {
      for (Owner.Run run = owner.oldest(); run != null; run = run.next) {
        if (selected.test(run.span)) {
          wanted.putIfAbsent(owner.number, run.first);
          missingBytes += run.bytes;
          if (run.span == cold) {
            inCold = new Range(cold.first, cold.last);
          } else {
            inMain.merge(run.span.first, new Range(run.first, run.last), Range::with);
          }
        }
      }
    }
  }

  Iterable<Long> owners() {
    return wanted.keySet();
  }

  /** Once, after the main journal was forced. Blocks. */
  void read(Readers readers, Receiver receiver) throws StorageException {
    if (inCold != null) {
      readers.cold.read(inCold.first, inCold.last, (at, bytes) -> copy(at, bytes, receiver));
    }
    for (Map.Entry<Long, Range> span : inMain.entrySet()) {
      readers.main.read(span.getValue().first, span.getValue().last,
          (at, bytes) -> offer(at, at, SharedRecord.decode(bytes), receiver));
    }
    if (missingBytes != 0) {
      throw Damage.of("its live records differ by " + missingBytes + " bytes from those written");
    }
  }

  private void copy(long at, ByteBuffer bytes, Receiver receiver) throws StorageException {
    SharedRecord record = SharedRecord.decode(bytes);
    if (record.kind() == Kind.COPY) {
      offer(record.number(), at, record.original(), receiver);
    }
  }

  private void offer(long position, long at, SharedRecord record, Receiver receiver)
      throws StorageException {
    if (record.kind().hasOwner()
        && position >= wanted.getOrDefault(record.number(), Long.MAX_VALUE)) {
      wanted.put(record.number(), position + 1);
      missingBytes -= Span.size(record.body().remaining());
      receiver.record(Places.Place.of(position, at, record), record);
    }
  }
}
