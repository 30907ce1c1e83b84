package io.synod.passive.sharedstorage;

import io.synod.api.storage.DurableRecord;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;

/**
 * Simulated registers without compare-and-set, and their clock. A write takes effect within the
 * time W after it was issued, sometimes at its end. A read returns the value at some moment during
 * the read.
 */
final class PlainMemory {
  private static final int LATE = 25;
  private static final int QUICK = 10;

  private record Event(long at, long order, Runnable run) {}

  private final PriorityQueue<Event> events = new PriorityQueue<>(
      (a, b) -> a.at == b.at ? Long.compare(a.order, b.order) : Long.compare(a.at, b.at));
  private final Random random;
  private final long write;
  private long now;
  private long order;
  LockRecord lease = LockRecord.NONE;
  LockRecord lockRequest = LockRecord.NONE;
  List<DurableRecord> area = List.of();

  PlainMemory(Random random, long write) {
    this.random = random;
    this.write = write;
  }

  /** True time. */
  long now() {
    return now;
  }

  void after(long delay, Runnable run) {
    events.add(new Event(now + delay, order++, run));
  }

  void runUntil(long end) {
    while (!events.isEmpty() && events.peek().at <= end) {
      Event next = events.poll();
      now = next.at;
      next.run.run();
    }
  }

  /** Takes effect, and returns later, possibly after more than W. */
  void write(Runnable effect, Runnable done) {
    long takes = random.nextInt(LATE) == 0 ? write
        : random.nextLong(random.nextBoolean() ? write : write / QUICK);
    after(takes, () -> {
      effect.run();
      after(latency(), done);
    });
  }

  /** Reads the value, and returns later. */
  void read(Runnable taken, Runnable done) {
    after(latency(), () -> {
      taken.run();
      after(latency(), done);
    });
  }

  private long latency() {
    return random.nextLong(random.nextInt(LATE) == 0 ? 2 * write : write / QUICK);
  }
}
