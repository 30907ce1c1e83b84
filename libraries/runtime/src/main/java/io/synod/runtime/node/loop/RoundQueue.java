package io.synod.runtime.node.loop;

import io.synod.api.effect.Timers;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Lets only a few loops of a crowded pool run their periodic tasks at a time. Otherwise each
 * message would wait behind those of all loops, requests would time out, and no group could
 * quiesce. Messages wait both for the pool and for the loop of the host, so each batch of rounds
 * passes both queues. Thread-safe.
 */
final class RoundQueue {
  static final int BATCH = 64;
  /** In a long queue, there is still one round for so many other turns. */
  static final int OTHER_TURNS = 16;

  private final ThreadPoolExecutor pool;
  private final Executor host;
  private final BooleanSupplier hostIsBehind;
  private final Queue<Runnable> waiting = new ArrayDeque<>();

  RoundQueue(ThreadPoolExecutor pool, Executor host, BooleanSupplier hostIsBehind) {
    this.host = host;
    this.hostIsBehind = hostIsBehind;
    this.pool = pool;
  }

  /** Timers of that loop whose tasks wait here when they are due. */
  Timers timers(Executor loop, Timers exact) {
    return (delayNanos, task) -> {
      AtomicBoolean cancelled = new AtomicBoolean();
      Runnable round = () -> {
        if (!cancelled.get()) {
          task.run();
        }
      };
      Timers.Timer due = exact.after(delayNanos, () -> {
        if (!defers(() -> loop.execute(round))) {
          round.run();
        }
      });
      return () -> {
        cancelled.set(true);
        due.cancel();
      };
    };
  }

  synchronized int size() {
    return waiting.size();
  }

  private synchronized boolean defers(Runnable start) {
    if (waiting.isEmpty()) {
      if (pool.getQueue().size() < BATCH && !hostIsBehind.getAsBoolean()) {
        return false;
      }
      admitLater();
    }
    return waiting.add(start);
  }

  private void admitLater() {
    host.execute(() -> pool.execute(this::admit));
  }

  private synchronized void admit() {
    int rounds = Math.min(waiting.size(), Math.max(BATCH, pool.getQueue().size() / OTHER_TURNS));
    for (int i = 0; i < rounds; i++) {
      waiting.remove().run();
    }
    if (!waiting.isEmpty()) {
      admitLater();
    }
  }
}
