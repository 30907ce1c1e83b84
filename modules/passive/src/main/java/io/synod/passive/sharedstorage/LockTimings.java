package io.synod.passive.sharedstorage;

/**
 * The times of a lease for writing, in nanoseconds of the process's own clock. {@link #within}
 * computes safe ones; all processes must use the same.
 *
 * @param write W: the longest time from the start of a write to its last effect; a write that
 *     has not returned by then may take effect late
 * @param term how long a record is valid, from the start of its write
 * @param margin writes are started only while more than this time is left of a term
 * @param settling how long after its return a claim is read again
 * @param expiry how long the record of another process must be unchanged before it counts as
 *     expired
 */
public record LockTimings(long write, long term, long margin, long settling, long expiry) {
  private static final int PERCENT = 100;
  /**
   * A claim takes one write, and the time of two more until it is confirmed; then one write must
   * still be possible.
   */
  private static final int LEAST_WRITES = 4;

  /**
   * The times that are safe as long as writes and clocks keep their limits; see the package
   * description.
   *
   * @param drift percent by which a clock may run too fast or too slow
   */
  public static LockTimings within(long write, long term, int drift) {
    return new LockTimings(write, term, stretched(write, drift), stretched(2 * write, drift),
        stretched(term, drift));
  }

  /** The term must be longer than this, otherwise no write would ever be allowed. */
  public static long leastTerm(long write, int drift) {
    return stretched(LEAST_WRITES * write, drift);
  }

  /**
   * How long to try a step. A holder releases the lease after half of its term; if it has crashed,
   * its term must expire.
   */
  public long timeLimit() {
    return 2 * expiry + 8 * write;
  }

  /**
   * The time on this process's own clock after which {@code nanos} have passed on every other
   * clock; rounded up.
   */
  private static long stretched(long nanos, int drift) {
    return (nanos / (PERCENT - drift) + 1) * (PERCENT + drift);
  }
}
