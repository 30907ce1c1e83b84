package io.synod.storage.file;

import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.security.SafeLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/**
 * A journal in the {@link RecordStore} of a plugin. The file {@code durable-end} has the first and
 * the last position that must exist, so a loss at either end shows whatever the store says.
 */
final class RecordJournal extends ThreadedJournal {
  private static final SafeLog LOG = SafeLog.of(RecordJournal.class);
  /** If more bytes wait in the heap, an append waits for the disk. */
  private static final long BUFFERED = 16L << 20;

  private final DurableEndFile end;
  private final CheckedRecords records;
  private final Backend backend = new Backend();

  RecordJournal(
      Path directory, StoreIdentity identity, DurableEndFile end, CheckedRecords records) {
    super(directory, identity, BUFFERED);
    this.end = end;
    this.records = records;
  }

  @Override
  public Optional<Reader> reader() {
    return Optional.of(new Reader() {
      @Override
      public void read(long first, long last, Visitor visitor) throws StorageException {
        records.visit(LongStream.rangeClosed(first, last).iterator(), visitor);
      }

      @Override
      public void readEach(long[] positions, Visitor visitor) throws StorageException {
        records.visit(LongStream.of(positions).iterator(), visitor);
      }
    });
  }

  @Override
  protected JournalBackend medium() {
    return backend;
  }

  @Override
  protected long recover(Visitor visitor, TreeSet<Long> checkpoints) throws StorageException {
    long last = end.current().oldest() - 1;
    for (var next = records.find(last + 1); next.isPresent(); next = records.find(last + 1)) {
      visitor.record(++last, next.get().bytes());
      if (next.get().checkpoint()) {
        checkpoints.add(last);
      }
    }
    if (last < end.durable()) {
      throw records.damaged("record " + (last + 1) + " is missing, although all up to record "
          + end.durable() + " was durable");
    }
    try {
      backend.force(last);
      end.force();
    } catch (IOException e) {
      throw backend.unwritable(e);
    }
    backend.written = last;
    return last;
  }

  @Override
  protected void put(long position, List<ByteBuffer> parts, boolean checkpoint)
      throws StorageException {
    byte[] record = records.encode(position, parts, checkpoint);
    backend.backlog.addAndGet(record.length);
    backend.waiting.add(record);
    awaitDisk();
  }

  @Override
  protected void publish(long position) {
    // The queue has shown each record to the thread at once.
  }

  /** The part that the journal's thread uses. */
  private final class Backend implements JournalBackend {
    private final Queue<byte[]> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicLong backlog = new AtomicLong();
    private long written;

    @Override
    public long write() throws IOException {
      List<byte[]> batch = new ArrayList<>();
      long bytes = 0;
      for (byte[] record = waiting.poll(); record != null; record = waiting.poll()) {
        batch.add(record);
        bytes += record.length;
      }
      if (!batch.isEmpty()) {
        records.append(written + 1, List.copyOf(batch));
        written += batch.size();
        backlog.addAndGet(-bytes);
      }
      return written;
    }

    /** The store has fsynced the records already. */
    @Override
    public void force(long position) throws IOException {
      if (position > end.durable()) {
        end.reached(position);
      }
    }

    @Override
    public long durable() {
      return end.durable();
    }

    @Override
    public void dropBefore(long position) throws IOException {
      // First, so that no start misses what is deleted on purpose.
      end.write(end.current().oldest(position));
      end.force();
      records.deleteBefore(position);
    }

    @Override
    public long backlog() {
      return backlog.get();
    }

    @Override
    public StorageException unwritable(IOException cause) {
      return FileErrorMessages.unwritable(records.directory(), cause);
    }

    @Override
    public void close() {
      records.close();
      try {
        end.close();
      } catch (IOException e) {
        LOG.info("cannot close the journal in {}; nothing that was acknowledged is lost: {}",
            records.directory(), e.getMessage());
      }
    }
  }
}
