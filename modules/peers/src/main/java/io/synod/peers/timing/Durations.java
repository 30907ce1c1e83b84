package io.synod.peers.timing;

import java.time.Duration;

/**
 * The base durations, in nanoseconds. Another duration is written in terms of what it waits for: a
 * time-out after three missed reports is three times their period, so it follows that period.
 *
 * <p>Where a key overrides a value, this is its default. {@link Periods} has the values in use, and
 * keeps them within what the derived durations can bear.
 */
public final class Durations {
  /** Between two heartbeats, and between two checks of deadlines. */
  public static final long HEARTBEAT = Duration.ofMillis(50).toNanos();
  /** Between two reports of progress. */
  public static final long REPORT = 2 * HEARTBEAT;

  /** A message and its answer in one data centre, with an fsync. */
  public static final long ROUND_TRIP = Duration.ofMillis(5).toNanos();
  /** Between two looks for an answer that is under way. */
  public static final long POLL = 4 * ROUND_TRIP;

  /** Before a question without an answer is first repeated. */
  public static final long RESEND = Duration.ofMillis(100).toNanos();
  /** The pauses between repetitions double up to this. */
  public static final long RESEND_MAX = 10 * RESEND;
  /** The same two for requests that are large, or that cost their receiver a write. */
  public static final long COSTLY_RESEND = 5 * RESEND / 2;
  public static final long COSTLY_RESEND_MAX = 2 * RESEND_MAX;

  /** Between two of the checks that no request waits for. */
  public static final long WATCH = Duration.ofSeconds(1).toNanos();

  /** An election takes less, also with the longest time-out and a lost message. */
  public static final long ELECTION = 60 * HEARTBEAT;
  /** How long a caller waits for a process that may be restarting. */
  public static final long PATIENCE = Duration.ofSeconds(10).toNanos();

  /** Between two attempts at what has failed for long, and between two renewals of what lasts. */
  public static final long SELDOM = Duration.ofMinutes(1).toNanos();
  /** Before the log repeats a line about a lasting problem. */
  public static final long REMINDER = 10 * SELDOM;

  private Durations() {}
}
