package io.synod.client.core;

import java.util.concurrent.atomic.AtomicReference;

/**
 * A queue that many threads fill and one thread empties as a whole. Adding an event is one
 * compare-and-swap and allocates nothing. Events that arrive while the thread is busy form one
 * batch, so that many commands share one message.
 */
final class EventQueue {
  private static final ClientEvent CLOSED = new ClientEvent() {
    @Override
    void deliver(ClientCore core, long now) {
      throw new IllegalStateException("the end of the inbox is not an input");
    }
  };

  private final AtomicReference<ClientEvent> newest = new AtomicReference<>();

  /** Adds an event; false if the queue is closed. May be called on any thread. */
  boolean push(ClientEvent event) {
    ClientEvent before;
    do {
      before = newest.get();
      if (before == CLOSED) {
        return false;
      }
      event.next(before);
    } while (!newest.compareAndSet(before, event));
    return true;
  }

  boolean isEmpty() {
    return newest.get() == null;
  }

  /** All events, linked, the oldest first; or null. */
  ClientEvent takeAll() {
    return oldestFirst(newest.getAndSet(null));
  }

  /** The remaining events. The queue accepts no more. */
  ClientEvent close() {
    return oldestFirst(newest.getAndSet(CLOSED));
  }

  private static ClientEvent oldestFirst(ClientEvent newestFirst) {
    ClientEvent done = null;
    ClientEvent rest = newestFirst;
    while (rest != null) {
      ClientEvent after = rest.next();
      rest.next(done);
      done = rest;
      rest = after;
    }
    return done;
  }
}
