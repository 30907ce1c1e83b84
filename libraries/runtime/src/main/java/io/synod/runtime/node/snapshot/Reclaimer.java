package io.synod.runtime.node.snapshot;

import io.synod.peers.timing.Durations;
import io.synod.replication.apply.UserCode;
import io.synod.security.SafeLog;
import java.util.concurrent.Callable;

/**
 * Gives the space of deleted data back. It is no task of the loop, because it blocks, and must go
 * on while the replica sleeps in its host.
 */
final class Reclaimer {
  private static final SafeLog LOG = SafeLog.of(Reclaimer.class);

  private final String name;
  private final ReclaimThreads threads;
  private final Callable<Boolean> work;

  /** {@code work} does one step, and returns whether there is more to do. */
  Reclaimer(String name, ReclaimThreads threads, Callable<Boolean> work) {
    this.name = name;
    this.threads = threads;
    this.work = work;
  }

  void start() {
    threads.add(this);
    threads.runAfter(this, Durations.WATCH);
  }

  void run() {
    if (threads.has(this)) {
      threads.runAfter(this, step());
    }
  }

  /** Returns the pause after it, which leaves at least half of the time to other work. */
  private long step() {
    long began = System.nanoTime();
    try {
      long least = work.call() ? Durations.HEARTBEAT : Durations.WATCH;
      return Math.max(least, System.nanoTime() - began);
    } catch (Throwable e) { // user code may throw anything
      if (threads.has(this)) {
        LOG.warn("[{}] deleted data keeps its space, and the node tries again: {}. Check the disk",
            name, UserCode.threw("reclaimSpace()", e));
      }
      return Durations.PATIENCE;
    }
  }

  void close() {
    threads.remove(this);
  }
}
