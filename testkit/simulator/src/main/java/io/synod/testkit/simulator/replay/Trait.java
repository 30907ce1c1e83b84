package io.synod.testkit.simulator.replay;

/** One way in which another JVM differs from this one. None is left to chance. */
enum Trait {
  REVERSED_SETS(Cause.SETS),
  /** The reverse order can be the same for a map of two entries; then this one is not. */
  ROTATED_SETS(Cause.SETS),
  /** Without it, the hashes of the constants of an enum rise. */
  FALLING_HASHES(Cause.HASHES),
  /** Without it, identity hashes are consecutive numbers. */
  SCATTERED_HASHES(Cause.HASHES),
  LOCALE("the default locale, as in toUpperCase() or String.format(). Pass Locale.ROOT"),
  /** The date in the far east is never the one in the far west. */
  EAST(Cause.ZONE),
  WEST(Cause.ZONE),
  CHARSET("the default charset, as in getBytes() or new String(bytes). Pass UTF_8");

  private final String cause;

  private static final class Cause {
    static final String SETS = "the order of Set.of, Map.of, Set.copyOf, Map.copyOf or"
        + " toUnmodifiableSet. Use a sorted or a linked collection";
    static final String HASHES = "the hash of an enum, or of an object without hashCode(), as in"
        + " the order of a HashMap. Use an EnumMap, a sorted or a linked collection";
    static final String ZONE = "the default time zone, as in ZoneId.systemDefault(). Name a zone";
  }

  Trait(String cause) {
    this.cause = cause;
  }

  String cause() {
    return cause;
  }
}
