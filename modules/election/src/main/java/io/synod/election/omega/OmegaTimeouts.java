package io.synod.election.omega;

import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.Periods;
import io.synod.peers.timing.Schedule;
import java.time.Duration;
import java.util.List;

/**
 * The times of an election in nanoseconds, and its options.
 *
 * @param max the longest timeout
 * @param decay time without a mistake after which a timeout becomes one step shorter
 */
record OmegaTimeouts(long heartbeat, long timeout, long max, long decay, OmegaOptions options) {
  static final String MAJORITY = "majority";
  static final String SELF = "self";

  /**
   * How often per heartbeat the silence of peers is checked; this limits how late it is noticed.
   */
  static final int TICKS_PER_HEARTBEAT = (int) (Durations.HEARTBEAT / Schedule.ELECT.nanos());

  private static final int HEARTBEATS_PER_TIMEOUT = 3;

  /** Timeouts that become longer up to a maximum, and shorter again. */
  static OmegaTimeouts bounded(Settings settings, OmegaOptions options) {
    return new OmegaTimeouts(
        Periods.of(settings).heartbeat(), settings.nanos(OmegaPlugin.TIMEOUT),
        settings.nanos(OmegaPlugin.TIMEOUT_MAX), settings.nanos(OmegaPlugin.TIMEOUT_DECAY),
        options);
  }

  /**
   * Timeouts that become longer each time they prove wrong, without a limit (figure 28, line 19).
   */
  static OmegaTimeouts growing(Settings settings, OmegaOptions options) {
    return new OmegaTimeouts(
        Periods.of(settings).heartbeat(), settings.nanos(OmegaPlugin.TIMEOUT),
        Long.MAX_VALUE / 2, Long.MAX_VALUE, options);
  }

  /** The same constant timeout for all peers. */
  static OmegaTimeouts constant(Settings settings, Setting<Duration> timeout,
      OmegaOptions options) {
    long nanos = settings.nanos(timeout);
    return new OmegaTimeouts(
        Periods.of(settings).heartbeat(), nanos, nanos, Long.MAX_VALUE, options);
  }

  /** Errors in these settings: heartbeats would be too rare for that timeout. */
  static List<String> contradictions(Settings settings, Setting<Duration> timeout) {
    Duration heartbeat = settings.get(OmegaPlugin.HEARTBEAT);
    Duration least = heartbeat.multipliedBy(HEARTBEATS_PER_TIMEOUT);
    return settings.get(timeout).compareTo(least) >= 0 ? List.of() : List.of(
        text(settings, timeout) + " is less than " + HEARTBEATS_PER_TIMEOUT + " times "
            + text(settings, OmegaPlugin.HEARTBEAT)
            + ": one lost message would depose a healthy leader");
  }

  static String text(Settings settings, Setting<Duration> setting) {
    return setting.key() + " = " + settings.get(setting).toMillis() + "ms";
  }

  long tick() {
    return heartbeat / TICKS_PER_HEARTBEAT;
  }

  /** How long a deposed leader leaves the leadership to a rival that it does not hear. */
  long yieldLimit() {
    return Math.min(max, 2 * timeout);
  }

  /** How long a process trusts itself without being confirmed before it raises its epoch. */
  long unconfirmedLimit() {
    return 2 * timeout;
  }
}
