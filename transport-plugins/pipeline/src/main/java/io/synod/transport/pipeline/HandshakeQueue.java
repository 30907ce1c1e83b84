package io.synod.transport.pipeline;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * Orders the expensive steps of the TLS handshakes of one port. It has at most one step for each
 * open connection, and forgets that of a closed one. Thread-safe.
 */
final class HandshakeQueue {
  /** The lanes take turns, so that a crowd in one does not hold up the others. */
  enum Lane {
    /** Work that was done for these is lost if they give up. */
    BEGUN,
    PEER,
    CLIENT
  }

  private final Executor thread;
  private final Map<Lane, TreeMap<Long, Runnable>> lanes = new EnumMap<>(Lane.class);
  private long tickets;
  private boolean working;

  HandshakeQueue(Executor thread) {
    this.thread = thread;
    Stream.of(Lane.values()).forEach(lane -> lanes.put(lane, new TreeMap<>()));
  }

  /** Returns the ticket for {@link #cancel}. */
  synchronized long add(Lane lane, Runnable step) {
    lanes.get(lane).put(++tickets, step);
    if (!working) {
      goOn();
    }
    return tickets;
  }

  synchronized void cancel(long ticket) {
    lanes.values().forEach(lane -> lane.remove(ticket));
  }

  /** One round at a time, because the thread also serves the calls of this node to its peers. */
  private synchronized void goOn() {
    working = lanes.values().stream().anyMatch(lane -> !lane.isEmpty());
    if (working) {
      thread.execute(this::round);
    }
  }

  private void round() {
    try {
      for (int left = begun(); left > 0; left--) {
        next(Lane.BEGUN).ifPresent(Runnable::run);
      }
      next(Lane.PEER).ifPresent(Runnable::run);
      next(Lane.CLIENT).ifPresent(Runnable::run);
    } finally {
      goOn();
    }
  }

  private synchronized int begun() {
    return lanes.get(Lane.BEGUN).size();
  }

  /** The newest caller begins first: in a long queue, the oldest is always about to give up. */
  private synchronized Optional<Runnable> next(Lane lane) {
    TreeMap<Long, Runnable> steps = lanes.get(lane);
    return Optional.ofNullable(lane == Lane.BEGUN ? steps.pollFirstEntry() : steps.pollLastEntry())
        .map(Map.Entry::getValue);
  }
}
