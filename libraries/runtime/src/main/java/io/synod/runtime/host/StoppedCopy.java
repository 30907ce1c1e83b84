package io.synod.runtime.host;

import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Slot;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.host.HostRecords;
import io.synod.host.directory.Copy;
import io.synod.host.directory.GroupEntry;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.host.store.StoppedStore;
import io.synod.runtime.node.HostedNode;
import io.synod.runtime.node.backup.StoppedReplica;

/**
 * A replica in the directory of a stopped host. Blocks.
 *
 * @param group as that host knows it
 */
record StoppedCopy(StoppedStore store, HostRecords.Content records, GroupEntry group, Copy copy,
    GroupConfigs configs) {
  StoppedReplica open(StateMachine machine) throws StorageException {
    HostedNode.Composition parts = composition();
    NodeConfig config = parts.config();
    if (!config.module(Slot.STORAGE, Plugins.StoragePlugin.class).durable()) {
      throw new StorageException(group.shape().label() + " keeps nothing on disk");
    }
    StoreIdentity identity = new StoreIdentity(
        config.cluster(), config.node(), records.storeOf(copy.number()).orElseThrow());
    return new StoppedReplica(
        config, parts.factory(), machine, store.replica(copy.number(), identity), store.root());
  }

  NodeConfig config() throws StorageException {
    return composition().config();
  }

  private HostedNode.Composition composition() throws StorageException {
    try {
      return configs.of(group, copy);
    } catch (InvalidConfigurationException e) {
      throw new StorageException("its variant cannot be used here: " + e.getMessage(), e);
    }
  }
}
