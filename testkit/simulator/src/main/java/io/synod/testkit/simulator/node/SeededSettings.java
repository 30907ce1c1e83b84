package io.synod.testkit.simulator.node;

import io.synod.api.plugin.FixedLimit;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.broadcast.BroadcastSettings;
import io.synod.election.omega.OmegaPlugin;
import io.synod.peers.retransmission.VoteDelivery;
import io.synod.quorum.DisklessPlugin;
import io.synod.register.proposer.RegisterSettings;
import io.synod.register.readlease.LeaseSettings;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.world.SeededRandom;
import java.time.Duration;

/**
 * Draws small limits, so that rare cases of production are frequent: snapshots every few kilobytes,
 * logs that keep almost nothing, catch-up in small pieces, leases that expire. A setting that
 * the variant gives is never drawn.
 */
public final class SeededSettings {
  private SeededSettings() {}

  public static <T> Variant unlessGiven(Variant variant, Setting<T> setting, T drawn) {
    return variant.settings().has(setting) ? variant : variant.with(setting, drawn);
  }

  public static Variant drawn(Variant variant, int nodes, SeededRandom random) {
    Variant drawn = variant;
    if (random.nextBoolean()) {
      drawn = unlessGiven(
          drawn, ReplicationSettings.SNAPSHOT_EVERY_BYTES, 4096L << random.nextInt(6));
    }
    if (random.nextBoolean()) {
      drawn = unlessGiven(drawn, BroadcastSettings.RETAIN_BYTES, 1024L * random.nextInt(64));
    }
    if (random.nextBoolean()) {
      drawn = unlessGiven(drawn, BroadcastSettings.CATCH_UP_BYTES, 1024L << random.nextInt(5));
    }
    if (random.nextBoolean()) {
      drawn = unlessGiven(drawn, BroadcastSettings.BATCH_BYTES, 256L << random.nextInt(6));
    }
    if (random.nextBoolean()) {
      Duration lease = Duration.ofMillis(20L << random.nextInt(7));
      drawn = unlessGiven(drawn, LeaseSettings.DURATION, lease);
    }
    if (random.nextInt(3) > 0 && !drawn.settings().has(BroadcastSettings.BATCH_COUNT)) {
      // Only full batches do not wait for each other, so this gives several instances at the same
      // time.
      drawn = drawn.with(BroadcastSettings.BATCH_COUNT, 1 + random.nextInt(3));
    }
    int crashes = (nodes - 1) / 2;
    if (VariantTraits.of(variant).countsCrashes() && crashes > 0
        && !drawn.settings().has(DisklessPlugin.CRASHES)) {
      drawn = drawn.with(DisklessPlugin.CRASHES, 1 + random.nextInt(crashes));
    }
    return drawn;
  }

  /** With half of the seeds, a session expires while its node is cut off for a moment. */
  public static Variant forIdleTime(Variant variant, SeededRandom random) {
    return random.nextBoolean() ? variant : unlessGiven(variant,
        ReplicationSettings.SESSION_TIMEOUT, Duration.ofMillis(1_000 + random.nextInt(1_500)));
  }

  /**
   * The memory for the log after that start of a node. In runs with frequent snapshots, every
   * second start has a small heap: the journal does not fit, and the log outgrows its snapshots.
   */
  public static long logMemory(Settings settings, int start) {
    long everyBytes = settings.get(ReplicationSettings.SNAPSHOT_EVERY_BYTES);
    return start % 2 == 0 ? everyBytes / 2 : Long.MAX_VALUE;
  }

  /** Every run has snapshots, reads its log from files, and copies in many chunks. */
  public static Variant forFiles(Variant variant, SeededRandom random) {
    Variant drawn =
        unlessGiven(variant, ReplicationSettings.SNAPSHOT_EVERY_BYTES, 4096L << random.nextInt(4));
    drawn = unlessGiven(drawn, BroadcastSettings.RETAIN_BYTES, 1024L * random.nextInt(4));
    return unlessGiven(drawn, BroadcastSettings.CATCH_UP_BYTES, 1024L << random.nextInt(4));
  }

  /** With half of the seeds, all learners count votes. */
  public static Variant forLearners(Variant variant, SeededRandom random) {
    return random.nextBoolean() || variant.settings().has(VoteDelivery.LEARN)
        ? variant : variant.with(VoteDelivery.LEARN, VoteDelivery.ALL);
  }

  /**
   * Draws the error of clocks, leases that last longer than an election, and new leaders soon after
   * leases have ended.
   */
  public static Variant forLeases(Variant variant, SeededRandom random) {
    Duration lease = Duration.ofMillis(500 + random.nextInt(1500));
    Variant drawn = unlessGiven(variant, LeaseSettings.DRIFT, 1 + random.nextInt(20));
    drawn = unlessGiven(drawn, LeaseSettings.DURATION, lease);
    Duration longest = Duration.ofMillis(20L << random.nextInt(5));
    if (!drawn.settings().has(RegisterSettings.RESEND)
        && !drawn.settings().has(RegisterSettings.RESEND_MAX)) {
      drawn = drawn.with(RegisterSettings.RESEND, Duration.ofMillis(20))
          .with(RegisterSettings.RESEND_MAX, longest);
    }
    // A leader that needs no confirmation by others keeps leading until it learns of another
    // ballot.
    return random.nextBoolean() ? unlessGiven(drawn, OmegaPlugin.CONFIRM, "self") : drawn;
  }

  /** Tables and queues that a real cluster fills after days, or under its highest load. */
  public static Variant forSmallLimits(Variant variant, SeededRandom random) {
    Variant drawn = unlessGiven(variant, FixedLimit.TIMES_LEAST, 1 + random.nextInt(2));
    drawn = unlessGiven(drawn, BroadcastSettings.WINDOW, 1 << random.nextInt(5));
    drawn = unlessGiven(drawn, BroadcastSettings.QUEUE_COUNT, 8 << random.nextInt(4));
    return unlessGiven(drawn, RegisterSettings.STREAM_BYTES, 2048L << random.nextInt(4));
  }
}
