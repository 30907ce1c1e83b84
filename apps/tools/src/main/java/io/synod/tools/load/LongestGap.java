package io.synod.tools.load;

/** Measures the longest time between two successive answers. May be used on any thread. */
public final class LongestGap {
  private long last = System.nanoTime();
  private long longest;

  /** Begins a measurement now: the time before does not count. */
  public synchronized void begin() {
    last = System.nanoTime();
    longest = 0;
  }

  /** An answer arrived at this time of {@link System#nanoTime}. */
  public synchronized void answered(long now) {
    longest = Math.max(longest, now - last);
    last = Math.max(last, now);
  }

  /**
   * Ends a measurement. A gap that is still open counts in it and, until its end, in the next one.
   * Returns nanoseconds.
   */
  public synchronized long next() {
    long result = Math.max(longest, System.nanoTime() - last);
    longest = 0;
    return result;
  }
}
