package io.synod.runtime.node.snapshot;

import io.synod.api.effect.Snapshots;
import io.synod.api.model.InstanceId;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.SnapshotInfo;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.StorageException;
import io.synod.callbacks.Watchdog;
import io.synod.replication.apply.UserCode;
import io.synod.runtime.node.loop.LoopTask;
import io.synod.runtime.node.monitor.DiskSpace;
import io.synod.security.SafeLog;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Runs the user's snapshot code on its own thread. The written bytes go to the store's thread in
 * large pieces. So this code never blocks the store, and a failure of the store, which stops the
 * node, can be distinguished from a failure of the user's code, which does not.
 */
final class SnapshotWriter extends OutputStream implements Runnable, Watchdog.Work {
  /** The parts of the node that it uses. */
  record NodeAccess(
      String threadName, StatePlace place, OlderSnapshots older, ExecutorService storeThread,
      DiskSpace space, Watchdog watchdog, Consumer<LoopTask> poster) {}

  /** What belongs to one snapshot. The log files must be durable before it is committed. */
  record Parts(SnapshotContent content, StatePlace.Begun files, CountDownLatch logForced) {}

  private static final SafeLog LOG = SafeLog.of(SnapshotWriter.class);
  private static final int PIECE = 256 << 10;
  /** The code may compute for a while before it writes. */
  private static final long TIMEOUT_SECONDS = 20;
  private static final long LEAVING_MILLIS = 1_000;

  private final NodeAccess node;
  private final InstanceId last;
  private final Parts parts;
  private final Consumer<SnapshotInfo> written;
  private final Snapshots.Writing then;
  private final Thread thread;
  private final byte[] piece = new byte[PIECE];
  private int filled;
  /** The code of the user that runs. */
  private volatile String call = "snapshotFiles()";
  /**
   * The reason why nothing more can be written. Even if the user's code ignores it, the snapshot
   * fails.
   */
  private IOException broken;
  private StorageException storeFailure;
  private Optional<String> refusalReason = Optional.empty();
  private volatile boolean atStore;
  private volatile boolean abandoned;
  private final AtomicLong pieces = new AtomicLong();
  /** Used on the store's thread only. */
  private SnapshotStore.Sink sink;

  /**
   * Does nothing before {@link #start}.
   *
   * @param written is called on the loop before {@code then} if the snapshot succeeded
   */
  SnapshotWriter(
      NodeAccess node, InstanceId last, Parts parts, Consumer<SnapshotInfo> written,
      Snapshots.Writing then) {
    this.node = node;
    this.last = last;
    this.parts = parts;
    this.written = written;
    this.then = then;
    this.thread = new Thread(this, node.threadName);
    thread.setDaemon(true);
  }

  void start() {
    thread.start();
  }

