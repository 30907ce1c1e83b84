package io.synod.api.replication;

import io.synod.api.MayGrow;

/**
 * Limits that every replica applies to every command in the same way. They are part of the
 * replicated state: the log sets and changes them. Neither the settings nor the free memory of a
 * single node have any effect on them.
 *
 * <p>Later releases may add components.
 *
 * @param sessionTimeoutMillis a session that is unused for this time, measured in log time, is
 *     closed
 * @param resultBytes the largest result of one command
 * @param keptResultBytes the total size of the results that are kept for retries, over all
 *     sessions; when it is reached, the oldest results are deleted
 * @param dataBytes the size of the state machine's data; the state machine itself rejects
 *     commands that would exceed it, and still accepts those that delete data
 */
@MayGrow
public record Limits(
    long sessionTimeoutMillis, int resultBytes, long keptResultBytes, long dataBytes) {
  /** The smallest value of {@link #sessionTimeoutMillis}. */
  public static final long LEAST_SESSION_TIMEOUT_MILLIS = 1_000;
  /** The largest value of {@link #sessionTimeoutMillis}. */
  public static final long MAX_SESSION_TIMEOUT_MILLIS = 30L * 24 * 60 * 60 * 1_000;
  /** The smallest value of each of the other limits. */
  public static final int LEAST_BYTES = 1 << 10;
  /** The largest value of {@link #resultBytes}. */
  public static final int MAX_RESULT_BYTES = 512 << 20;
  /** The largest value of {@link #keptResultBytes} and of {@link #dataBytes}. */
  public static final long MAX_BYTES = 1L << 50;

  private static final String BYTES = "bytes";

  /** The limits until the log sets others. */
  public static final Limits DEFAULT = new Limits(300_000, 16 << 20, 64L << 20, 1L << 30);

  /** Refuses values out of range, and a result limit that exceeds the total for kept results. */
  public Limits {
    check("session-timeout", "ms", sessionTimeoutMillis, LEAST_SESSION_TIMEOUT_MILLIS,
        MAX_SESSION_TIMEOUT_MILLIS);
    check("max-result", BYTES, resultBytes, LEAST_BYTES, MAX_RESULT_BYTES);
    check("max-kept-results", BYTES, keptResultBytes, LEAST_BYTES, MAX_BYTES);
    check("max-data", BYTES, dataBytes, LEAST_BYTES, MAX_BYTES);
    if (keptResultBytes < resultBytes) {
      throw new IllegalArgumentException("max-kept-results = " + keptResultBytes + " bytes is below"
          + " max-result = " + resultBytes + " bytes: such a result could never be kept");
    }
  }

  private static void check(String name, String unit, long value, long min, long max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(name + " = " + value + " " + unit + " is out of range: "
          + min + " to " + max + " " + unit + " are possible");
    }
  }
}
