package io.synod.runtime.node;

import io.synod.reconfig.master.MasterSettings;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.master.MasterKey;
import io.synod.runtime.master.MasterServers;
import java.util.Optional;

/** Asks the configuration master whether it has the key of a cluster, before a node runs. */
public final class MasterKeyCheck {
  private MasterKeyCheck() {}

  /**
   * Why a new cluster with this configuration cannot use its key. Empty if it can, if it has no
   * master, or if the master does not answer: the node checks again when it runs. Blocks for a few
   * seconds for each server, and writes nothing.
   */
  public static Optional<String> refusal(NodeConfig config) {
    return hasKey(config).filter(has -> has).map(has -> "the configuration master has the key "
        + MasterKey.of(config.settings(), config.cluster()).name() + " for another cluster: set "
        + MasterSettings.KEY.key() + " to an unused key for all nodes of the new cluster");
  }

  /** Whether the master has the key; empty if there is no master or no answer. Blocks likewise. */
  static Optional<Boolean> hasKey(NodeConfig config) {
    if (config.get(MasterSettings.SERVERS).isEmpty()) {
      return Optional.empty();
    }
    MasterKey key = MasterKey.of(config.settings(), config.cluster());
    try (MasterServers servers = new MasterServers(config.settings())) {
      return servers.callAny(key::read).map(values -> values.state().length > 0);
    }
  }
}