  /** Interrupts the user's code and refuses what it writes from now on. Waits for a short time. */
  void abandon() {
    abandoned = true;
    thread.interrupt();
    try {
      thread.join(LEAVING_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (thread.isAlive()) {
      LOG.warn("the node closes while the snapshot code of the state machine still runs, and"
          + " deletes the unfinished snapshot. writeTo() should end when its thread is interrupted",
          new Watchdog.Stack(thread));
    }
  }

  /** Deletes the unfinished snapshot. Called on the store's thread. */
  void discard() {
    if (sink != null) {
      sink.close();
      sink = null;
    }
  }

  @Override
  public void run() {
    node.watchdog.add(this);
    LoopTask outcome;
    try {
      SnapshotInfo info = write();
      outcome = () -> {
        written.accept(info);
        then.written(info);
      };
    } catch (Throwable e) { // the user's code may throw anything
      outcome = failure(e);
    }
    node.watchdog.remove(this);
    node.poster.accept(outcome);
  }

  private SnapshotInfo write() throws IOException, InterruptedException {
    StatePlace.Ready files = finishFiles();
    call = "writeTo()";
    atStore(() -> sink = files.create(node.place, last));
    parts.content.writeTo(this);
    handOver();
    parts.logForced.await();
    return atStore(() -> {
      SnapshotInfo info =
          existsIntact() ? node.place.store().newest().orElseThrow() : sink.commit();
      discard();
      node.place.ended();
      node.older.replacedBy(last);
      return info;
    });
  }

  private StatePlace.Ready finishFiles() throws IOException {
    try {
      return parts.files.finish();
    } catch (StorageException e) {
      storeFailure = e;
      throw e;
    } catch (IOException e) {
      refusalReason = node.space.refusalOfPiece(PIECE); // a full disk is no fault of the user
      throw e;
    }
  }

  /**
   * A snapshot of the same instance is not replaced: a peer may be copying it, and the new bytes
   * may have another order.
   */
  private boolean existsIntact() {
    try {
      if (node.place.store().newest().filter(info -> info.last().equals(last)).isEmpty()) {
        return false;
      }
      node.place.store().openNewest().close();
      return true;
    } catch (IOException e) {
      LOG.info("the new snapshot replaces a damaged one: {}", e.getMessage());
      return false;
    }
  }

  private LoopTask failure(Throwable thrown) {
    if (storeFailure == null) {
      try {
        broken = null;
        atStore(() -> {
          discard();
          node.place.ended();
          return null;
        });
      } catch (IOException e) {
        LOG.debug("an unfinished snapshot is deleted when the node ends", e);
      }
    }
    StorageException ofStore = storeFailure;
    if (ofStore != null) {
      return () -> {
        throw ofStore;
      };
    }
    if (refusalReason.isPresent()) {
      return () -> then.failed(refusalReason.get(), null);
    }
    return () -> then.failed(UserCode.threw(call, thrown), thrown);
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int count) throws IOException {
    int at = from;
    int left = count;
    while (left > 0) {
      int fits = Math.min(left, PIECE - filled);
      System.arraycopy(bytes, at, piece, filled, fits);
      filled += fits;
      at += fits;
      left -= fits;
      if (filled == PIECE) {
        handOver();
      }
    }
  }

  private void handOver() throws IOException {
    int length = filled;
    refusalReason = node.space.refusalOfPiece(length);
    if (refusalReason.isPresent()) {
      broken = new IOException(refusalReason.get());
      throw broken;
    }
    atStore(() -> {
      sink.stream().write(piece, 0, length);
      return null;
    });
    filled = 0;
    pieces.incrementAndGet();
  }

  /** Runs work on the store's thread and waits for it. */
  private <T> T atStore(Callable<T> work) throws IOException {
    if (abandoned) {
      throw new IOException("the node is closed");
    } else if (broken != null) {
      throw new IOException("this snapshot has already failed: " + broken.getMessage(), broken);
    }
    atStore = true;
    try {
      Future<T> done = node.storeThread.submit(work);
      return done.get();
    } catch (ExecutionException e) {
      storeFailure = e.getCause() instanceof StorageException known ? known
          : new StorageException("the snapshot as of instance " + last
              + " could not be stored: " + e.getCause(), e.getCause());
      broken = storeFailure;
    } catch (InterruptedException e) {
      broken = new IOException("the thread was interrupted", e);
    } catch (RejectedExecutionException e) {
      broken = new IOException("the node is closed", e);
    } finally {
      atStore = false;
    }
    throw broken;
  }

  @Override
  public Thread thread() {
    return atStore ? null : thread;
  }

  @Override
  public long step() {
    return pieces.get();
  }

  @Override
  public void stuck(long seconds, Watchdog.Stack where) {
    if (seconds >= TIMEOUT_SECONDS) {
      LOG.warn("the snapshot code of the state machine has written nothing for {} s. The node"
          + " continues and keeps its log, which grows until a snapshot succeeds. If {}"
          + " hangs, correct it and restart the node", seconds, call, where);
    }
  }
}
