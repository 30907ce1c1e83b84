package io.synod.replication.machine;

import io.synod.api.message.CallerTime;
import java.util.concurrent.TimeUnit;

/**
 * The times of a request, on the clock of this node.
 *
 * @param since when its caller made it
 * @param end when its caller stops waiting
 * @param keptUntil when this node gives it up. A client also repeats a command that has timed out,
 *     because its later ones wait for that number, so this may be after {@code end}
 */
public record Deadline(long since, long end, long keptUntil) {
  /** For a caller who begins to wait now. */
  public static Deadline after(long now, long timeoutNanos) {
    return new Deadline(now, now + timeoutNanos, now + timeoutNanos);
  }

  /** For a request of a client that arrives now, and is kept for at least that time. */
  public static Deadline of(CallerTime.Limit limit, long now, long keptNanos) {
    long since = now - TimeUnit.MILLISECONDS.toNanos(limit.usedMillis());
    long end = since + TimeUnit.MILLISECONDS.toNanos(limit.timeoutMillis());
    return new Deadline(since, end, now + Math.max(end - now, keptNanos));
  }
}
