package io.synod.replication.log;

import io.synod.api.model.InstanceId;
import java.util.Comparator;

/**
 * The position of an entry in the log, written as {@code 1234:17}.
 *
 * @param index position in the instance, counted from 0
 */
public record LogPosition(InstanceId instance, int index) implements Comparable<LogPosition> {
  private static final Comparator<LogPosition> ORDER =
      Comparator.comparing(LogPosition::instance).thenComparingInt(LogPosition::index);

  /** Parses the result of {@link #toString}. */
  public static LogPosition parse(String text) {
    String[] parts = text.strip().split(":", -1);
    try {
      long instance = Long.parseLong(parts[0]);
      int index = Integer.parseInt(parts[1]);
      if (parts.length == 2 && instance > 0 && index >= 0) {
        return new LogPosition(InstanceId.of(instance), index);
      }
    } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
      throw malformed(text);
    }
    throw malformed(text);
  }

  private static IllegalArgumentException malformed(String text) {
    return new IllegalArgumentException(
        "'" + text + "' is no position in the log: write instance:position, such as 1234:17");
  }

  /** For a message to an operator, who may not know the short form. */
  public String described() {
    return this + " (instance " + instance + ", position " + index + " in it)";
  }

  @Override
  public int compareTo(LogPosition other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return instance + ":" + index;
  }
}
