package io.synod.peers.timing;

import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The periods that keys set, as a node uses them, in nanoseconds. Peers judge this node by fixed
 * thresholds and do not know its keys, so a period that they could not bear is capped.
 *
 * @param heartbeat between two heartbeats of the election
 * @param report between two reports of progress
 */
public record Periods(long heartbeat, long report) {
  /** The thresholds of peers are written in terms of these two. */
  public static final long LONGEST_HEARTBEAT = Durations.WATCH;
  public static final long LONGEST_REPORT = 4 * Durations.REPORT;

  public static final Setting<Duration> HEARTBEAT = Setting.duration("synod.election.heartbeat",
      Duration.ofNanos(Durations.HEARTBEAT), Duration.ofMillis(1), Duration.ofSeconds(10),
      "time between two heartbeats of a node; at most " + text(LONGEST_HEARTBEAT) + " are used");

  public static final Setting<Duration> REPORT = Setting.duration(
      "synod.broadcast.progress-interval", Duration.ofNanos(Schedule.REPORT_PROGRESS.nanos()),
      Duration.ofMillis(5), Duration.ofMinutes(1),
      "time between two messages that tell peers up to where instances are decided; at most "
          + text(LONGEST_REPORT) + " are used");

  public static Periods of(Settings settings) {
    return new Periods(Math.min(settings.nanos(HEARTBEAT), LONGEST_HEARTBEAT),
        Math.min(settings.nanos(REPORT), LONGEST_REPORT));
  }

  /** The longest time in which a healthy peer with these periods sends nothing. */
  public long pause() {
    return Math.min(heartbeat, report);
  }

  /** A time-out for suspensions, raised so that it cannot end between two reports; 0 stays. */
  public long failureTimeout(long wanted) {
    return wanted == 0 ? 0 : Math.max(wanted, report + 2 * Schedule.CHECK_MEMBERS.nanos());
  }

  /** One text for each key whose value is not used as it is. */
  public static List<String> warnings(Settings settings, List<Setting<Duration>> failureTimeouts) {
    Periods periods = of(settings);
    Map<Setting<Duration>, Long> used = new LinkedHashMap<>();
    used.put(HEARTBEAT, periods.heartbeat);
    used.put(REPORT, periods.report);
    failureTimeouts.forEach(key -> used.put(key, periods.failureTimeout(settings.nanos(key))));
    return used.keySet().stream().filter(key -> used.get(key) != settings.nanos(key))
        .map(key -> key.key() + " = " + text(settings.nanos(key)) + " would make healthy members"
            + " look failed, so " + text(used.get(key)) + " is used: set that value")
        .toList();
  }

  private static String text(long nanos) {
    return Duration.ofNanos(nanos).toMillis() + "ms";
  }
}
