package io.synod.tools.play;

import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.ForwardingJournal;
import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.MessageCodec;
import io.synod.codec.KryoCodec;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A journal that reports each record when it is on disk. While the disk is slow, that is later. */
final class ObservedJournal extends ForwardingJournal {
  private static final Executor LATER =
      CompletableFuture.delayedExecutor(Disturbances.SLOW_MILLIS, TimeUnit.MILLISECONDS);

  private final Consumer<DurableRecord> stored;
  private final BooleanSupplier slow;
  private final MessageCodec codec = new KryoCodec();
  private final Object order = new Object();
  private final Deque<Appended> appended = new ArrayDeque<>();
  /** Completes when all earlier results have been reported, so that their order is kept. */
  private CompletableFuture<Void> reported = CompletableFuture.completedFuture(null);

  private record Appended(long position, DurableRecord record) {}

  ObservedJournal(Journal inner, Consumer<DurableRecord> stored, BooleanSupplier slow) {
    super(inner);
    this.stored = stored;
    this.slow = slow;
  }

  @Override
  public void replay(Visitor visitor) throws StorageException {
    inner.replay((position, bytes) -> {
      stored.accept(decode(bytes));
      visitor.record(position, bytes);
    });
  }

  private DurableRecord decode(ByteBuffer bytes) throws StorageException {
    try {
      return codec.decodeRecord(bytes.duplicate());
    } catch (MessageCodec.MalformedException e) {
      throw new StorageException("a record cannot be read: " + e.getMessage(), e);
    }
  }

  @Override
  public long append(ByteBuffer record) throws StorageException {
    return added(decode(record), inner.append(record));
  }

  @Override
  public long appendParts(List<ByteBuffer> parts) throws StorageException {
    ByteBuffer whole = ByteBuffer.allocate(parts.stream().mapToInt(ByteBuffer::remaining).sum());
    parts.forEach(whole::put);
    return append(whole.flip());
  }

  @Override
  public long appendCheckpoint(ByteBuffer record) throws StorageException {
    return added(decode(record), inner.appendCheckpoint(record));
  }

  private synchronized long added(DurableRecord record, long position) {
    appended.add(new Appended(position, record));
    return position;
  }

  @Override
  public void sync(SyncListener listener) {
    inner.sync(new SyncListener() {
      @Override
      public void durable(long position) {
        inOrder(() -> {
          report(position);
          listener.durable(position);
        });
      }

      @Override
      public void failed(StorageException cause) {
        inOrder(() -> listener.failed(cause));
      }
    });
  }

  /** On a slow disk each result comes later, but not one after the other. */
  private void inOrder(Runnable result) {
    synchronized (order) {
      CompletableFuture<Void> written = slow.getAsBoolean()
          ? reported.thenCombine(CompletableFuture.runAsync(() -> {}, LATER), (before, now) -> null)
          : reported;
      reported = written.thenRun(result);
    }
  }

  private void report(long position) {
    while (true) {
      Appended next;
      synchronized (this) {
        if (appended.isEmpty() || appended.peek().position() > position) {
          return;
        }
        next = appended.remove();
      }
      stored.accept(next.record());
    }
  }
}
