package io.synod.runtime.config;

import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.DiskStateMachine;
import io.synod.api.replication.Limits;
import io.synod.api.replication.StateMachine;
import io.synod.election.omega.OmegaPlugin;
import io.synod.reconfig.ChangeSettings;
import io.synod.replication.limits.ReplicationSettings;
import java.time.Duration;

/** The defaults that differ if the state is on disk. */
public final class DiskDefaults {
  private static final long LOG_BYTES = 1L << 30;
  private static final Duration SNAPSHOT_AGE = Duration.ofMinutes(10);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private DiskDefaults() {}

  /** The settings for a node with this state machine. */
  public static Settings of(StateMachine machine, Settings given) {
    if (!(machine instanceof DiskStateMachine)) {
      return given;
    }
    Settings settings = unlessGiven(given, ReplicationSettings.KEEP_BYTES, LOG_BYTES);
    settings = unlessGiven(settings, ReplicationSettings.MAX_DATA, Limits.MAX_BYTES);
    settings = unlessGiven(settings, ChangeSettings.MEMBERSHIP_TIMEOUT, Duration.ofHours(1));
    // A snapshot keeps the files that the state machine has deleted since.
    settings = unlessGiven(settings, ReplicationSettings.SNAPSHOT_EVERY, SNAPSHOT_AGE);
    // A database's background work can hold up the whole process.
    Duration longest = given.get(OmegaPlugin.TIMEOUT_MAX);
    return unlessGiven(
        settings, OmegaPlugin.TIMEOUT, longest.compareTo(TIMEOUT) < 0 ? longest : TIMEOUT);
  }

  private static <T> Settings unlessGiven(Settings settings, Setting<T> setting, T value) {
    return settings.has(setting) ? settings : settings.with(setting, value);
  }
}
