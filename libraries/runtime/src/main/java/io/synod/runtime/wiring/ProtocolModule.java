package io.synod.runtime.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Key;
import com.google.inject.Provider;
import com.google.inject.Provides;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Slot;
import io.synod.node.LayerPlugins;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.wiring.SlotModule.InUse;

/** The plugins of the layers: what a single node and the replicas of a host are composed of. */
final class ProtocolModule extends AbstractModule {
  private final NodeConfig config;

  ProtocolModule(NodeConfig config) {
    this.config = config;
  }

  @Override
  protected void configure() {
    install(SlotModule.of(config, Slot.REGISTER));
    install(SlotModule.of(config, Slot.CONSENSUS));
    install(SlotModule.of(config, Slot.ELECTION));
    install(SlotModule.of(config, Slot.BROADCAST));
    install(SlotModule.of(config, Slot.QUORUM));
    install(SlotModule.of(config, Slot.RECONFIG));
    // To inject a Provider in a child injector, Guice needs a class that Guava for Android lacks.
    Provider<LayerPlugins> layers = getProvider(Key.get(LayerPlugins.class, InUse.class));
    bind(ReplicaFactory.class).toInstance(new ReplicaFactory(layers::get));
  }

  /** A later era may name other quorums than the configuration. */
  @Provides
  @InUse
  LayerPlugins layers(
      @InUse Plugins.Register register, @InUse Plugins.Consensus consensus,
      @InUse Plugins.Election election, @InUse Plugins.Broadcast broadcast,
      @InUse Plugins.Quorum quorum, @InUse Plugins.Reconfig reconfig) {
    Quorums quorums =
        new Quorums(name -> name.equals(quorum.name()) ? quorum : config.quorum(name));
    return new LayerPlugins(quorums::unchecked, reconfig, register, consensus, election, broadcast);
  }
}
