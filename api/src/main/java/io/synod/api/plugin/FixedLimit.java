package io.synod.api.plugin;

/**
 * A limit that no key changes, such as the size of a table. The simulator makes such limits small,
 * so that a short run meets what a real cluster meets after days. Immutable.
 *
 * @param real the limit of a real node
 * @param least the smallest limit with which the code is meant to work
 */
public record FixedLimit(int real, int least) {
  /** Only the simulator sets this, at all nodes alike; a configuration file cannot. */
  public static final Setting<Integer> TIMES_LEAST = Setting.integer(
      "simulator.limits", 0, 0, 1 << 10, "each limit is this multiple of its least; 0: real");

  /** Throws an IllegalArgumentException unless {@code 0 < least <= real}. */
  public FixedLimit {
    if (least <= 0 || least > real) {
      throw new IllegalArgumentException("the least limit " + least + " is not 1 to " + real);
    }
  }

  /** The limit of a node with these settings. */
  public int in(Settings settings) {
    long times = settings.get(TIMES_LEAST);
    return times == 0 ? real : (int) Math.min(real, times * least);
  }
}
