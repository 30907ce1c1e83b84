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
import io.synod.runtime.config.NodeConfig;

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
    return ReplicaFactory.context(config, environment, storage, effects);
  }

  @Provides
  @Singleton
  ProtocolStack layers(ReplicaFactory factory, NodeContext context, Storage storage)
      throws StorageException {
    return factory.layers(config, environment, storage, context);
  }
}
