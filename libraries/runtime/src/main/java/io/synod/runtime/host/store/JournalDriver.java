package io.synod.runtime.host.store;

import io.synod.api.storage.Journal;
import io.synod.api.storage.Journal.SyncListener;
import io.synod.api.storage.StorageException;
import io.synod.host.journal.NotOpenException;
import io.synod.host.journal.SharedJournal;
import io.synod.host.journal.Step;
import io.synod.security.SafeLog;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Makes a {@link SharedJournal} thread-safe, and collects its garbage on a thread that exists only
 * while it has work. Nothing reads or waits for a force under the lock.
 */
final class JournalDriver {
  private static final SafeLog LOG = SafeLog.of(JournalDriver.class);
  private static final long IDLE_SECONDS = 5;

  private final SharedJournal shared;
  private final String host;
  private final Consumer<StorageException> onFailure;
  private final ThreadPoolExecutor collector;
  /** Guards {@code shared}, its views, and the writes to the fields below. */
  private final Object lock = new Object();
  /** Held during a collection, and a read of a view; taken before {@code lock}. */
  private final Object task = new Object();
  private final AtomicReference<StorageException> failure = new AtomicReference<>();
  private volatile boolean closed;
  private boolean collecting;

  private interface Change {
    long run() throws StorageException;
  }

  JournalDriver(SharedJournal shared, String host, Consumer<StorageException> onFailure) {
    this.shared = shared;
    this.host = host;
    this.onFailure = onFailure;
    this.collector = new ThreadPoolExecutor(0, 1, IDLE_SECONDS, TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(), work -> daemon(work, "synod-collector-" + host));
  }

