package io.synod.server.resp;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Counts the bytes that all connections of the port use together: incomplete requests, requests at
 * the node with the space for their replies, and replies that were not sent. Requests that can wait
 * call {@link #take}; bytes that have already arrived are only added. Thread-safe.
 */
final class PortMemory {
  private record Claim(long bytes, long since, Runnable granted) {}

  /** Requests up to this size do not wait for larger ones, and may use a little more. */
  private static final long SMALL = 64 << 10;
  private static final int EXTRA_PART = 4;

  private final long limit;
  private final ArrayDeque<Claim> small = new ArrayDeque<>();
  private final ArrayDeque<Claim> large = new ArrayDeque<>();
  private long used;

  PortMemory(long limit) {
    this.limit = limit;
  }

  long limit() {
    return limit;
  }

  synchronized long used() {
    return used;
  }

  synchronized boolean isFull() {
    return used > limit;
  }

  /**
   * Takes this number of bytes if they are free and no other request waits.
   *
   * @return false if the bytes are not free. Then some thread calls {@code granted} as soon as the
   *     bytes have been taken
   */
  synchronized boolean take(long bytes, Runnable granted) {
    ArrayDeque<Claim> line = bytes <= SMALL ? small : large;
    if (line.isEmpty() && fits(bytes)) {
      used += bytes;
      return true;
    }
    line.add(new Claim(bytes, System.nanoTime(), granted));
    return false;
  }

  /**
   * A claim above half the limit needs only the other half to be free, because it may be above the
   * limit itself.
   */
  private boolean fits(long bytes) {
    return used + bytes <= (bytes <= SMALL ? limit + limit / EXTRA_PART : limit)
        || used <= limit / 2 && bytes > limit / 2;
  }

  synchronized void add(long bytes) {
    used += bytes;
  }

  void give(long bytes) {
    List<Claim> granted = new ArrayList<>();
    synchronized (this) {
      used -= bytes;
      grant(small, granted);
      grant(large, granted);
    }
    granted.forEach(claim -> claim.granted.run());
  }

  private void grant(ArrayDeque<Claim> line, List<Claim> granted) {
    while (!line.isEmpty() && fits(line.peek().bytes)) {
      used += line.peek().bytes;
      granted.add(line.poll());
    }
  }

  /** How long the first waiting request has waited; 0 if none waits. */
  synchronized long waitedNanos(long now) {
    return Math.max(waitedNanos(small, now), waitedNanos(large, now));
  }

  private static long waitedNanos(ArrayDeque<Claim> line, long now) {
    return line.isEmpty() ? 0 : Math.max(0, now - line.peek().since);
  }
}
