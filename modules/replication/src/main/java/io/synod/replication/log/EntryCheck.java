package io.synod.replication.log;

import io.synod.api.format.Feature;
import java.nio.ByteBuffer;

/**
 * Checks whether bytes are a valid log entry, before it is proposed and again before it is applied.
 */
public final class EntryCheck {
  private static final int SESSION_AT = 1;
  private static final int SEQUENCE_AT = SESSION_AT + Long.BYTES;
  private static final int APPLIED_AT = SEQUENCE_AT + Long.BYTES;
  private static final int COMMAND_HEADER = 1 + 3 * Long.BYTES;
  private static final int ONE_NUMBER = 1 + Long.BYTES;

  /** No release adds so many versions at once. */
  private static final int MAX_FORMATS_AHEAD = 100;

  private EntryCheck() {}

  /**
   * Checks the bytes between position and limit, which do not change. The result depends on the log
   * alone, so all replicas agree, whatever their release is.
   *
   * @param format the version of the log format at this point
   */
  public static boolean isValid(ByteBuffer entry, int format) {
    int length = entry.remaining();
    int at = entry.position();
    if (length == 0 || since(entry.get(at)) > format) {
      return false;
    }
    return switch (entry.get(at)) {
      case LogEntry.COMMAND -> length >= COMMAND_HEADER && entry.getLong(at + SEQUENCE_AT) > 0;
      case LogEntry.RUN -> CommandRun.isWellFormed(entry);
      case LogEntry.OPEN -> length == LogEntry.OPEN_LENGTH
          && entry.getLong(at + SESSION_AT + Long.BYTES) > 0
          && entry.getLong(at + APPLIED_AT) >= 0;
      case LogEntry.NOTE -> true;
      case LogEntry.GOAL -> NumberedGoal.in(entry.slice(at + 1, length - 1)).isPresent();
      case LogEntry.KEEP_ALIVE, LogEntry.VERIFY, LogEntry.CLUSTER -> length == ONE_NUMBER;
      case LogEntry.LIMITS -> length == LogEntry.LIMITS_LENGTH && hasValidLimits(entry);
      case LogEntry.SKIP -> length == LogEntry.SKIP_LENGTH && entry.getLong(at + SESSION_AT) > 0
          && entry.getInt(at + SEQUENCE_AT) >= 0;
      case LogEntry.TOO_LARGE -> length == LogEntry.TOO_LARGE_LENGTH
          && entry.getLong(at + SEQUENCE_AT) > 0;
      case LogEntry.FORMAT -> length == LogEntry.FORMAT_LENGTH && entry.getInt(at + 1) > format
          && entry.getInt(at + 1) <= format + MAX_FORMATS_AHEAD;
      default -> false;
    };
  }

  /** Whether the entry has an effect as the first one of a log. */
  static boolean beginsLog(ByteBuffer entry) {
    int at = entry.position();
    return isValid(entry, 1) && switch (entry.get(at)) {
      case LogEntry.OPEN, LogEntry.FORMAT -> true;
      case LogEntry.LIMITS -> entry.getLong(at + 1) == 0;
      default -> false;
    };
  }

  /**
   * The version of the log format that added this kind of entry; a new kind needs the next version.
   */
  private static int since(byte kind) {
    return switch (kind) {
      case LogEntry.TOO_LARGE -> Feature.TOO_LARGE_ENTRIES.level();
      case LogEntry.NOTE -> Feature.NOTES.level();
      case LogEntry.VERIFY -> Feature.STATE_COMPARISON.level();
      case LogEntry.CLUSTER -> Feature.CLUSTER_ID.level();
      case LogEntry.RUN -> Feature.COMMAND_RUNS.level();
      case LogEntry.GOAL -> Feature.MEMBER_GOALS.level();
      default -> kind >= LogEntry.COMMAND && kind <= LogEntry.FORMAT ? 1 : Integer.MAX_VALUE;
    };
  }

  private static boolean hasValidLimits(ByteBuffer entry) {
    try {
      LogEntry.limits(entry.duplicate().position(entry.position() + ONE_NUMBER));
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** Whether the entry contains a command of more than {@code maxCommand} bytes. */
  public static boolean isTooLarge(byte[] entry, long maxCommand) {
    return entry[0] == LogEntry.COMMAND && entry.length - COMMAND_HEADER > maxCommand;
  }
}
