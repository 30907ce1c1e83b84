package io.synod.runtime.config.check;

import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.replication.Limits;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.runtime.config.NodeConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The largest message of a transport, which limits the results for clients on other machines. */
public final class FrameLimit {
  static final String KEY = "synod.transport.max-frame";
  /** What surrounds the content of a message. */
  static final long OVERHEAD_BYTES = 1L << 16;

  private FrameLimit() {}

  /** The limit in bytes; a transport without this setting has none. */
  public static long of(Map<Slot, Plugin> modules, Settings settings) {
    Plugin transport = modules.get(Slot.TRANSPORT);
    List<Setting<?>> known = transport == null ? List.of() : transport.settings();
    return known.stream().filter(setting -> setting.key().equals(KEY))
        .mapToLong(setting -> (Long) settings.get(setting)).findFirst().orElse(Long.MAX_VALUE);
  }

  /** These settings, with a lower limit for results if none is given and frames are too small. */
  public static Settings fitting(Map<Slot, Plugin> modules, Settings settings) {
    Setting<Long> limit = ReplicationSettings.MAX_RESULT;
    long fits = of(modules, settings) - OVERHEAD_BYTES;
    boolean lowers = !settings.has(limit) && fits < settings.get(limit) && limit.legal().test(fits);
    return lowers ? settings.with(limit, fits) : settings;
  }

  /** Why this node cannot send all results that these limits allow; empty if it can. */
  public static Optional<String> validationError(NodeConfig config, Limits limits) {
    long frame = of(config.modules(), config.settings());
    long needed = limits.resultBytes() + OVERHEAD_BYTES;
    return frame >= needed ? Optional.empty() : Optional.of(KEY + " = " + frame + " at "
        + config.node() + " is too small for results of " + limits.resultBytes() + " bytes"
        + " (max-result): first set it to " + needed + " or more on every node");
  }
}
