package io.synod.election.lease;

import io.synod.api.election.LeaderSupport;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.Configuration;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.election.omega.OmegaPlugin;
import io.synod.peers.timing.ClockDrift;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The election {@code lease} (Lampson): the leader holds a lease that a quorum has granted. So at
 * most one node leads at a time, as long as clocks keep their limit. The package description
 * contains the inequality.
 */
public final class LeaseElectionPlugin implements Plugins.Election {
  /** The name in configurations. */
  public static final String NAME = "lease";

  /** How long a grant lasts, and how long a voter waits after its start. */
  public static final Setting<Duration> LEASE = Setting.duration("synod.election.lease",
      Duration.ofSeconds(1), Duration.ofMillis(10), Duration.ofMinutes(1),
      "lease: how long a quorum grants leadership to one node; an acceptor that starts grants"
          + " nothing for the same time. The same on all nodes");

  private static final int HEARTBEATS_PER_LEASE = 4;

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String description() {
    return "the leader holds a lease of a quorum, one node at a time (Lampson)";
  }

  @Override
  public boolean needsLease() {
    return true;
  }

  @Override
  public List<Setting<?>> settings() {
    return List.of(
        LEASE, ClockDrift.BOUND, OmegaPlugin.HEARTBEAT, OmegaPlugin.TIMEOUT,
        OmegaPlugin.TIMEOUT_MAX, OmegaPlugin.TIMEOUT_DECAY);
  }

  /**
   * Checks that a holder can renew its lease in time, and that its lease does not delay a successor
   * longer than a timeout would.
   */
  @Override
  public List<String> validate(Settings settings) {
    List<String> found = new ArrayList<>(new OmegaPlugin().validate(settings));
    long usable = ClockDrift.usable(settings.nanos(LEASE), settings);
    if (usable < HEARTBEATS_PER_LEASE * settings.nanos(OmegaPlugin.HEARTBEAT)) {
      found.add(text(settings, LEASE) + ", reduced by the clock drift, is less than "
          + HEARTBEATS_PER_LEASE + " times " + text(settings, OmegaPlugin.HEARTBEAT)
          + ": one lost message would end the lease of a healthy leader");
    }
    if (settings.get(LEASE).compareTo(settings.get(OmegaPlugin.TIMEOUT_MAX)) > 0) {
      found.add(text(settings, LEASE) + " is longer than the longest election timeout, "
          + text(settings, OmegaPlugin.TIMEOUT_MAX)
          + ": the lease of a failed leader would delay its successor");
    }
    return List.copyOf(found);
  }

  private static String text(Settings settings, Setting<Duration> setting) {
    return setting.key() + " = " + settings.get(setting).toMillis() + "ms";
  }

  @Override
  public WeakLeaderElection create(
      NodeContext c, Function<Configuration, LeaderSupport> support) {
    NodeContext candidates = new NodeContext(
        c.self(), c.incarnation(), c.initialConfiguration(), c.effects(), c.clock(), c.timers(),
        c.random(), line -> c.log().info("next candidate for the lease: " + line), c.settings());
    return new LeaseElection(c, new OmegaPlugin().create(candidates, support), support);
  }
}
