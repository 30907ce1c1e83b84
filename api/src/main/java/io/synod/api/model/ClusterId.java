package io.synod.api.model;

import java.util.HexFormat;
import java.util.random.RandomGenerator;

/**
 * Tells a cluster from all others, also from those with the same name. The log decides it when the
 * cluster has reached level 4, and it never changes. A restored backup gets a new one.
 */
public record ClusterId(long number) {
  /** For a node that does not know the id of its cluster, perhaps because there is none yet. */
  public static final ClusterId NONE = new ClusterId(0);

  /** The id of a new cluster; never {@link #NONE}. */
  public static ClusterId random(RandomGenerator random) {
    ClusterId drawn = new ClusterId(random.nextLong());
    return drawn.isKnown() ? drawn : random(random);
  }

  /**
   * Reads the result of {@link #toString}.
   *
   * @throws IllegalArgumentException for any other text
   */
  public static ClusterId parse(String text) {
    if (text.length() != 2 * Long.BYTES) {
      throw new IllegalArgumentException("a cluster id has 16 digits, not " + text.length());
    }
    return new ClusterId(HexFormat.fromHexDigitsToLong(text));
  }

  /** Whether it is not {@link #NONE}. */
  public boolean isKnown() {
    return number != 0;
  }

  /** Whether both are known, and differ. */
  public boolean contradicts(ClusterId other) {
    return isKnown() && other.isKnown() && number != other.number;
  }

  /** Says, for a person, that {@code stranger} has this id, while {@code member} has another. */
  public String describeStranger(String stranger, String member, ClusterId ofMember) {
    return stranger + " belongs to another cluster with the same name (its cluster id is " + this
        + ", that of " + member + " is " + ofMember + ")";
  }

  /** Sixteen hexadecimal digits. */
  @Override
  public String toString() {
    return HexFormat.of().toHexDigits(number);
  }
}
