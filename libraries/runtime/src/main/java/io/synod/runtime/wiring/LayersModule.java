package io.synod.runtime.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import io.synod.api.effect.Effects;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.Transport;
import io.synod.node.LayerPlugins;
import io.synod.runtime.config.HeapShare;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.wiring.SlotModule.InUse;

/** Connects the layers of a node with a log to its store, its network and its loop. */
final class LayersModule extends AbstractModule {
  private final NodeConfig config;
  private final NodeEnvironment environment;

  LayersModule(NodeConfig config, NodeEnvironment environment) {
    this.config = config;
    this.environment = environment;
  }

  @Provides
  @Singleton
  Effects effects(Storage storage, Transport transport) {
    return environment.effects(storage, transport);
  }

  @Provides
  @Singleton
  NodeContext context(Storage storage, Effects effects) {
    return new NodeContext(
        config.node(), storage.identity().incarnation(), config.initialConfiguration(), effects,
        environment.clock(), environment.timers(), environment.random(), environment.eventLog(),
        environment.settings(HeapShare.limited(config)));
  }

  @Provides
  @Singleton
  ProtocolStack layers(@InUse LayerPlugins plugins, NodeContext context, Storage storage)
      throws StorageException {
    return plugins.create(context, new LayerPlugins.LayerInputs(
        storage.durable(), environment.master(config), environment.machine(),
        environment.snapshots(storage)));
  }
}
