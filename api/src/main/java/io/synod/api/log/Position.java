package io.synod.api.log;

import io.synod.api.model.InstanceId;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A place in the log from which a consumer continues, at any replica. Store {@link #toString} in
 * the same transaction as the data that the commands have changed. Immutable.
 *
 * @param cluster the name of the cluster; empty if name and digest are not to be checked
 * @param index the place of the last consumed entry in the instance, or {@link #END}
 * @param digest identifies the log up to the end of the instance
 */
public record Position(String cluster, InstanceId instance, int index, long digest) {
  /** The index after all entries of an instance. */
  public static final int END = Integer.MAX_VALUE;

  /** Before the first command of a cluster. */
  public static final Position START = after(InstanceId.NONE);

  private static final Pattern TEXT =
      Pattern.compile("(?s)(\\d{1,18}):(\\d{1,9}|end):(\\p{XDigit}{1,16})@(.*)");

  /** Refuses a negative index. */
  public Position {
    Objects.requireNonNull(cluster, "cluster");
    Objects.requireNonNull(instance, "instance");
    if (index < 0) {
      throw new IllegalArgumentException("a position cannot have the index " + index);
    }
  }

  /**
   * After the state that a query or a backup has shown at this index. No replica can tell whether
   * it is of another cluster, so continue with the positions that the answers contain.
   */
  public static Position after(InstanceId index) {
    return new Position("", index, END, 0);
  }

  /**
   * Reads the result of {@link #toString}, also that of an earlier release.
   *
   * @throws IllegalArgumentException if the text is no position
   */
  public static Position parse(String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "'" + text + "' is no position in the log, such as 1234:17:9f3c@shop");
    }
    return new Position(parts.group(4), InstanceId.of(Long.parseLong(parts.group(1))),
        parts.group(2).equals("end") ? END : Integer.parseInt(parts.group(2)),
        Long.parseUnsignedLong(parts.group(3), 16));
  }

  /** The first instance that can have a command after this position. */
  public InstanceId firstUnread() {
    return index == END || instance.equals(InstanceId.NONE) ? instance.next() : instance;
  }

  /** As {@code instance:index:digest@cluster}. */
  @Override
  public String toString() {
    return instance.number() + ":" + (index == END ? "end" : Integer.toString(index)) + ":"
        + Long.toHexString(digest) + "@" + cluster;
  }
}
