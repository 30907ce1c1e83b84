package io.synod.runtime.config;

import io.synod.abd.AbdSettings;
import io.synod.api.format.LevelSettings;
import io.synod.api.plugin.KeyScope;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Slot;
import io.synod.node.leader.LeaderPreference;
import io.synod.reconfig.ChangeSettings;
import io.synod.reconfig.master.MasterSettings;
import io.synod.replication.limits.ReplicationSettings;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Declares the scope of the keys of the node itself, and asks plugins for that of theirs. */
public final class KeyScopes {
  private static final List<Setting<?>> ONE_LOG = List.of(
      RuntimeSettings.MEMBERS, RuntimeSettings.VARIANT, ReplicationSettings.SKIP,
      ReplicationSettings.NEW_INCARNATION, LeaderPreference.PREFER, MasterSettings.SERVERS,
      MasterSettings.KEY, AbdSettings.WRITER);
  /** Keys of the process that stand among those of a layer. */
  private static final List<Setting<?>> PROCESS =
      List.of(MasterSettings.USER, MasterSettings.PASSWORD, MasterSettings.KEYS,
          ChangeSettings.BOOTSTRAP, LevelSettings.FINALIZE);
  private static final List<Setting<?>> EACH_LOG = Stream.of(
      ReplicationSettings.all(), ChangeSettings.all(), LeaderPreference.all(), AbdSettings.all(),
      List.<Setting<?>>of(RuntimeSettings.QUEUE_BYTES)).flatMap(List::stream).toList();

  private KeyScopes() {}

  /** The other keys of the runtime, of hosts and of the embedding program concern the process. */
  public static KeyScope of(Setting<?> setting, Collection<Plugin> plugins) {
    if (ONE_LOG.contains(setting)) {
      return KeyScope.ONE_LOG;
    } else if (PROCESS.contains(setting)) {
      return KeyScope.PROCESS;
    } else if (EACH_LOG.contains(setting) || choosesLayer(setting)) {
      return KeyScope.EACH_LOG;
    }
    return plugins.stream()
        .flatMap(plugin -> plugin.settings().stream()
            .filter(own -> own.key().equals(setting.key())).map(plugin::scope))
        .max(Comparator.naturalOrder()).orElse(KeyScope.PROCESS);
  }

  /** The scope of a key of this catalog. */
  public static KeyScope of(Setting<?> setting, Catalog catalog) {
    return of(setting, catalog.plugins());
  }

  private static boolean choosesLayer(Setting<?> setting) {
    return Stream.of(Slot.values()).filter(slot -> slot != Slot.STORAGE && slot != Slot.TRANSPORT)
        .anyMatch(slot -> slot.key().equals(setting.key()));
  }
}
