package io.synod.storage.file;

import io.synod.api.storage.Journal.SyncListener;
import io.synod.api.storage.StorageException;
import io.synod.security.SafeLog;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;

/**
 * The thread that writes and forces the journal and notifies listeners. One force answers all syncs
 * that arrived during the force before it. After the first failure it writes and forces nothing
 * more, because a second force could succeed although the data is not on the disk.
 */
final class JournalThread implements Runnable {
  private static final SafeLog LOG = SafeLog.of(JournalThread.class);

  private final JournalBackend medium;
  private final Queue<Request> requests = new ConcurrentLinkedQueue<>();
  private final Queue<Request> pending = new ArrayDeque<>();
  private final Thread thread;
  private volatile boolean sleeping;
  private volatile boolean flushWanted;
  private volatile boolean closing;
  private volatile long dropWanted;
  private volatile StorageException failure;
  private volatile Thread blocked;
  private long dropped;

  private record Request(long position, SyncListener listener) {}

  JournalThread(JournalBackend medium, String node) {
    this.medium = medium;
    this.thread = new Thread(this, "synod-journal-" + node);
    thread.setDaemon(true);
  }

  // Called by the loop.

  void start() {
    thread.start();
  }

  void sync(long position, SyncListener listener) {
    requests.add(new Request(position, listener));
    wake();
  }

  void drop(long before) {
    dropWanted = before;
    wake();
  }

  /** Requests that all published records are written out, without forcing them. */
  void flush() {
    flushWanted = true;
    wake();
  }

  /** Waits until at most {@code bytes} are unwritten, or writing has failed. */
  void awaitBacklog(long bytes) {
    blocked = Thread.currentThread();
    while (medium.backlog() > bytes && failure == null) {
      flush();
      LockSupport.park(this);
    }
    blocked = null;
  }

  StorageException failure() {
    return failure;
  }

  /** Answers all pending syncs and closes the files; returns when that is done. */
  void close() {
    closing = true;
    wake();
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void wake() {
    if (sleeping) {
      LockSupport.unpark(thread);
    }
  }

  // The work of the thread.

  @Override
  public void run() {
    while (!closing || !idle()) {
      if (idle()) {
        sleep();
      } else {
        turn();
      }
    }
    medium.close();
  }

  private boolean idle() {
    return requests.isEmpty() && !flushWanted && (dropWanted <= dropped || failure != null);
  }

  private void sleep() {
    sleeping = true;
    if (idle() && !closing) {
      LockSupport.park(this);
    }
    sleeping = false;
  }

  private void turn() {
    flushWanted = false;
    for (Request r = requests.poll(); r != null; r = requests.poll()) {
      pending.add(r);
    }
    if (failure == null) {
      try {
        // Read before the write, which might lack the checkpoint of a later request.
        long before = dropWanted;
        writeAndForce(before);
        tellDurable();
        dropSegments(before);
      } catch (IOException e) {
        fail(medium.unwritable(e));
      } catch (RuntimeException | Error e) {
        fail(new StorageException(
            "the journal's thread failed (" + e + "): restart the node", e));
      }
    }
    tellFailed();
    LockSupport.unpark(blocked);
  }

  private void writeAndForce(long dropBefore) throws IOException {
    long written = medium.write();
    if (!pending.isEmpty() || dropBefore > dropped) {
      medium.force(written);
    }
  }

  private void tellDurable() {
    for (Request r = pending.poll(); r != null; r = pending.poll()) {
      r.listener.durable(r.position);
    }
  }

  private void dropSegments(long before) throws IOException {
    if (before > dropped) {
      medium.dropBefore(before);
      dropped = before;
    }
  }

  private void fail(StorageException cause) {
    failure = cause;
    LOG.error("the journal accepts no more writes, and the node stops: {}", cause.getMessage());
  }

  private void tellFailed() {
    for (Request r = pending.poll(); r != null; r = pending.poll()) {
      try {
        r.listener.failed(failure);
      } catch (RuntimeException e) {
        LOG.error("a listener threw an exception when it was told that the journal has failed", e);
      }
    }
  }
}
