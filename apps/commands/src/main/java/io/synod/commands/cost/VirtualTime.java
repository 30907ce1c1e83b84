package io.synod.commands.cost;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Timers;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The clock and the pending events of a measurement. */
final class VirtualTime implements Clock, Timers {
  private static final int MAX_EVENTS = 1_000_000;

  private final NavigableMap<Due, Runnable> events =
      new TreeMap<>(Comparator.comparingLong(Due::nanos).thenComparingInt(Due::number));
  private long now;
  private int count;

  private record Due(long nanos, int number) {}

  @Override
  public long nanos() {
    return now;
  }

  @Override
  public long wallMillis() {
    return TimeUnit.NANOSECONDS.toMillis(now);
  }

  @Override
  public Timers.Timer after(long delayNanos, Runnable task) {
    if (++count > MAX_EVENTS) {
      throw new IllegalStateException("its messages or timers cause each other without end");
    }
    Due due = new Due(now + Math.max(0, Math.min(delayNanos, Long.MAX_VALUE / 2)), count);
    events.put(due, task);
    return () -> events.remove(due);
  }

  void pass(long nanos) {
    long end = now + nanos;
    while (!events.isEmpty() && events.firstKey().nanos() <= end) {
      now = events.firstKey().nanos();
      events.pollFirstEntry().getValue().run();
    }
    now = end;
  }
}
