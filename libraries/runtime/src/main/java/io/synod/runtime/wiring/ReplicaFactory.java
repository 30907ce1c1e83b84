package io.synod.runtime.wiring;

import io.synod.api.effect.Effects;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.Transport;
import io.synod.codec.ClusterLabel;
import io.synod.node.LayerPlugins;
import io.synod.node.NoEffects;
import io.synod.runtime.config.HeapShare;
import io.synod.runtime.config.NodeConfig;
import java.util.function.Supplier;

/**
 * Creates the layers of one variant. Guice makes it once: a single node then calls it once, and a
 * host for each replica, without the milliseconds of another injector. Thread-safe.
 */
public final class ReplicaFactory {
  private final Supplier<LayerPlugins> plugins;

  ReplicaFactory(Supplier<LayerPlugins> plugins) {
    this.plugins = plugins;
  }

  /** The layers over an open store and a transport. If it throws, it has closed the store. */
  public AssembledNode compose(NodeConfig config, NodeEnvironment environment, Storage storage,
      Transport transport) throws StorageException {
    try {
      NodeContext context =
          context(config, environment, storage, environment.effects(storage, transport));
      return new AssembledNode(
          storage, transport, new ClusterLabel(), layers(config, environment, storage, context));
    } catch (StorageException | RuntimeException | Error e) {
      storage.close();
      throw e;
    }
  }

  /** The layers over a store that is only read. They send nothing. */
  public ProtocolStack reading(NodeConfig config, NodeEnvironment environment, Storage storage)
      throws StorageException {
    return layers(
        config, environment, storage, context(config, environment, storage, new NoEffects()));
  }

  static NodeContext context(
      NodeConfig config, NodeEnvironment environment, Storage storage, Effects effects) {
    return new NodeContext(
        config.node(), storage.identity().incarnation(), config.initialConfiguration(), effects,
        environment.clock(), environment.timers(), environment.random(), environment.eventLog(),
        environment.settings(HeapShare.limited(config)));
  }

  ProtocolStack layers(NodeConfig config, NodeEnvironment environment, Storage storage,
      NodeContext context) throws StorageException {
    return plugins.get().create(context, new LayerPlugins.LayerInputs(
        storage.durable(), environment.master(config), environment.machine(),
        environment.snapshots(storage)));
  }
}
