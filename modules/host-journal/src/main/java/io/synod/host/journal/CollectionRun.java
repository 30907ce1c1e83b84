package io.synod.host.journal;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import io.synod.host.journal.SharedRecord.Kind;
import io.synod.host.journal.Step.Purpose;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One garbage collection: it empties the oldest spans of the main journal, or rewrites the cold
 * one. Nothing is deleted before the drops, the copies and the new reach of the cold journal are
 * forced, in this order (SAFETY C9).
 */
final class CollectionRun {
  private final JournalIndex index;
  private final Journal cold;
  private final Selection.Readers readers;
  private final Selection live;
  /** The oldest span of the main journal that stays. */
  private final Span kept;
  /** The cold journal after this run. The index learns it when the copies are forced. */
  private final Span after = new Span();
  private final boolean rewrites;
  /** Where the copies of each owner are. */
  private final Map<Long, Places> copied = new TreeMap<>();

  private CollectionRun(JournalIndex index, Journal cold, Selection.Readers readers,
      Selection live, Span kept, boolean rewrites) {
    this.index = index;
    this.cold = cold;
    this.readers = readers;
    this.live = live;
    this.kept = kept;
    this.rewrites = rewrites;
    if (!rewrites) {
      assign(after, index.cold);
    }
  }

  /** Empties the spans before {@code kept}. */
  static CollectionRun ofMain(
      JournalIndex index, Journal cold, Selection.Readers readers, Span kept) {
    boolean allDead =
        index.spans.stream().allMatch(old -> old.first >= kept.first || old.live == 0);
    Selection live = new Selection(allDead ? List.of() : index.owners.values(), index.cold,
        span -> span != index.cold && span.first < kept.first);
    return new CollectionRun(index, cold, readers, live, kept, false);
  }

  static CollectionRun ofCold(JournalIndex index, Journal cold, Selection.Readers readers) {
    Selection live = new Selection(index.owners.values(), index.cold, span -> span == index.cold);
    return new CollectionRun(index, cold, readers, live, index.spans.getFirst(), true);
  }

  Step start(Runnable ended) {
    Step reach = new Step(Purpose.REACH, index.main, () -> {
      delete();
      ended.run();
      return Optional.empty();
    });
    Step copies = new Step(Purpose.COPIES, this::copy, cold, () -> {
      adoptCopies();
      return Optional.of(reach);
    });
    return new Step(Purpose.ORIGINALS, index.main, () -> Optional.of(copies));
  }

  private void copy() throws StorageException {
    if (rewrites) {
      begin();
    }
    live.read(readers, (place, record) -> {
      if (after.isEmpty()) {
        begin();
      }
      long at = cold.appendParts(record.encodeCopy(place.position()));
      after.add(at, Span.size(place.length()));
      copied.computeIfAbsent(record.number(), number -> new Places())
          .add(new Places.Place(place.position(), at, place.kind(), place.length()));
    });
  }

  private void begin() throws StorageException {
    after.add(cold.appendCheckpoint(SharedRecord.header(Kind.START, 0)), Span.size(0));
  }

  private void adoptCopies() throws StorageException {
    assign(index.cold, after);
    if (!rewrites) {
      live.owners().forEach(number -> index.owner(number).movedTo(index.cold, kept.first));
    }
    copied.forEach((number, copies) -> {
      Owner owner = index.owner(number);
      owner.places.moved(copies, rewrites);
      Optional.ofNullable(owner.unread).ifPresent(records -> records.moved(copies, rewrites));
    });
    index.append(Kind.REACH, after.first, SharedRecord.bodyOf(after.last));
  }

  private void delete() throws StorageException {
    if (!rewrites) {
      index.deleteBefore(kept);
    }
    if (!after.isEmpty()) {
      cold.dropBefore(after.first); // also what a crash has left of an earlier rewrite
    }
  }

  private static void assign(Span to, Span from) {
    to.first = from.first;
    to.last = from.last;
    to.bytes = from.bytes;
  }
}
