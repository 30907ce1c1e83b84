package io.synod.host.journal;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import io.synod.host.journal.SharedRecord.Kind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The journal of one owner. Its positions are those of the main journal. */
final class View implements Journal {
  private final JournalIndex index;
  private final Owner owner;
  private final Source source;
  /** Null once the replay has begun. */
  private RecordPlaces unreplayed;
  private long last;

  /** How a replay gets its records. */
  record Source(Selection.Readers readers, SharedJournal.Guard guard, long pieceBytes) {}

  View(JournalIndex index, Owner owner, Source source) {
    this.index = index;
    this.owner = owner;
    this.source = source;
    this.unreplayed = Objects.requireNonNullElseGet(owner.unread, RecordPlaces::new);
  }

  /** The visitor runs outside the guard, because it may apply commands, and hang. */
  @Override
  public void replay(Visitor visitor) throws StorageException {
    RecordPlaces records = unreplayed;
    if (records == null) {
      throw new IllegalStateException("a journal is replayed once, before it is closed");
    }
    unreplayed = null;
    while (owner.unread != null) {
      List<RecordPlaces.Loaded> piece = new ArrayList<>();
      source.guard.run(() -> read(records, piece));
      for (RecordPlaces.Loaded record : piece) {
        last = record.position();
        visitor.record(last, record.body());
      }
    }
    refuseIfUnwritable(); // a removal has ended it early
  }

  private void read(RecordPlaces records, List<RecordPlaces.Loaded> piece) throws StorageException {
    refuseIfUnwritable();
    if (!records.isEmpty()) {
      piece.addAll(records.read(owner.number, source.readers, source.pieceBytes, Long.MAX_VALUE));
    }
    if (records.isEmpty()) {
      owner.unread = null;
    }
  }

  /** Positions of other owners are passed over. The visitor runs within the guard. */
  @Override
  public Optional<Reader> reader() {
    return Optional.of((first, upTo, visitor) -> source.guard.run(() -> {
      RecordPlaces records =
          source.guard.locked(() -> owner.view == this ? owner.places.copy() : null);
      if (records == null) {
        throw notOpen();
      }
      records.dropBefore(first);
      while (records.hasUpTo(upTo)) {
        for (RecordPlaces.Loaded record
            : records.read(owner.number, source.readers, source.pieceBytes, upTo)) {
          visitor.record(record.position(), record.body());
        }
      }
    }));
  }

  @Override
  public long append(ByteBuffer record) throws StorageException {
    return append(Kind.DATA, List.of(record));
  }

  @Override
  public long appendParts(List<ByteBuffer> parts) throws StorageException {
    return append(Kind.DATA, parts);
  }

  @Override
  public long appendCheckpoint(ByteBuffer record) throws StorageException {
    return append(Kind.CHECKPOINT, List.of(record));
  }

  private long append(Kind kind, List<ByteBuffer> parts) throws StorageException {
    refuseIfUnwritable();
    last = index.append(owner, kind, parts);
    return last;
  }

  @Override
  public void dropBefore(long position) throws StorageException {
    refuseIfUnwritable();
    index.dropBefore(owner, position);
  }

  private void refuseIfUnwritable() throws StorageException {
    if (owner.view != this) {
      throw notOpen();
    }
    if (unreplayed != null) {
      throw new IllegalStateException("a journal must be replayed before it is appended to");
    }
  }

  private StorageException notOpen() {
    return new NotOpenException(owner.number, owner.isRemoved() ? "was removed" : "is not open");
  }

  @Override
  public void sync(SyncListener listener) {
    if (owner.view != this || unreplayed != null) {
      listener.failed(notOpen());
    } else {
      index.main.sync(new Forced(listener, last));
    }
  }

  /** Reports the owner's position instead of that of the main journal. */
  private record Forced(SyncListener listener, long own) implements SyncListener {
    @Override
    public void durable(long position) {
      listener.durable(own);
    }

    @Override
    public void failed(StorageException cause) {
      listener.failed(cause);
    }
  }

  @Override
  public void close() {
    unreplayed = null;
    if (owner.view == this) {
      owner.view = null;
      owner.unread = null;
    }
  }
}
