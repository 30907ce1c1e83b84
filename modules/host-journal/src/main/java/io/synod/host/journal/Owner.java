package io.synod.host.journal;

import io.synod.host.journal.SharedRecord.Kind;

/**
 * Where the live records of one owner are. Its last DROPPED or REMOVED record is one of them, and
 * is copied like any other. So dead records never return, in whichever journal they remain.
 */
final class Owner {
  final long number;
  /** All of them, so that a later view need not search the journals. */
  final RecordPlaces places = new RecordPlaces();
  /** A copy of these. Null once a view has read them, or was closed. */
  RecordPlaces unread;
  /** Null if none is open. */
  View view;
  private Run oldest;
  private Run newest;
  private long bytes;
  private boolean removed;

  /** Consecutive records in one span; only the first can be a checkpoint. */
  static final class Run {
    final long first;
    final boolean checkpoint;
    long last;
    long bytes;
    Span span;
    Run next;

    Run(long first, boolean checkpoint, Span span) {
      this.first = first;
      this.checkpoint = checkpoint;
      this.span = span;
    }
  }

  Owner(long number) {
    this.number = number;
  }

  void add(Places.Place place, Span span, boolean isCold) {
    long position = place.position();
    Kind kind = place.kind();
    long size = Span.size(place.length());
    places.add(place, isCold);
    if (kind == Kind.REMOVED) {
      dropBefore(position);
      removed = true;
    }
    if (newest == null || kind == Kind.CHECKPOINT || newest.span != span) {
      Run run = new Run(position, kind == Kind.CHECKPOINT, span);
      if (newest == null) {
        oldest = run;
      } else {
        newest.next = run;
      }
      newest = run;
    }
    newest.last = position;
    newest.bytes += size;
    span.live += size;
    bytes += size;
  }

  void dropBefore(long position) {
    places.dropBefore(position);
    for (; oldest != null && oldest.first < position; oldest = oldest.next) {
      oldest.span.live -= oldest.bytes;
      bytes -= oldest.bytes;
    }
    if (oldest == null) {
      newest = null;
    }
  }

  /** The cold journal now has its records before this position. */
  void movedTo(Span cold, long before) {
    Run previous = null;
    for (Run run = oldest; run != null && run.first < before; run = run.next) {
      run.span.live -= run.bytes;
      cold.live += run.bytes;
      run.span = cold;
      if (previous == null || run.checkpoint) {
        previous = run;
      } else {
        previous.last = run.last;
        previous.bytes += run.bytes;
        previous.next = run.next;
        newest = run == newest ? previous : newest;
      }
    }
  }

  /** Its records must be on disk. */
  void prepareReplay() {
    unread = removed ? null : places.copy();
  }

  boolean hasCheckpoint(long position) {
    Run run = oldest;
    while (run != null && run.first < position) {
      run = run.next;
    }
    return run != null && run.first == position && run.checkpoint;
  }

  /** Null if it has no record. */
  Run oldest() {
    return oldest;
  }

  /** Its tombstone does not count. */
  long keptBytes() {
    return removed ? 0 : bytes;
  }

  boolean isRemoved() {
    return removed;
  }
}
