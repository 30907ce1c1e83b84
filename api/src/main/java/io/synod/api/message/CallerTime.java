package io.synod.api.message;

import io.synod.api.message.ClientMessage.Ping;
import java.util.Optional;

/**
 * Tells a node for how long the callers of a client wait. It travels in a {@link Ping}, as a
 * negative session, which earlier releases answer as usual. So a client can send it before it knows
 * the release of the node. The top byte is the kind, and two numbers of 28 bits follow.
 */
public sealed interface CallerTime {
  /** About three days; longer times are cut. */
  long MOST_MILLIS = (1L << 28) - 1;

  Ping asPing();

  /** Empty for any other ping. */
  static Optional<CallerTime> of(Ping ping) {
    long first = ping.session() >>> 28 & MOST_MILLIS;
    long second = ping.session() & MOST_MILLIS;
    return switch ((int) (ping.session() >>> 56)) {
      case Limit.KIND -> Optional.of(new Limit(first, second));
      case Closing.KIND -> Optional.of(new Closing(first));
      default -> Optional.empty();
    };
  }

  private static Ping ping(long kind, long first, long second) {
    return new Ping(kind << 56 | cut(first) << 28 | cut(second));
  }

  private static long cut(long millis) {
    return Math.max(0, Math.min(MOST_MILLIS, millis));
  }

  /** Holds for all later commands and reads of the connection, each at its arrival. */
  record Limit(long timeoutMillis, long usedMillis) implements CallerTime {
    private static final int KIND = 0x80;

    /** This limit, {@code millis} later. */
    public Limit after(long millis) {
      return new Limit(timeoutMillis, usedMillis + millis);
    }

    @Override
    public Ping asPing() {
      return ping(KIND, timeoutMillis, usedMillis);
    }
  }

  /**
   * The client closes in {@code inMillis}, which also ends the waiting for its earlier commands.
   */
  record Closing(long inMillis) implements CallerTime {
    private static final int KIND = 0x81;

    @Override
    public Ping asPing() {
      return ping(KIND, inMillis, 0);
    }
  }
}
