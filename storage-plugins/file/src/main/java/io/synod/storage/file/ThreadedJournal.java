package io.synod.storage.file;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;

/**
 * The loop's side of a journal that a separate thread writes and forces. It checks the order of
 * calls, manages checkpoints and passes records to that thread; subclasses define the format of
 * records. Positions count the records from 1. When more than {@code buffered} bytes wait to be
 * written, an append blocks until the disk has caught up. A record of more than 256 MB is refused.
 */
public abstract class ThreadedJournal implements Journal {
  /** Fewer bytes wait for the next sync, because one large write is faster than several small. */
  private static final long EARLY_WRITE = 2 << 20;

  private final Path directory;
  private final String node;
  private final long buffered;
  private final TreeSet<Long> checkpoints = new TreeSet<>();
  private JournalThread thread;
  private long last;
  private boolean closed;

  /** The journal of that store. The constructor reads nothing and starts no thread. */
  protected ThreadedJournal(Path directory, StoreIdentity identity, long buffered) {
    this.directory = directory;
    this.node = identity.node().name();
    this.buffered = buffered;
  }

  /** Where the thread writes to; always the same object. */
  protected abstract JournalBackend medium();

  /**
   * Visits all records, collects the positions of checkpoints, returns the position of the last
   * record.
   */
  protected abstract long recover(Visitor visitor, TreeSet<Long> checkpoints)
      throws StorageException;

  /**
   * Copies a record to a place where the thread will find it; calls {@link #awaitDisk} from time to
   * time.
   */
  protected abstract void put(long position, List<ByteBuffer> parts, boolean checkpoint)
      throws StorageException;

  /** Makes all records up to {@code position} visible to the thread. */
  protected abstract void publish(long position);

  /** Closes other resources, after the thread and its backend. */
  protected void release() {}

  @Override
  public final void replay(Visitor visitor) throws StorageException {
    if (closed || thread != null) {
      throw new IllegalStateException("a journal is replayed once, before it is closed");
    }
    last = recover(visitor, checkpoints);
    thread = new JournalThread(medium(), node);
    thread.start();
  }

  @Override
  public final long append(ByteBuffer record) throws StorageException {
    return append(List.of(record), false);
  }

  @Override
  public final long appendParts(List<ByteBuffer> parts) throws StorageException {
    return append(parts, false);
  }

  @Override
  public final long appendCheckpoint(ByteBuffer record) throws StorageException {
    long position = append(List.of(record), true);
    checkpoints.add(position);
    return position;
  }

  private long append(List<ByteBuffer> parts, boolean checkpoint) throws StorageException {
    refuseIfUnwritable();
    int length = Journal.length(parts);
    if (length > Frames.MAX) {
      throw new StorageException("a record of " + length + " bytes is longer than the"
          + " journal takes (" + Frames.MAX + "): make the commands or the batch smaller");
    }
    put(last + 1, parts, checkpoint);
    return ++last;
  }

  private void refuseIfUnwritable() throws StorageException {
    if (closed) {
      throw new StorageException("the journal in " + directory + " is closed");
    }
    if (thread == null) {
      throw new IllegalStateException("a journal must be replayed before it is appended to");
    }
    if (thread.failure() != null) {
      throw thread.failure();
    }
  }

  /** The journal was forced up to this position. Must not be called before the replay. */
  protected final long durable() {
    return medium().durable();
  }

  /**
   * Requests that the published records are written out if they are many, and waits if too many
   * bytes are waiting.
   */
  protected final void awaitDisk() throws StorageException {
    long backlog = medium().backlog();
    if (backlog > EARLY_WRITE) {
      thread.flush();
    }
    if (backlog > buffered) {
      thread.awaitBacklog(buffered);
      refuseIfUnwritable();
    }
  }

  @Override
  public final void sync(SyncListener listener) {
    if (closed || thread == null) {
      listener.failed(new StorageException("the journal in " + directory + " is not open"));
      return;
    }
    publish(last);
    thread.sync(last, listener);
  }

  @Override
  public final void dropBefore(long position) throws StorageException {
    if (!checkpoints.contains(position)) {
      throw new IllegalArgumentException(
          "record " + position + " is not a checkpoint of this journal");
    }
    refuseIfUnwritable();
    publish(last);
    thread.drop(position);
    checkpoints.headSet(position).clear();
  }

  /** Answers all pending syncs, then stops. So it waits for a force that is in progress. */
  @Override
  public final void close() {
    if (closed) {
      return;
    }
    closed = true;
    if (thread == null) {
      medium().close();
    } else {
      thread.close();
    }
    release();
  }
}
