package io.synod.testkit.simulator.node;

import io.synod.api.plugin.Setting;
import io.synod.election.lease.LeaseElectionPlugin;
import io.synod.election.omega.OmegaPlugin;
import io.synod.election.omega.RoundTripPlugin;
import io.synod.peers.timing.Periods;
import io.synod.reconfig.ChangeSettings;
import io.synod.register.proposer.RegisterSettings;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.world.SeededRandom;
import java.time.Duration;
import java.util.List;

/** Draws the keys for periods and time-outs. Each order of magnitude is equally likely. */
public final class SeededTiming {
  private static final Setting<Boolean> DRAWN =
      Setting.flag("simulator.timing", false, "whether the seed has drawn the timing keys");

  /** With a shorter time-out, the usual delays of the simulated network would count as failures. */
  private static final long SHORTEST_TIMEOUT_MILLIS = 100;
  private static final long LONGEST_MILLIS = Duration.ofHours(1).toMillis();

  private SeededTiming() {}

  public static boolean isIn(Variant variant) {
    return variant.settings().get(DRAWN);
  }

  /** From their whole ranges. A failure may then take an hour to repair, so none must happen. */
  public static Variant forHealthyRun(Variant variant, SeededRandom random) {
    return drawn(variant, random, 1, LONGEST_MILLIS);
  }

  /** Only such time-outs that the oracles of progress can wait for them. */
  public static Variant forFaults(Variant variant, SeededRandom random) {
    return drawn(variant, random, 20, 2_000);
  }

  private static Variant drawn(Variant variant, SeededRandom random, long least, long most) {
    Duration heartbeat = draw(Periods.HEARTBEAT, random, least, most / 6);
    long shortest = Math.max(SHORTEST_TIMEOUT_MILLIS, 3 * heartbeat.toMillis());
    Duration timeout = draw(OmegaPlugin.TIMEOUT, random, shortest, most);
    Duration lease = draw(LeaseElectionPlugin.LEASE, random, Math.min(2 * shortest, 50_000), most);
    long longest = Math.max(2_000, Math.max(timeout.toMillis(), lease.toMillis()));
    Duration resend = draw(RegisterSettings.RESEND, random, least, most / 6);
    Variant drawn = variant.with(DRAWN, true).with(Periods.HEARTBEAT, heartbeat)
        .with(Periods.REPORT, draw(Periods.REPORT, random, least, LONGEST_MILLIS))
        .with(OmegaPlugin.TIMEOUT, timeout).with(RoundTripPlugin.ROUND_TRIP, timeout)
        .with(OmegaPlugin.TIMEOUT_MAX, draw(OmegaPlugin.TIMEOUT_MAX, random, longest, most))
        .with(LeaseElectionPlugin.LEASE, lease).with(RegisterSettings.RESEND, resend)
        .with(RegisterSettings.RESEND_MAX,
            draw(RegisterSettings.RESEND_MAX, random, resend.toMillis(), most));
    for (Setting<Duration> key
        : List.of(ChangeSettings.CHEAP_FAILURE_TIMEOUT, ChangeSettings.MASTER_FAILURE_TIMEOUT)) {
      drawn = drawn.with(key, draw(key, random, 1, most));
    }
    return drawn;
  }

  private static Duration draw(Setting<Duration> key, SeededRandom random, long least, long most) {
    return random.doubles().map(share -> least * StrictMath.pow((double) most / least, share))
        .mapToObj(millis -> Duration.ofMillis(Math.round(millis)))
        .filter(key.legal()).findFirst().orElseThrow();
  }
}
