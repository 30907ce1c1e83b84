package io.synod.client.core;

/** Measures for how long something has happened again and again. */
final class Streak {
  private boolean running;
  private long since;

  /** It has happened again; returns the nanoseconds since the first time. */
  long again(long now) {
    if (!running) {
      running = true;
      since = now;
    }
    return now - since;
  }

  void end() {
    running = false;
  }
}
