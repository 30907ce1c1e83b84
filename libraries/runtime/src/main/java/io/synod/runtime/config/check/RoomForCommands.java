package io.synod.runtime.config.check;

import io.synod.api.model.Phase1c;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.SettingDefaults;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.broadcast.BroadcastSettings;
import io.synod.election.lease.LeaseElectionPlugin;
import io.synod.election.omega.OmegaPlugin;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.runtime.config.RuntimeSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Lets the defaults of frames, queues, the window and the election follow the largest command. */
public final class RoomForCommands {
  /**
   * How many of the largest commands each queue holds, by key, because plugins need not be on the
   * class path. With room for only one, the heartbeats behind it would be dropped.
   */
  private static final Map<String, Integer> COMMANDS = Map.of(
      ReplicationSettings.MAX_WAITING_BYTES.key(), 1,
      RuntimeSettings.QUEUE_BYTES.key(), 3, // half of it is for requests
      "synod.transport.peer-queue", 2,
      "synod.transport.client-queue", 2,
      "synod.transport.local.client-queue", 2);

  /** A busy loop may need a whole time-out to copy more, and sends no heartbeat meanwhile. */
  private static final long SLOW_BYTES = 8L << 20;
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private RoomForCommands() {}

  /** The bytes that the queue with that key needs; 0 for any other key. */
  public static long needed(String key, Settings settings) {
    return COMMANDS.getOrDefault(key, 0) * settings.get(ReplicationSettings.MAX_COMMAND);
  }

  /** The size of the largest instance. */
  static long instanceBytes(Settings settings) {
    return Math.max(
        settings.get(BroadcastSettings.BATCH_BYTES), settings.get(ReplicationSettings.MAX_COMMAND));
  }

  /** These settings, with other values for the keys that are not given and would not fit. */
  public static Settings fitting(Map<Slot, Plugin> modules, Settings given) {
    Settings settings = withPatience(given);
    long window = Phase1c.MAX_WINDOW_BYTES / instanceBytes(given);
    if (!given.has(BroadcastSettings.WINDOW) && window < given.get(BroadcastSettings.WINDOW)) {
      settings = settings.with(BroadcastSettings.WINDOW, (int) window);
    }
    long frame = settings.get(BroadcastSettings.WINDOW) * instanceBytes(given)
        + FrameLimit.OVERHEAD_BYTES;
    List<Setting<?>> keys = new ArrayList<>(
        List.of(ReplicationSettings.MAX_WAITING_BYTES, RuntimeSettings.QUEUE_BYTES));
    modules.values().forEach(plugin -> keys.addAll(plugin.settings()));
    for (Setting<?> key : keys) {
      settings = SettingDefaults.atLeast(
          settings, key, key.key().equals(FrameLimit.KEY) ? frame : needed(key.key(), given));
    }
    return settings;
  }

  private static Settings withPatience(Settings given) {
    if (given.get(ReplicationSettings.MAX_COMMAND) <= SLOW_BYTES) {
      return given;
    }
    Duration patience = Collections.min(List.of(TIMEOUT, given.get(OmegaPlugin.TIMEOUT_MAX)));
    return SettingDefaults.atLeast(SettingDefaults.atLeast(given, OmegaPlugin.TIMEOUT, patience),
        LeaseElectionPlugin.LEASE, patience);
  }
}
