package io.synod.host.journal;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import io.synod.host.journal.SharedRecord.Kind;
import io.synod.host.journal.Step.Purpose;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The journals of many owners in one, so that one force serves all of them. An owner is a number
 * that is never used again.
 *
 * <p>Old records that are still needed move to a second, cold journal, so that no owner keeps old
 * segments. The driver asks {@link #isCollectionDue} after appends, and runs the steps of {@link
 * #collect}. Only one collection runs at a time.
 *
 * <p>Not thread-safe: one lock must guard this object, its views and its steps. Only {@link
 * Step#work}, and the replay and the reader of a view, need no lock.
 */
public final class SharedJournal {
  private static final long PIECE_BYTES = 256 << 10;

  private final JournalIndex index;
  private final Journal cold;
  private final Selection.Readers readers;
  private final Limits limits;
  private boolean busy;
  private long room = Long.MAX_VALUE;

  /** Runs each read of a view, while no other read and no collection runs. */
  public interface Guard {
    void run(Step.Work read) throws StorageException;

    /** Within a read: looks at the shared journal, under its lock. */
    default <T> T locked(Supplier<T> look) {
      return look.get();
    }
  }

  /**
   * Sizes in bytes. A record counts with 48 bytes more than its length.
   *
   * @param collectAbove live records are copied out of a main journal that is larger
   * @param span the main journal gets a checkpoint before it has grown by more than this. It is
   *     also the least garbage for which the cold journal is rewritten
   */
  public record Limits(long collectAbove, long span) {
    private static final long SMALLEST_SPAN = 256;

    /** Refuses a span that the records of the collector itself could fill. */
    public Limits {
      if (collectAbove <= 0 || span < SMALLEST_SPAN) {
        throw new IllegalArgumentException("the limit of a shared journal must be positive, and a"
            + " span at least " + SMALLEST_SPAN + " bytes, but they are " + collectAbove + " and "
            + span);
      }
    }
  }

  private SharedJournal(
      JournalIndex index, Journal cold, Selection.Readers readers, Limits limits) {
    this.index = index;
    this.cold = cold;
    this.readers = readers;
    this.limits = limits;
  }

  /**
   * Replays both journals; blocks. Only the places of the live records stay in the heap. The
   * caller closes the journals.
   */
  public static SharedJournal recover(Journal main, Journal cold, Limits limits)
      throws StorageException {
    Selection.Readers readers = new Selection.Readers(reader(main), reader(cold));
    JournalIndex index = new JournalIndex(main, limits.span);
    new Recovery(index).run(main::replay, cold::replay);
    return new SharedJournal(index, cold, readers, limits);
  }

  /** The records of a journal that need not be open. */
  public interface Replay {
    void to(Journal.Visitor visitor) throws StorageException;
  }

  /** Refuses two journals that {@link #recover} would refuse; blocks. */
  public static void check(Replay main, Replay cold) throws StorageException {
    new Recovery(new JournalIndex(null, Long.MAX_VALUE)).run(main, cold); // it appends nothing
  }

  private static Journal.Reader reader(Journal journal) throws StorageException {
    return journal.reader().orElseThrow(() -> new StorageException("a host must read its journal"
        + " while it runs, but " + journal.getClass().getName() + " does not implement reader():"
        + " choose another storage, such as file"));
  }

  /**
   * The journal of that owner. An owner has one open view at a time. If it had one before, {@link
   * #reload} must run first.
   */
  public Journal view(long number) throws StorageException {
    return view(number, Step.Work::run);
  }

  /** The same for a driver with several threads. */
  public Journal view(long number, Guard guard) throws StorageException {
    Owner owner = available(number);
    if (needsReload(number)) {
      throw new IllegalStateException("the records of owner " + number + " must be reloaded first");
    }
    owner.view =
        new View(index, owner, new View.Source(readers, guard, Math.min(PIECE_BYTES, limits.span)));
    return owner.view;
  }

  private Owner available(long number) throws StorageException {
    Owner owner = index.owner(number);
    if (owner.isRemoved() || owner.view != null) {
      throw new NotOpenException(number, owner.isRemoved() ? "was removed" : "is in use");
    }
    return owner;
  }

  /** Whether the owner has records that an earlier view has replayed or appended. */
  public boolean needsReload(long number) {
    Owner owner = index.owners.get(number);
    return owner != null && owner.unread == null && owner.view == null && owner.keptBytes() > 0;
  }

  /** Forces the records of an owner for its next view. It may run beside any other task. */
  public Step reload(long number) throws StorageException {
    Owner owner = available(number);
    return new Step(Purpose.ORIGINALS, index.main, () -> {
      owner.prepareReplay();
      return Optional.empty();
    });
  }

  /**
   * Ends an owner for good, and closes its view. Durable with the next force. Idempotent. A
   * tombstone of a few bytes stays, so that the number is refused from now on.
   */
  public void remove(long number) throws StorageException {
    Owner owner = index.owner(number);
    if (!owner.isRemoved()) {
      index.append(owner, Kind.REMOVED, List.of());
      owner.view = null;
      owner.unread = null;
    }
  }

  /** The owners that are removed. */
  public List<Long> removed() {
    return index.owners.values().stream().filter(Owner::isRemoved).map(owner -> owner.number)
        .toList();
  }

  /** Starts to force the records of all owners. */
  public void sync(Journal.SyncListener listener) {
    index.main.sync(listener);
  }

  /** The size of the owner's records that are not dropped, counted as in {@link Limits}. */
  public long keptBytes(long number) {
    Owner owner = index.owners.get(number);
    return owner == null ? 0 : owner.keptBytes();
  }

  /**
   * The disk has so many bytes left for records. A main journal that is larger gives up its garbage
   * before it reaches its limit, and no collection copies more at once, or more than a span.
   */
  public void roomLeft(long bytes) {
    room = bytes;
  }

  /** Whether {@link #collect} has work. Takes constant time while the disk has room. */
  public boolean isCollectionDue() {
    return !busy && (isMainDue() || isColdDue());
  }

  private boolean isMainDue() {
    return !index.spans.isEmpty() && mustGo(index.spans.getFirst(), index.mainBytes());
  }

  /** A dead span costs nothing to collect, so it need not wait for the limit. */
  private boolean mustGo(Span oldest, long mainBytes) {
    return oldest != index.spans.getLast() && (oldest.live == 0 || mainBytes > limits.collectAbove
        || mainBytes > room && mainBytes > 2 * index.liveInMain());
  }

  private boolean hasRoomToCopy(long bytes) {
    return bytes <= Math.max(room, limits.span);
  }

  private boolean isColdDue() {
    return index.cold.bytes - index.cold.live >= Math.max(index.cold.live, limits.span)
        && hasRoomToCopy(index.cold.live);
  }

  /** Begins a collection, if one is due. */
  public Optional<Step> collect() {
    if (!isCollectionDue()) {
      return Optional.empty();
    }
    busy = true;
    // The cold journal goes first, because under load the main one may always be due.
    CollectionRun run = isColdDue() ? CollectionRun.ofCold(index, cold, readers)
        : CollectionRun.ofMain(index, cold, readers, oldestThatStays());
    return Optional.of(run.start(() -> busy = false));
  }

  private Span oldestThatStays() {
    long bytes = index.mainBytes();
    long copied = 0;
    for (Span span : index.spans) {
      copied += span.live;
      if (!mustGo(span, bytes) || span != index.spans.getFirst() && !hasRoomToCopy(copied)) {
        return span;
      }
      bytes -= span.bytes;
    }
    throw new IllegalStateException("the last of " + index.spans.size() + " spans must stay");
  }
}