  private static Thread daemon(Runnable work, String name) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    return thread;
  }

  /** Blocks for a force if the owner had a view before. */
  Journal view(long owner) throws StorageException {
    while (true) {
      Step reload;
      synchronized (lock) {
        refuseIfStopped();
        if (!shared.needsReload(owner)) {
          return new LockedView(shared.view(owner, new Reads()));
        }
        reload = shared.reload(owner);
      }
      run(Optional.of(reload));
    }
  }

  private void read(Step.Work piece) throws StorageException {
    synchronized (task) {
      synchronized (lock) { // also shows a removal to this thread
        refuseIfStopped();
      }
      try {
        piece.run();
      } catch (NotOpenException e) {
        throw e;
      } catch (StorageException e) {
        fail(e);
        throw e;
      }
    }
  }

  /** Blocks until the removal is durable. */
  void remove(long owner) throws StorageException {
    change(() -> {
      shared.remove(owner);
      return 0;
    });
    force(shared::sync);
  }

  List<Long> removed() {
    synchronized (lock) {
      return shared.removed();
    }
  }

  long keptBytes(long owner) {
    synchronized (lock) {
      return shared.keptBytes(owner);
    }
  }

  /** As {@link SharedJournal#roomLeft}. */
  void roomLeft(long bytes) {
    synchronized (lock) {
      shared.roomLeft(bytes);
      collectIfDue();
    }
  }

  private void collectIfDue() {
    if (!closed && !collecting && shared.isCollectionDue()) {
      collecting = true;
      collector.execute(this::collect);
    }
  }

  private long change(Change change) throws StorageException {
    synchronized (lock) {
      refuseIfStopped();
      long result;
      try {
        result = change.run();
      } catch (StorageException e) {
        // A force tells a broken journal from a refusal that concerns only this owner.
        shared.sync(new Watched(new Answer()));
        throw e;
      }
      collectIfDue();
      return result;
    }
  }

  private void refuseIfStopped() throws StorageException {
    StorageException failed = failure.get();
    if (failed != null) {
      throw new StorageException(failed.getMessage(), failed);
    }
    if (closed) {
      throw new StorageException("the journal of host " + host + " is closed");
    }
  }

  private void collect() {
    try {
      while (collectOnce()) {
        LOG.debug("[{}] has collected garbage in its journal", host);
      }
    } catch (StorageException e) {
      LOG.debug("[{}] collects no more garbage", host, e); // run() has reported a failure
    }
  }

  private boolean collectOnce() throws StorageException {
    synchronized (task) {
      Optional<Step> first;
      synchronized (lock) {
        refuseIfStopped();
        first = shared.collect();
        collecting = first.isPresent();
      }
      run(first);
      return first.isPresent();
    }
  }

  private void run(Optional<Step> first) throws StorageException {
    try {
      Optional<Step> step = first;
      while (step.isPresent()) {
        step.get().work();
        force(step.get()::force);
        synchronized (lock) {
          refuseIfStopped();
          step = step.get().next();
        }
      }
    } catch (StorageException e) {
      fail(e);
      throw e;
    } catch (RuntimeException | Error e) {
      StorageException cause = new StorageException(
          "host " + host + " cannot read or copy its journal (" + e + "): restart it", e);
      fail(cause);
      throw cause;
    }
  }

  private void force(Consumer<SyncListener> sync) throws StorageException {
    Answer answer = new Answer();
    synchronized (lock) {
      refuseIfStopped();
      sync.accept(new Watched(answer));
    }
    answer.await();
  }

  /** On a new thread, so that the host may close the store in its handler. */
  private void fail(StorageException cause) {
    if (!closed && failure.compareAndSet(null, cause)) {
      daemon(() -> onFailure.accept(cause), "synod-store-failed-" + host).start();
    }
  }

  /** Forces what is left. Afterwards nothing uses the journals. Idempotent. */
  void close() {
    Answer answer = new Answer();
    synchronized (lock) {
      if (closed) {
        return;
      }
      closed = true;
      collector.shutdown();
      shared.sync(answer);
    }
    synchronized (task) { // a task ends with its current step
      try {
        answer.await();
      } catch (StorageException e) {
        LOG.info("[{}] cannot fsync its last records; nothing that was acknowledged is lost: {}",
            host, e.getMessage());
      }
    }
  }

  /** Lets a thread wait for a force. */
  private static final class Answer implements SyncListener {
    private final CompletableFuture<Optional<StorageException>> result = new CompletableFuture<>();

    @Override
    public void durable(long position) {
      result.complete(Optional.empty());
    }

    @Override
    public void failed(StorageException cause) {
      result.complete(Optional.of(cause));
    }

    void await() throws StorageException {
      Optional<StorageException> cause = result.join();
      if (cause.isPresent()) {
        throw new StorageException(cause.get().getMessage(), cause.get());
      }
    }
  }

  /** A failed force stops the host (SAFETY C11); the refusal of a closed view does not. */
  private final class Watched implements SyncListener {
    private final SyncListener listener;

    Watched(SyncListener listener) {
      this.listener = listener;
    }

    @Override
    public void durable(long position) {
      try {
        listener.durable(position);
      } catch (RuntimeException e) { // it would end the journal of all replicas
        LOG.error("[{}] a replica threw an exception when it was told of an fsync", host, e);
      }
    }

    @Override
    public void failed(StorageException cause) {
      if (!(cause instanceof NotOpenException)) {
        fail(cause);
      }
      listener.failed(cause);
    }
  }

  private final class Reads implements SharedJournal.Guard {
    @Override
    public void run(Step.Work piece) throws StorageException {
      read(piece);
    }

    @Override
    public <T> T locked(Supplier<T> look) {
      synchronized (lock) {
        return look.get();
      }
    }
  }

  private final class LockedView implements Journal {
    private final Journal view;

    LockedView(Journal view) {
      this.view = view;
    }

    @Override
    public Optional<Reader> reader() {
      return view.reader();
    }

    @Override
    public void replay(Visitor visitor) throws StorageException {
      view.replay(visitor);
    }

    @Override
    public long append(ByteBuffer record) throws StorageException {
      return change(() -> view.append(record));
    }

    @Override
    public long appendParts(List<ByteBuffer> parts) throws StorageException {
      return change(() -> view.appendParts(parts));
    }

    @Override
    public long appendCheckpoint(ByteBuffer record) throws StorageException {
      return change(() -> view.appendCheckpoint(record));
    }

    @Override
    public void dropBefore(long position) throws StorageException {
      change(() -> {
        view.dropBefore(position);
        return position;
      });
    }

    @Override
    public void sync(SyncListener listener) {
      try {
        synchronized (lock) {
          refuseIfStopped();
          view.sync(new Watched(listener));
        }
      } catch (StorageException e) {
        listener.failed(e);
      }
    }

    @Override
    public void close() {
      synchronized (lock) {
        view.close();
      }
    }
  }
}
