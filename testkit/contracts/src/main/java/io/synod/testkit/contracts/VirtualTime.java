package io.synod.testkit.contracts;

import io.synod.api.effect.Timers;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;

/** The clock and the timers of a contract's processes. Tasks of one moment run in their order. */
final class VirtualTime {
  private final Queue<Due> due = new PriorityQueue<>(
      Comparator.comparingLong(Due::at).thenComparingLong(Due::order));
  private long now;
  private long order;

  private record Due(long at, long order, Runnable task) {}

  /** In nanoseconds. */
  long now() {
    return now;
  }

  Timers.Timer at(long time, Runnable task) {
    Due entry = new Due(time, order++, task);
    due.add(entry);
    return () -> due.remove(entry);
  }

  Timers.Timer after(long delayNanos, Runnable task) {
    return at(now + delayNanos, task);
  }

  /** Runs the next task at its time; false if none is due up to {@code end}. */
  boolean runNext(long end) {
    if (due.isEmpty() || due.peek().at() > end) {
      return false;
    }
    Due next = due.remove();
    now = Math.max(now, next.at());
    next.task().run();
    return true;
  }

  /** Tasks that were due meanwhile run late. */
  void moveTo(long time) {
    now = time;
  }

  void cancelAll() {
    due.clear();
  }
}
