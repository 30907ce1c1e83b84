package io.synod.runtime.node.members;

import io.synod.api.format.Feature;
import io.synod.api.membership.Change;
import io.synod.api.model.Configuration;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.runtime.config.NodeConfig;

/**
 * Completes the quorums that a change names with this node's values for the keys of their plugin.
 * They become a part of the era, so all nodes use the same, whatever their files say.
 */
final class RequestedQuorums {
  private RequestedQuorums() {}

  /** Other changes keep the values of the last era. */
  @SuppressWarnings("deprecation") // Programs of earlier releases use Whole.
  static boolean areNamedBy(Change change) {
    return change instanceof Change.Quorum || change instanceof Change.SetWithQuorum
        || change instanceof Change.Whole || change instanceof Change.Variant;
  }

  /** Refuses keys that not all members can read. Other errors are left to the rules of changes. */
  static Configuration completed(Configuration wanted, NodeConfig config, int logFormat) {
    Plugins.Quorum plugin;
    Settings settings;
    try {
      plugin = config.quorum(Quorums.name(wanted.quorum()));
      settings = Quorums.settings(plugin, wanted.quorum());
      for (Setting<?> key : Quorums.keysAsParameters(plugin, config.settings())) {
        settings = settings.has(key) ? settings : copy(key, config.settings(), settings);
      }
      if (Quorums.keysAsParameters(plugin, settings).isEmpty()) {
        boolean namesKeys = plugin.settings().stream().map(Setting::key)
            .anyMatch(Quorums.parameters(wanted.quorum())::containsKey);
        return namesKeys ? wanted.quorum(plugin.spec(settings)) : wanted;
      }
    } catch (RuntimeException e) {
      return wanted;
    }
    String spec = Quorums.spec(plugin, settings);
    if (!Feature.QUORUM_KEYS.isIn(logFormat)) {
      throw new IllegalArgumentException(Feature.QUORUM_KEYS.refusal("a change to " + spec));
    }
    return wanted.quorum(spec);
  }

  private static <T> Settings copy(Setting<T> key, Settings from, Settings to) {
    return to.with(key, from.get(key));
  }
}
