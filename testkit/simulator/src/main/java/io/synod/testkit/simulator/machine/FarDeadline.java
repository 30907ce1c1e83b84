package io.synod.testkit.simulator.machine;

import java.util.OptionalLong;

/** A deadline that is so far ahead that a group sleeps until then. Its replicas share this. */
public final class FarDeadline {
  public static final long MILLIS = 25_000;

  private long newestCount;
  private OptionalLong setBy = OptionalLong.empty();
  private OptionalLong at = OptionalLong.empty();
  private boolean passed;

  /** The first command that no replica has applied sets it. Call it at most once. */
  public void arm() {
    setBy = OptionalLong.of(newestCount + 1);
  }

  /** The deadline, if the command with that count sets it. */
  OptionalLong onCommand(long count, long timeMillis) {
    newestCount = Math.max(newestCount, count);
    if (!setBy.equals(OptionalLong.of(count))) {
      return OptionalLong.empty();
    }
    at = OptionalLong.of(timeMillis + MILLIS);
    return at;
  }

  void onLogTime(long timeMillis) {
    passed |= timeMillis >= at.orElse(Long.MAX_VALUE);
  }

  /** Whether it is set, and no replica has seen a later time in the log. */
  public boolean isAwaited() {
    return at.isPresent() && !passed;
  }
}
