package io.synod.tools.torture.workload;

/** A time of this process, in nanoseconds. */
public record Period(long from, long to) {
  /** Whether a call was in progress at any moment of this period. */
  boolean touches(long invoked, long returned) {
    return invoked - to < 0 && returned - from > 0;
  }
}
