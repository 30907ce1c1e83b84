package io.synod.host.journal;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import io.synod.host.journal.Places.Place;
import io.synod.host.journal.SharedRecord.Kind;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Where the records of an owner are: first those in the cold journal, then those in the main one.
 * A replay reads a copy of this in pieces, so a start needs little memory however large the
 * journals are. A collection may move the records between two pieces.
 */
final class RecordPlaces {
  private final Places cold;
  private final Places main;
  /** Records before this position are read or dropped. */
  private long next;

  /** A record in the heap, with its original position. */
  record Loaded(long position, ByteBuffer body) {}

  RecordPlaces() {
    this(new Places(), new Places());
  }

  private RecordPlaces(Places cold, Places main) {
    this.cold = cold;
    this.main = main;
  }

  RecordPlaces copy() {
    RecordPlaces copy = new RecordPlaces(cold.copy(), main.copy());
    copy.next = next;
    return copy;
  }

  void dropBefore(long position) {
    next = Math.max(next, position);
    cold.dropBefore(position);
    main.dropBefore(position);
  }

  void add(Place place, boolean isCold) {
    if (place.kind().isReplayed() && place.position() >= next) {
      (isCold ? cold : main).add(place);
    }
  }

  boolean isEmpty() {
    return cold.isEmpty() && main.isEmpty();
  }

  boolean hasUpTo(long position) {
    return cold.hasUpTo(position) || main.hasUpTo(position);
  }

  /** These copies replace all of the cold journal, or else the oldest records of the main one. */
  void moved(Places copies, boolean rewritten) {
    if (rewritten) {
      cold.dropBefore(Long.MAX_VALUE);
    }
    main.dropBefore(copies.lastPosition() + 1);
    copies.copy().drainTo(copy -> add(copy, true));
  }

  /** Reads the next records, until they have that size, but none after {@code last}. Blocks. */
  List<Loaded> read(long owner, Selection.Readers readers, long pieceBytes, long last)
      throws StorageException {
    boolean isCold = !cold.isEmpty();
    Places from = isCold ? cold : main;
    Deque<Place> wanted = new ArrayDeque<>();
    long bytes = 0;
    while (bytes < pieceBytes && from.hasUpTo(last)) {
      wanted.add(from.remove());
      bytes += Span.size(wanted.getLast().length());
    }
    next = wanted.getLast().position() + 1;
    List<Loaded> piece = new ArrayList<>();
    Journal.Reader reader = isCold ? readers.cold() : readers.main();
    reader.readEach(wanted.stream().mapToLong(Place::at).toArray(), (at, found) -> {
      SharedRecord stored = SharedRecord.decode(found);
      boolean isCopy = stored.kind() == Kind.COPY;
      SharedRecord record = isCopy ? stored.original() : stored;
      Place place = Place.of(isCopy ? stored.number() : at, at, record);
      if (record.number() != owner || !place.equals(wanted.poll())) {
        throw Damage.of("record " + place.position() + " is not the one of replica " + owner);
      }
      piece.add(new Loaded(
          place.position(), ByteBuffer.allocate(place.length()).put(record.body()).flip()));
    });
    if (!wanted.isEmpty()) {
      throw Damage.of("record " + wanted.getFirst().position() + " is missing");
    }
    return piece;
  }
}
