package io.synod.host.journal;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import io.synod.host.journal.SharedRecord.Kind;
import java.nio.ByteBuffer;
import java.util.List;

/** The journal of one owner. Its positions are those of the main journal. */
final class View implements Journal {
  private final JournalIndex index;
  private final Owner owner;
  /** Null once the replay has begun. */
  private List<LoadedRecord> unreplayed;
  private long last;

  View(JournalIndex index, Owner owner, List<LoadedRecord> records) {
    this.index = index;
    this.owner = owner;
    this.unreplayed = records;
  }

  /** Uses nothing that is shared, so it needs no lock. */
  @Override
  public void replay(Visitor visitor) throws StorageException {
    List<LoadedRecord> records = unreplayed;
    if (records == null) {
      throw new IllegalStateException("a journal is replayed once, before it is closed");
    }
    unreplayed = null;
    for (LoadedRecord record : records) {
      if (record.kind().isReplayed()) {
        last = record.position();
        visitor.record(last, ByteBuffer.wrap(record.body()));
      }
    }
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
    }
  }
}
