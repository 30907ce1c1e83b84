package io.synod.runtime.node.snapshot;

import io.synod.callbacks.Watchdog;
import io.synod.security.SafeLog;
import io.synod.serving.snapshot.NewSnapshot;

/** The thread that takes the steps of one {@link NewSnapshot}. */
final class SnapshotWriter implements Runnable, Watchdog.Work {
  private static final SafeLog LOG = SafeLog.of(SnapshotWriter.class);
  /** The code may compute for a while before it writes. */
  private static final long TIMEOUT_SECONDS = 20;
  private static final long LEAVING_MILLIS = 1_000;

  private final NewSnapshot snapshot;
  private final Watchdog watchdog;
  private final Thread thread;

  SnapshotWriter(String name, NewSnapshot snapshot, Watchdog watchdog) {
    this.snapshot = snapshot;
    this.watchdog = watchdog;
    this.thread = new Thread(this, name);
    thread.setDaemon(true);
  }

  void start() {
    thread.start();
  }

  /** Interrupts the user's code and refuses what it writes from now on. Waits for a short time. */
  void abandon() {
    snapshot.abandon();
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

  @Override
  public void run() {
    watchdog.add(this);
    boolean more = true;
    while (more) {
      more = snapshot.step();
    }
    watchdog.remove(this);
  }

  @Override
  public Thread thread() {
    return snapshot.isAtStore() ? null : thread;
  }

  @Override
  public long step() {
    return snapshot.pieces();
  }

  @Override
  public void stuck(long seconds, Watchdog.Stack where) {
    if (seconds >= TIMEOUT_SECONDS) {
      LOG.warn("the snapshot code of the state machine has written nothing for {} s. The node"
          + " continues and keeps its log, which grows until a snapshot succeeds. If {}"
          + " hangs, correct it and restart the node", seconds, snapshot.call(), where);
    }
  }
}
