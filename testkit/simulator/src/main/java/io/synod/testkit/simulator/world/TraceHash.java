package io.synod.testkit.simulator.world;

/** A 64-bit hash of all events of a run. */
public final class TraceHash {
  private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

  private long value = MULTIPLIER;

  /** Adds one fact. */
  void add(long fact) {
    value = mix(value, fact);
  }

  /** The hash so far. */
  long value() {
    return value;
  }

  /** Combines two numbers into one in which every bit depends on both. */
  public static long mix(long a, long b) {
    long x = (a ^ Long.rotateLeft(b * MULTIPLIER, 29)) * MULTIPLIER;
    x ^= x >>> 32;
    x *= 0xd6e8feb86659fd93L;
    return x ^ (x >>> 29);
  }
}
