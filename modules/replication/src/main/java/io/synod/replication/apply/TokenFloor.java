package io.synod.replication.apply;

import io.synod.api.model.InstanceId;
import io.synod.api.plugin.Setting;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * Keeps the fencing tokens of a cluster that begins with old data above those of its predecessors.
 * The data cannot tell how many tokens were issued after it was saved, nor how often it has been
 * restored. So the floor is the time of the restore in microseconds: no cluster issues a million
 * tokens a second on average. That stays below 2^53, where JavaScript and Lua begin to round, until
 * the year 2255.
 *
 * @param value all new tokens are above it
 * @param since the last instance before this floor
 */
public record TokenFloor(long value, InstanceId since) {
  /** The floor with which a log begins. No file can set it: a host gives it to each replica. */
  public static final Setting<Long> FIRST = new Setting<>("synod.group.token-floor", Long.class, 0L,
      "above the tokens of earlier groups of the same name", "from 0", floor -> floor >= 0);

  /** For a cluster that has no predecessor. */
  static final TokenFloor NONE = new TokenFloor(0, InstanceId.NONE);

  private static final long TOKENS_PER_MILLI = 1_000;
  /** The guess if the clock is behind that of an earlier restore: 12 days at the full rate. */
  private static final long STEP_WITHOUT_CLOCK = 1L << 40;

  public TokenFloor {
    if (value < 0) {
      throw new IllegalArgumentException("a floor of tokens is not negative, but was " + value);
    }
  }

  /** The floor of a new cluster whose log continues after {@code last}. */
  TokenFloor next(long wallMillis, InstanceId last) {
    return new TokenFloor(above(tokenOf(last), at(wallMillis)), last);
  }

  /** The floor by a clock that shows this time. */
  public static long at(long wallMillis) {
    return Math.multiplyExact(wallMillis, TOKENS_PER_MILLI);
  }

  /** The floor after a predecessor that is known to have reached that token. */
  public static long above(long reached, long byClock) {
    return byClock > reached ? byClock : reached + STEP_WITHOUT_CLOCK;
  }

  /**
   * The token of a leader whose first instance this is. Earlier instances do not count, because an
   * older backup may be restored after a newer one.
   */
  public long tokenOf(InstanceId instance) {
    return value + instance.minus(since);
  }

  void writeTo(DataOutputStream out) throws IOException {
    out.writeLong(value);
    out.writeLong(since.number());
  }

  static TokenFloor readFrom(DataInputStream in) throws IOException {
    return new TokenFloor(in.readLong(), InstanceId.of(in.readLong()));
  }
}
