package io.synod.typed.blocks;

import io.synod.api.replication.CommandRejectedException;
import io.synod.typed.Context;

/** Turns the durations of users into log times. */
final class LogTimes {
  /** Millions of years, and no overflow if a log time is added. */
  static final long LONGEST_UNCHECKED = Long.MAX_VALUE / 2;

  private LogTimes() {}

  /** The log time after {@code millis}; {@link Long#MAX_VALUE}, which never comes, at the most. */
  static long after(long millis, Context context) {
    if (millis < 0) {
      throw new CommandRejectedException("a duration is not negative, but was " + millis + " ms");
    }
    long sum = context.timeMillis() + millis;
    return sum < context.timeMillis() ? Long.MAX_VALUE : sum;
  }
}
