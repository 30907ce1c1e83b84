package io.synod.peers.fitness;

import io.synod.api.effect.Clock;
import io.synod.peers.timing.Durations;
import java.util.ArrayDeque;
import java.util.Optional;

/**
 * Says where a log stood a given time ago. It sets no timer. Loop thread only.
 *
 * @param <P> a position in the log
 */
public final class LogHistory<P> {
  /** Positions that follow each other within this time share an entry. */
  private static final long STEP_NANOS = Durations.HEARTBEAT;

  private final Clock clock;
  private final long keptNanos;
  private final ArrayDeque<Entry<P>> entries = new ArrayDeque<>(2);

  private record Entry<P>(long nanos, P position) {}

  /** Remembers the positions of the last {@code keptNanos}. */
  public LogHistory(Clock clock, long keptNanos) {
    this.clock = clock;
    this.keptNanos = keptNanos;
  }

  /** The log stands there now. */
  public void add(P position) {
    Entry<P> last = entries.peekLast();
    if (last != null && last.position().equals(position)) {
      return;
    }
    long now = clock.nanos();
    boolean isSameStep = last != null && now - last.nanos() < STEP_NANOS;
    entries.add(new Entry<>(isSameStep ? entries.removeLast().nanos() : now, position));
    Entry<P> oldest = entries.remove();
    while (!entries.isEmpty() && now - entries.peek().nanos() >= keptNanos) {
      oldest = entries.remove();
    }
    entries.addFirst(oldest);
  }

  /** The position at that time, or else the oldest one that is known. */
  public Optional<P> ago(long nanos) {
    long now = clock.nanos();
    Entry<P> found = entries.peek();
    for (Entry<P> entry : entries) {
      if (now - entry.nanos() >= nanos) {
        found = entry;
      }
    }
    return Optional.ofNullable(found).map(Entry::position);
  }

  public void clear() {
    entries.clear();
  }
}
