package io.synod.storage.memory;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import java.nio.ByteBuffer;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Counts records, and discards their bytes unless it has a reader: otherwise a journal is read only
 * after a restart, which this one does not survive. A sync answers within the call.
 */
final class MemoryJournal implements Journal {
  private final TreeSet<Long> checkpoints = new TreeSet<>();
  private final NavigableMap<Long, byte[]> records = new ConcurrentSkipListMap<>();
  private boolean hasReader;
  private long last;
  private boolean replayed;
  private boolean closed;

  @Override
  public Optional<Reader> reader() {
    hasReader = true;
    return Optional.of(this::read);
  }

  private void read(long from, long to, Visitor visitor) throws StorageException {
    for (long position = from; position <= to; position++) {
      byte[] record = records.get(position);
      if (record == null) {
        throw new StorageException("the journal in memory has no record " + position);
      }
      visitor.record(position, ByteBuffer.wrap(record).asReadOnlyBuffer());
    }
  }

  @Override
  public void replay(Visitor visitor) {
    if (closed || replayed) {
      throw new IllegalStateException("a journal is replayed once, before it is closed");
    }
    replayed = true;
  }

  @Override
  public long append(ByteBuffer record) throws StorageException {
    if (closed) {
      throw new StorageException("the journal in memory is closed");
    }
    if (!replayed) {
      throw new IllegalStateException("a journal must be replayed before it is appended to");
    }
    if (hasReader) {
      byte[] copy = new byte[record.remaining()];
      record.get(record.position(), copy);
      records.put(last + 1, copy);
    }
    return ++last;
  }

  @Override
  public long appendCheckpoint(ByteBuffer record) throws StorageException {
    long position = append(record);
    checkpoints.add(position);
    return position;
  }

  @Override
  public void sync(SyncListener listener) {
    if (closed || !replayed) {
      listener.failed(new StorageException("the journal in memory is not open"));
    } else {
      listener.durable(last);
    }
  }

  @Override
  public void dropBefore(long position) {
    if (!checkpoints.contains(position)) {
      throw new IllegalArgumentException(
          "record " + position + " is not a checkpoint of this journal");
    }
    checkpoints.headSet(position).clear();
    records.headMap(position).clear();
  }

  @Override
  public void close() {
    closed = true;
    records.clear();
  }
}
