package io.synod.election.omega;

import io.synod.api.election.LeaderSupport;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.Configuration;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.Periods;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The election {@code omega}: trusts the process with the lowest (epoch, id) among those that it
 * hears. That process is the leader once a quorum trusts it (Deconstructing Paxos, figures 17 and
 * 28).
 *
 * <p>Differences from the figures, and the reasons:
 * <ul>
 * <li><b>Timeouts become shorter again.</b> In the figure, a timeout becomes longer each time it
 * proved wrong, without a limit. Here it has a maximum, and it becomes longer only if that would
 * have helped, that is, if the peer came back within the maximum. After a long time without a
 * mistake it becomes one step shorter. So one bad minute does not make every later failover slow.
 * The disadvantage: the real message delay must be below the maximum, and the election may have to
 * learn it again.
 * <li><b>The current leader stays.</b> A process that comes back with a lower (epoch, id) than the
 * leader would replace it without need. The processes that notice its return raise its epoch just
 * above the leader's epoch and tell the others. A leader that lost its ballot raises its own epoch.
 * This follows the accusation counters of Aguilera et al.: every failure to lead counts against a
 * process, not only a crash.
 * <li><b>A broken link causes no duel.</b> With auxiliaries or a master, one process can lead
 * alone. It does not take over while the others that it hears still follow the leader, up to the
 * longest timeout. If it is deposed while it suspects all rivals, one of them runs: it is then no
 * candidate for two timeouts. Its followers omit the epochs of acceptors that they do not hear, so
 * that it can tell a broken link from a failure.
 * <li><b>Epochs also grow in memory</b>, so a process may restart with a lower epoch than its peers
 * remember. It then adopts the maximum that it hears about itself.
 * <li><b>A process says whether it is a candidate.</b> It omits itself from the epochs that it
 * sends while it must not lead: it is not eligible, its role has no vote or no state machine, or it
 * hears no quorum. It still reports which process it trusts, and that report counts. So a leader
 * that can send but not receive resigns instead of being trusted forever.
 * <li><b>No candidate waits forever.</b> A process may trust itself and hear a quorum without being
 * confirmed, because the quorum does not hear it. After two timeouts it raises its epoch, so that
 * another candidate can become the leader. This finds a leader in networks that lose the messages
 * of one direction only.
 * <li><b>The configuration defines the quorums</b>, while the figures count processes; see
 * {@link LeaderSupport}. A current leader needs fewer processes than a new one.
 * <li><b>At the start no process is trusted</b> until a quorum was heard or a first timeout has
 * passed. The figure first trusts all processes.
 * <li><b>A process that was suspended does not suspect the others for it.</b> It measures their
 * silence in its own ticks, and each tick counts for at most one heartbeat. Reports of the others
 * do expire meanwhile, so it does not believe that it leads when it continues.
 * </ul>
 */
public final class OmegaPlugin implements Plugins.Election {
  /** The time between two heartbeats. */
  public static final Setting<Duration> HEARTBEAT = Periods.HEARTBEAT;

  /** The first timeout. */
  public static final Setting<Duration> TIMEOUT = Setting.duration("synod.election.timeout",
      Duration.ofNanos(6 * Durations.HEARTBEAT), Duration.ofMillis(3), Duration.ofMinutes(1),
      "time without a message after which a node is suspected; it grows each time that this was"
          + " wrong; 2s by default if the state is on disk, or a command may exceed 8M");

  /** The longest timeout. */
  public static final Setting<Duration> TIMEOUT_MAX = Setting.duration("synod.election.timeout-max",
      Duration.ofSeconds(2), Duration.ofMillis(3), Duration.ofMinutes(10),
      "upper limit for time-outs that grow");

  /** The time without a mistake after which a timeout becomes shorter. */
  public static final Setting<Duration> TIMEOUT_DECAY = Setting.duration(
      "synod.election.timeout-decay",
      Duration.ofMinutes(1), Duration.ofMillis(100), Duration.ofDays(1),
      "time without a suspicion after which a time-out that has grown shrinks by one step");

  /** The processes that must agree on a leader. */
  public static final Setting<String> CONFIRM = Setting.choice("synod.election.confirm",
      OmegaTimeouts.MAJORITY, List.of(OmegaTimeouts.MAJORITY, OmegaTimeouts.SELF),
      "majority: a node leads when enough nodes for a quorum trust it; self: as soon as it trusts"
          + " itself");

  @Override
  public String name() {
    return "omega";
  }

  @Override
  public String description() {
    return "lowest (epoch, id) among the reachable nodes, trusted by a quorum";
  }

  @Override
  public List<Setting<?>> settings() {
    return List.of(HEARTBEAT, TIMEOUT, TIMEOUT_MAX, TIMEOUT_DECAY, CONFIRM);
  }

  @Override
  public List<String> validate(Settings settings) {
    return boundedContradictions(settings);
  }

  /**
   * This election for a node that has chosen another one. Its timeouts are made to fit the
   * heartbeat, because only the settings of the chosen election were checked.
   */
  public static WeakLeaderElection besideAnother(
      NodeContext context, Function<Configuration, LeaderSupport> support) {
    Settings settings = context.settings();
    long heartbeat = Periods.of(settings).heartbeat();
    long timeout = Math.max(settings.nanos(TIMEOUT), 3 * heartbeat);
    return new OmegaElection(context, new OmegaTimeouts(heartbeat, timeout,
        Math.max(settings.nanos(TIMEOUT_MAX), timeout), settings.nanos(TIMEOUT_DECAY),
        options(settings)), support);
  }

  private static OmegaOptions options(Settings settings) {
    return settings.get(CONFIRM).equals(OmegaTimeouts.MAJORITY)
        ? OmegaOptions.OMEGA : OmegaOptions.UNCONFIRMED;
  }

  /** The errors in these settings for timeouts with a maximum. */
  static List<String> boundedContradictions(Settings settings) {
    List<String> found = new ArrayList<>(OmegaTimeouts.contradictions(settings, TIMEOUT));
    if (settings.get(TIMEOUT_MAX).compareTo(settings.get(TIMEOUT)) < 0) {
      found.add(OmegaTimeouts.text(settings, TIMEOUT_MAX) + " is less than "
          + OmegaTimeouts.text(settings, TIMEOUT));
    }
    return List.copyOf(found);
  }

  @Override
  public WeakLeaderElection create(
      NodeContext context, Function<Configuration, LeaderSupport> support) {
    Settings settings = context.settings();
    return new OmegaElection(context, OmegaTimeouts.bounded(settings, options(settings)), support);
  }
}
