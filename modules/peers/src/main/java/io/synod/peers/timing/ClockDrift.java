package io.synod.peers.timing;

import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;

/** The possible error of clocks, and how long a holder may therefore use a lease. Pure. */
public final class ClockDrift {
  /** The possible error of the rate of a clock. */
  public static final Setting<Integer> BOUND = Setting.integer(
      "synod.clock.drift-percent", 5, 0, 50,
      "percent by which the monotonic clock of a node may run too fast or too slow; above it"
          + " LEASE reads may be stale, and two nodes may hold the lease of an election");

  private static final int PERCENT = 100;

  private ClockDrift() {}

  /**
   * The time for which a holder may use a lease that was granted for {@code nanos}, measured on its
   * own clock from the sending of its request: nanos (1 - d) / (1 + d). So the holder stops before
   * the lease ends, even if its clock is slow and the clock of the granter is fast.
   */
  public static long usable(long nanos, Settings settings) {
    int drift = settings.get(BOUND);
    // Dividing first rounds down, which is safe, and avoids an overflow.
    return nanos / (PERCENT + drift) * (PERCENT - drift);
  }
}
