package io.synod.storage.rocksdb;

import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.security.SafeLog;
import io.synod.storage.file.DurableEndFile;
import io.synod.storage.file.FileErrorMessages;
import io.synod.storage.file.JournalBackend;
import io.synod.storage.file.ThreadedJournal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.WriteBatch;

/**
 * A journal whose records are entries of a database. The loop fills a batch. The journal's thread
 * writes whole batches to the database's log and syncs it once for all waiting callers.
 */
final class RocksJournal extends ThreadedJournal {
  private static final SafeLog LOG = SafeLog.of(RocksJournal.class);
  /** A batch of this size is passed to the thread even if no caller has requested a force. */
  private static final long BATCH = 256L << 10;

  private final Database database;
  private final DurableEndFile end;
  private final Medium medium = new Medium();
  private final EntryEncoder encoder = new EntryEncoder();
  private WriteBatch batch = new WriteBatch();
  private boolean empty = true;

  RocksJournal(
      Path directory, StoreIdentity identity, Database database, DurableEndFile end,
      long buffered) {
    super(directory, identity, buffered);
    this.database = database;
    this.end = end;
  }

  /** A batch that the thread must write; {@code last} is the position of its last record. */
  private record Published(WriteBatch batch, long last, long bytes) {}

  @Override
  public Optional<Reader> reader() {
    return Optional.of(new Reader() {
      @Override
      public void read(long first, long last, Visitor visitor) throws StorageException {
        database.read(first, last, visitor);
      }

      @Override
      public void readEach(long[] positions, Visitor visitor) throws StorageException {
        for (long position : positions) {
          read(position, position, visitor);
        }
      }
    });
  }

  @Override
  protected JournalBackend medium() {
    return medium;
  }

  @Override
  protected long recover(Visitor visitor, TreeSet<Long> checkpoints) throws StorageException {
    long last = database.replay(visitor, checkpoints);
    try {
      // The database has written and synced again what it found in its log.
      end.reached(last);
      end.force();
    } catch (IOException e) {
      throw medium.unwritable(e);
    }
    medium.written = last;
    return last;
  }

  @Override
  protected void put(long position, List<ByteBuffer> parts, boolean checkpoint)
      throws StorageException {
    encoder.put(batch, position, parts, checkpoint);
    empty = false;
    if (batch.getDataSize() >= BATCH) {
      publish(position);
      awaitDisk();
    }
  }

  @Override
  protected void publish(long position) {
    if (!empty) {
      long bytes = batch.getDataSize();
      medium.backlog.addAndGet(bytes);
      medium.queue.add(new Published(batch, position, bytes));
      batch = new WriteBatch();
      empty = true;
    }
  }

  @Override
  protected void release() {
    batch.close();
  }

  /** The part that the journal's thread uses. */
  private final class Medium implements JournalBackend {
    private final ConcurrentLinkedQueue<Published> queue = new ConcurrentLinkedQueue<>();
    private final AtomicLong backlog = new AtomicLong();
    private long written;
    private boolean closed;

    @Override
    public long write() throws IOException {
      for (Published next = queue.poll(); next != null; next = queue.poll()) {
        try (WriteBatch records = next.batch) {
          database.write(records);
        }
        backlog.addAndGet(-next.bytes);
        written = next.last;
      }
      return written;
    }

    @Override
    public void force(long position) throws IOException {
      if (position > end.durable()) {
        database.sync();
        end.reached(position);
      }
    }

    @Override
    public long durable() {
      return end.durable();
    }

    @Override
    public void dropBefore(long position) throws IOException {
      end.force();
      database.dropBefore(position);
    }

    @Override
    public long backlog() {
      return backlog.get();
    }

    @Override
    public StorageException unwritable(IOException cause) {
      return FileErrorMessages.unwritable(database.directory(), cause);
    }

    @Override
    public void close() {
      if (closed) {
        return;
      }
      closed = true;
      queue.forEach(left -> left.batch.close());
      try (DurableEndFile closedLast = end) {
        database.close();
      } catch (IOException e) {
        LOG.info("cannot close {}; nothing that was acknowledged is lost: {}",
            database.directory(), e.getMessage());
      }
    }
  }
}
