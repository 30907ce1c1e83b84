package io.synod.election.omega;

import io.synod.api.election.LeaderSupport;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.Configuration;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * The election {@code round-trip} (Lampson's sloppy choice): every running node broadcasts its
 * name, and a node leads if it has heard no better name for one round trip. The lowest id is the
 * best name. The round trip is configured and never adapted. If the network is slower, there may be
 * several leaders, or the leader keeps changing.
 */
public final class RoundTripPlugin implements Plugins.Election {
  /** The only timeout. */
  public static final Setting<Duration> ROUND_TRIP = Setting.duration(
      "synod.election.round-trip", Duration.ofMillis(500), Duration.ofMillis(3),
      Duration.ofMinutes(1), "round-trip: a node that sends nothing for this time is ignored; this"
          + " time never grows");

  @Override
  public String name() {
    return "round-trip";
  }

  @Override
  public String description() {
    return "the node with the lowest id that was heard within a round trip leads (Lampson)";
  }

  @Override
  public List<Setting<?>> settings() {
    return List.of(OmegaPlugin.HEARTBEAT, ROUND_TRIP);
  }

  @Override
  public List<String> validate(Settings settings) {
    return OmegaTimeouts.contradictions(settings, ROUND_TRIP);
  }

  @Override
  public WeakLeaderElection create(
      NodeContext context, Function<Configuration, LeaderSupport> support) {
    return new OmegaElection(
        context, OmegaTimeouts.constant(context.settings(), ROUND_TRIP, OmegaOptions.ROUND_TRIP),
        support);
  }
}
