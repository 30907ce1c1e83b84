package io.synod.host.journal;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import io.synod.host.journal.SharedRecord.Kind;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;

/** Appends to the main journal, and knows what is live in both journals. */
final class JournalIndex {
  final Journal main;
  final TreeMap<Long, Owner> owners = new TreeMap<>();
  final Span cold = new Span();
  /** Of the main journal, oldest first. */
  final Deque<Span> spans = new ArrayDeque<>();
  private final long spanBytes;
  /** These two serve all records, because a journal copies what it is given. */
  private final ByteBuffer header = ByteBuffer.allocate(SharedRecord.HEADER);
  private final List<ByteBuffer> parts = new ArrayList<>();
  private long mainBytes;

  JournalIndex(Journal main, long spanBytes) {
    this.main = main;
    this.spanBytes = spanBytes;
  }

  Owner owner(long number) {
    if (number < 0) {
      throw new IllegalArgumentException("an owner is not negative, but was " + number);
    }
    return owners.computeIfAbsent(number, Owner::new);
  }

  long append(Owner owner, Kind kind, List<ByteBuffer> body) throws StorageException {
    long position = append(kind, owner.number, body);
    owner.add(
        new Places.Place(position, position, kind, Journal.length(body)), spans.getLast(), false);
    return position;
  }

  long append(Kind kind, long number, List<ByteBuffer> body) throws StorageException {
    long size = Span.size(Journal.length(body));
    if (spans.isEmpty() || spans.getLast().bytes + size > spanBytes) {
      appended(main.appendCheckpoint(SharedRecord.header(Kind.START, 0)), Kind.START, Span.size(0));
    }
    parts.add(SharedRecord.header(kind, number, header));
    for (int i = 0; i < body.size(); i++) {
      parts.add(body.get(i));
    }
    try {
      long position = main.appendParts(parts);
      appended(position, kind, size);
      return position;
    } finally {
      parts.clear();
    }
  }

  /** The main journal has this record as its last one. */
  void appended(long position, Kind kind, long size) {
    // A crash while segments are deleted may leave the end of a span.
    if (kind == Kind.START || spans.isEmpty()) {
      spans.add(new Span());
    }
    spans.getLast().add(position, size);
    mainBytes += size;
  }

  void dropBefore(Owner owner, long position) throws StorageException {
    if (!owner.hasCheckpoint(position)) {
      throw new IllegalArgumentException(
          "record " + position + " is not a checkpoint of owner " + owner.number);
    }
    if (owner.oldest().first < position) {
      append(owner, Kind.DROPPED, SharedRecord.bodyOf(position));
      owner.dropBefore(position);
    }
  }

  /** Deletes the spans of the main journal before this one. */
  void deleteBefore(Span kept) throws StorageException {
    main.dropBefore(kept.first);
    while (spans.getFirst() != kept) {
      mainBytes -= spans.removeFirst().bytes;
    }
  }

  long mainBytes() {
    return mainBytes;
  }

  /** Takes time for each span. */
  long liveInMain() {
    return spans.stream().mapToLong(span -> span.live).sum();
  }
}
