package io.synod.runtime.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Slot;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.Transport;
import io.synod.codec.ClusterLabel;
import io.synod.runtime.config.HeapShare;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.store.Stores;
import io.synod.runtime.wiring.SlotModule.InUse;
import io.synod.security.SecuredTransports;
import java.util.Optional;

/**
 * What a node is built from: one Guice module for each slot, which its configuration selects. If
 * the application overrides a slot, the configuration has that plugin ({@link NodeAssembly}).
 */
final class NodeModule extends AbstractModule {
  private final NodeConfig config;
  private final PeerAddress listen;
  private Storage opened;

  NodeModule(NodeConfig config, PeerAddress listen) {
    this.config = config;
    this.listen = listen;
  }

  @Override
  protected void configure() {
    install(new ProtocolModule(config));
    install(SlotModule.of(config, Slot.STORAGE));
    install(SlotModule.of(config, Slot.TRANSPORT));
  }

  @Provides
  @Singleton
  Storage storage(@InUse Plugins.StoragePlugin plugin) throws StorageException {
    opened = new Stores(plugin, config.cluster(), config.node(), HeapShare.limited(config))
        .open(config.data());
    return opened;
  }

  @Provides
  @Singleton
  ClusterLabel label() {
    return new ClusterLabel();
  }

  @Provides
  @Singleton
  Transport transport(@InUse Plugins.TransportPlugin plugin, Storage storage, ClusterLabel label) {
    Plugins.LocalEndpoint endpoint = new Plugins.LocalEndpoint(
        config.cluster(), config.node(), storage.identity().incarnation(), listen);
    return SecuredTransports.node(plugin, endpoint, label::codec,
        HeapShare.limited(config), NodeLog.of(config.node(), line -> {}));
  }

  /** The opened store, which must be closed if the rest of the node cannot be created. */
  Optional<Storage> opened() {
    return Optional.ofNullable(opened);
  }
}
