package io.synod.register.readlease;

import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.peers.timing.ClockDrift;
import java.time.Duration;
import java.util.List;

/** The configuration keys of read leases. */
public final class LeaseSettings {
  /** How long an acceptor ignores other proposers. */
  public static final Setting<Duration> DURATION = Setting.duration(
      "synod.lease.duration", Duration.ofMillis(500), Duration.ZERO, Duration.ofMinutes(1),
      "how long a read lease prevents other leaders; an acceptor that restarts waits for the same"
          + " time. The same on all nodes; while they differ, LEASE reads ask a quorum; 0s: no"
          + " leases");

  /** The possible error of the rate of a clock. */
  public static final Setting<Integer> DRIFT = ClockDrift.BOUND;

  private LeaseSettings() {}

  /** All these settings. */
  public static List<Setting<?>> all() {
    return List.of(DURATION, DRIFT);
  }

  /**
   * How long a leader may use a grant, counted from the sending of its request; see the package
   * description.
   */
  public static long usableNanos(Settings settings) {
    return ClockDrift.usable(settings.nanos(DURATION), settings);
  }
}
